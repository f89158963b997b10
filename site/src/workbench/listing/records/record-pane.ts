import { type Side, schemaIdOf } from "../../../../../src/core/payload/index.ts";
import { METADATA_TOPIC } from "../../../../../src/core/protocol/index.ts";
import { amountOf, delay } from "../../../../../src/core/text/index.ts";
import { headerLine, payloadLine, type ValueLine } from "../../../../../src/inspect/values/index.ts";
import type { RecordStory, StoryStep } from "../../../../../src/troubleshoot/story/index.ts";
import { button, make, withCode } from "../../dom.ts";
import { pageSchemas } from "../../schemas/page-schemas.ts";
import { areSecretsShown, createSecretsNote } from "../../shown-secrets.ts";
import { createFold } from "../../view-options.ts";
import { ValueTree } from "../value-tree.ts";
import { HexDump, type MarkedBytes } from "./hex-dump.ts";
import { ownRecordJson } from "./own-record.ts";

const NO_BYTES = new Uint8Array();

/** The selected record: its story, its key, headers and value, and the bytes of one of them. */
export class RecordPane {
  readonly element: HTMLElement = make("section", { className: "entry", ariaLabel: "Selected record" });
  readonly #canShowSecrets: boolean;
  readonly #showExchange: (number: number) => void;

  /** @param canShowSecrets false for a tap, whose flag decides that */
  constructor(showExchange: (number: number) => void, canShowSecrets: boolean) {
    this.#canShowSecrets = canShowSecrets;
    this.#showExchange = showExchange;
  }

  /** @param key identifies the record in the view's options */
  show(story: RecordStory | undefined, key: string): void {
    if (!story) return this.element.replaceChildren();
    const dump = new HexDump();
    const sideLine = (side: Side): ValueLine<MarkedBytes> =>
      ownLine(story, side) ??
      payloadLine(story, side, pageSchemas.payloads, (start, end) => ({
        name: side,
        bytes: story[side] ?? NO_BYTES,
        start,
        end,
      }));
    // The story has a metadata record as text. Its bytes are in its exchange.
    const isMetadata = story.topic === METADATA_TOPIC;
    const valueLine = isMetadata ? { ...sideLine("value"), remark: "Kafka's own format" } : sideLine("value");
    const lines = [sideLine("key"), ...headerLines(story), valueLine];
    const values = new ValueTree("Key, headers and value", key, lines, { select: (marked) => dump.show(marked) });
    const note = pageSchemas.noteOn([schemaIdOf(story, "value"), schemaIdOf(story, "key")]);
    this.element.replaceChildren(
      headOf(story),
      this.#storyOf(story),
      make(
        "div",
        {},
        note ?? "",
        createSecretsNote(isMetadata && this.#canShowSecrets && !areSecretsShown() ? "hidden" : undefined),
      ),
      values.element,
      isMetadata ? "" : dump.element,
    );
    dump.show({ ...lines.at(-1)!.target, end: 0 }, "Click a field to mark its bytes.");
    values.selectAgain();
  }

  #storyOf({ verdict, steps, time }: RecordStory): HTMLElement {
    const hasProblem = steps.some(({ tone }) => tone === "problem");
    const summary = make("summary", { className: hasProblem ? "no" : "" }, ...withCode(verdict));
    const start = steps[0]?.time ?? time;
    const list = make("ol", {}, ...steps.map((step) => this.#stepOf(step, start)));
    const story = createFold("story", summary, true);
    story.className = "story";
    story.append(list);
    return story;
  }

  #stepOf({ time, tone, text, exchange }: StoryStep, start: number): HTMLElement {
    const step = make(
      "li",
      { className: tone },
      make("time", {}, time === undefined ? "" : sinceText((time - start) / 1000)),
      make("span", {}, ...withCode(text)),
    );
    if (exchange === undefined) return step;
    const label = `Exchange ${exchange}`;
    step.append(
      button(`#${exchange}`, () => this.#showExchange(exchange), { className: "link", ariaLabel: label, title: label }),
    );
    return step;
  }
}

function headOf({ topic, partition, offsets, timestamp }: RecordStory): HTMLElement {
  const place =
    offsets.length === 0 ? "no offset" : `${offsets.length > 1 ? "offsets" : "offset"} ${offsets.join(", ")}`;
  const date: string | null = timestamp < 0 ? null : new Date(timestamp).toJSON();
  const time = date ? `Timestamp ${date.replace("T", " ").replace("Z", " UTC")}` : "";
  return make("div", { className: "head" }, make("h2", {}, `${topic}-${partition}, ${place}`), make("p", {}, time));
}

function ownLine(story: RecordStory, side: Side): ValueLine<MarkedBytes> | undefined {
  const json = ownRecordJson(story, side, 1);
  if (json === undefined) return undefined;
  const bytes = story[side]!;
  const target = { name: side, bytes, start: 0, end: bytes.length };
  const parts = (): ValueLine<MarkedBytes>[] =>
    json.split("\n").map((line) => ({ target, text: line.trimStart(), indent: line.length - line.trimStart().length }));
  return { target, name: side, text: "", remark: `Kafka's own format, ${amountOf(bytes.length, "byte")}`, parts };
}

function headerLines({ headers }: RecordStory): ValueLine<MarkedBytes>[] {
  if (headers.length === 0) return [];
  const parts = (): ValueLine<MarkedBytes>[] =>
    headers.map((header) =>
      headerLine(header, pageSchemas.payloads, (start, end) => ({
        name: "header",
        bytes: header.value ?? NO_BYTES,
        start,
        end,
      })),
    );
  const target = { name: "header", bytes: headers[0]!.value ?? NO_BYTES, start: 0, end: 0 };
  return [{ target, name: "headers", text: "", remark: amountOf(headers.length, "header"), parts }];
}

function sinceText(ms: number): string {
  if (!(ms > 0)) return "0 ms";
  return `+${delay(ms)}`;
}
