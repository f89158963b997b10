import type { Catalog } from "../../../core/catalog/index.ts";
import { loadCodecs } from "../../../core/compression/index.ts";
import { inVersion } from "../../../core/conversation/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { mistakeText } from "../../../core/mistakes/index.ts";
import type { PayloadSchemas } from "../../../core/payload/index.ts";
import { HIDDEN, METADATA_TOPIC, traceRequestHeader } from "../../../core/protocol/index.ts";
import { blankSecrets, openDoc, restoreFaults } from "../../../inspect/edit/index.ts";
import { nameMistakes, toMalformed } from "../../../inspect/malformed/index.ts";
import { renderTree } from "../../../inspect/render/index.ts";
import { apiTitle } from "../../../traffic/analysis/index.ts";
import {
  type CapturedMessage,
  type Exchange,
  hasSecret,
  messagesOf,
  subjectOf,
} from "../../../traffic/dissect/index.ts";
import { limitHeapFor } from "../../io/limit-heap.ts";
import { formatMistakes, formatMistakesWithFix } from "../../io/mistakes-text.ts";
import { printTree } from "../../io/print-pieces.ts";
import { report } from "../../io/report.ts";
import { style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { CaptureOutput } from "./capture-output.ts";

interface TreeOptions {
  schemas: PayloadSchemas;
  records?: boolean | undefined;
  showSecrets?: boolean | undefined;
}

/**
 * Prints every byte of one exchange. It reports damage in records even if it hides them. Corrected bytes may contain
 * secrets, so it only prints them if nothing is hidden. It accepts a file that is truncated after the exchange.
 */
export class TreeOutput implements CaptureOutput {
  readonly needsBytes = true;
  readonly needsNames = (): boolean => !this.isDone;
  readonly #terminal: Terminal;
  readonly #catalog: Catalog;
  readonly #number: number;
  readonly #options: TreeOptions;
  #last = 0;
  #found: { exchange: Exchange; frames: CapturedMessage[] } | undefined;

  constructor(terminal: Terminal, catalog: Catalog, number: number, options: TreeOptions) {
    this.#terminal = terminal;
    this.#catalog = catalog;
    this.#number = number;
    this.#options = options;
  }

  add(exchange: Exchange): void {
    this.#last = exchange.number;
    if (exchange.number !== this.#number) return;
    const frames = messagesOf(exchange).map(({ frame }) => ({ ...frame!, bytes: frame!.bytes.slice() }));
    this.#found = { exchange, frames };
  }

  get isDone(): boolean {
    return this.#found !== undefined;
  }

  async end(): Promise<void> {
    if (!this.#found)
      throw new KwireError(`the capture has ${this.#last} exchanges, not ${this.#number}`, { code: "invalid-value" });
    const { exchange, frames } = this.#found;
    for (const message of frames) await this.#printWithMistakes(exchange, message);
    const { client, broker } = exchange;
    this.#terminal.note(
      `From ${client} to ${broker}. To list this connection, use --address ${client.replace(/^\[.*\]/, "")}`,
    );
  }

  /** A response in the wrong version is printed twice: as its client reads it, and as it was written. */
  async #printWithMistakes(exchange: Exchange, message: CapturedMessage): Promise<void> {
    const mistakes = exchange.mistakes.filter(({ direction }) => direction === message.direction);
    await this.#print(exchange, message, mistakes.map(mistakeText));
    const version = mistakes.find((mistake) => mistake.kind === "wrong-response-version")?.got.at(-1);
    if (version === undefined || message.kind !== "response") return;
    await this.#print(exchange, inVersion(this.#catalog, message, version)!, ["In this version, the same bytes fit."]);
  }

  async #print(exchange: Exchange, message: CapturedMessage, remarks: readonly string[]): Promise<void> {
    const { direction, bytes, request } = message;
    const version = message.kind === "response" ? message.apiVersion : request.apiVersion;
    const subject = subjectOf(this.#catalog, message);
    const title = `${apiTitle(exchange)} v${version} ${direction}`;
    await this.#terminal.print(`${style("bold", title)}\n`);
    for (const remark of remarks) await this.#terminal.print(`${style("yellow", remark)}\n`);
    if (!subject) {
      const header =
        direction === "request" && (this.#options.showSecrets || exchange.clientId !== HIDDEN)
          ? renderTree(traceRequestHeader(this.#catalog, bytes), { catalog: this.#catalog })
          : `${bytes.length} bytes, correlation ID ${request.correlationId}\n`;
      await this.#terminal.print(`${header}The body can't be decoded: unknown API or version.\n\n`);
      return;
    }
    const doc = { subject, bytes, locks: [] };
    limitHeapFor(bytes);
    await loadCodecs();
    const view = openDoc(this.#catalog, doc);
    const { schemas: payloads, records, showSecrets } = this.#options;
    const isForRecords = hasUserRecords(exchange, direction) && !view.error;
    const isOpen = showSecrets || (records && isForRecords);
    const secrets = isOpen
      ? undefined
      : blankSecrets(this.#catalog, view, { requestHasSecret: hasSecret(this.#catalog, exchange.sent) });
    const shown = secrets ? openDoc(this.#catalog, secrets.doc) : openDoc(this.#catalog, doc, { payloads });
    if (secrets) restoreFaults(shown.root, view);
    await printTree(this.#terminal, shown.root, { catalog: this.#catalog });
    await this.#terminal.write("\n");
    if (secrets?.blanked.length)
      this.#terminal.note(
        isForRecords
          ? "Keys and values were overwritten with x, so the CRCs aren't those that were sent. Add --records to see them."
          : "Values that may be secrets were overwritten with x. Add --show-secrets to see them.",
      );
    if (view.error?.code === "leftover") this.#terminal.warn(view.error.message);
    else if (view.error) report(this.#terminal, view.error);
    if (subject.kind !== "frame" || !isWhole(exchange, direction)) return;
    const reading = { ...subject, headerVersion: message.headerVersion! };
    const malformed = toMalformed({ reading, bytes, source: direction === "request" ? "header" : "request" }, view);
    const answer = malformed && (await nameMistakes(this.#catalog, malformed));
    if (answer) this.#terminal.note(isOpen ? formatMistakesWithFix(answer) : formatMistakes(answer));
  }
}

/** Bytes that the capture lacks are no mistake of their sender. */
function isWhole({ flaws }: Exchange, direction: CapturedMessage["direction"]): boolean {
  return flaws.every((flaw) => flaw.direction !== direction || ["malformed", "leftover"].includes(flaw.kind));
}

/** Whether a message is one whose only possible secrets are the records of applications. */
function hasUserRecords({ apiName, topics }: Exchange, direction: CapturedMessage["direction"]): boolean {
  const carriers = direction === "request" ? ["Produce"] : ["Fetch", "ShareFetch"];
  return carriers.includes(apiName!) && !topics.includes(METADATA_TOPIC);
}
