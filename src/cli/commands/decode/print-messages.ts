import type { Catalog } from "../../../core/catalog/index.ts";
import { formatJson, type JsonValue, toJson } from "../../../core/codec/index.ts";
import { loadCodecs } from "../../../core/compression/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { frameJson, isSampleFrame, messageToJson, traceRequestHeader } from "../../../core/protocol/index.ts";
import { grouped } from "../../../core/text/index.ts";
import { type Found, MAX_NODES, type Node } from "../../../core/trace/index.ts";
import { toBase64 } from "../../../core/wire/index.ts";
import {
  type MalformedBytes,
  nameMistakes,
  type SearchQuota,
  toMalformed,
  toMalformedFrame,
} from "../../../inspect/malformed/index.ts";
import { foundText, renderTree } from "../../../inspect/render/index.ts";
import { formatMistakesWithFix } from "../../io/mistakes-text.ts";
import { printHex, printJson, printTree } from "../../io/print-pieces.ts";
import { BAD_INPUT, report } from "../../io/report.ts";
import { style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { findFramingHint } from "./framing-hint.ts";
import type { Framing, MessageReader, ReadMessage } from "./message-reader.ts";

/** Output of `kwire decode`: a tree, with the bytes above it, or JSON. */
export interface OutputForm {
  hex?: boolean;
  json?: boolean;
  kafkaJson?: boolean;
}

/** Data for all functions that print. */
export interface Printing {
  terminal: Terminal;
  catalog: Catalog;
  options: Framing & OutputForm;
  quota: SearchQuota;
  /** Who says what the bytes are: the arguments, the headers in the input, or a request that kwire has sent. */
  source: MalformedBytes["source"];
  /** Adds nodes to the keys and values in a tree. */
  openRecords?: ((root: Node) => Promise<void>) | undefined;
}

/** Prints the messages of an input one after the other. An error doesn't hide the messages after it. */
export async function printMessages(printing: Printing, reader: MessageReader, input: Uint8Array): Promise<void> {
  const { terminal, options } = printing;
  const messages = reader.split(input);
  let start = 0;
  for (const [i, bytes] of messages.entries()) {
    const part = messages.length === 1 ? undefined : `frame ${i + 1}`;
    const end = start + bytes.length;
    if (part && !options.json && !options.kafkaJson) {
      const title = `${style("bold", part)}, bytes 0x${start.toString(16)} to 0x${end.toString(16)}`;
      await terminal.print(`${i === 0 ? "" : "\n"}${title}\n`);
    }
    try {
      await printMessage(printing, await readMessage(printing, reader, bytes), bytes, part);
    } catch (error) {
      report(terminal, error, part);
    }
    start = end;
  }
}

/** Reads a message. If its records need codecs that aren't loaded, loads them and reads it again. */
async function readMessage(printing: Printing, reader: MessageReader, bytes: Uint8Array): Promise<ReadMessage> {
  const { terminal, catalog, options } = printing;
  try {
    const reading = reader.read(bytes);
    const { missing } = reading.frame ?? reading.message;
    if (missing.size === 0) return reading;
    await loadCodecs(missing);
    return reader.read(bytes);
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    terminal.exitCode = BAD_INPUT;
    // The API or its version is unknown, so the body can't be read. The header can.
    if (options.json) await terminal.write(`${formatJson({ error: error.message, raw: toBase64(bytes) }, 2)}\n`);
    else if (!options.kafkaJson)
      await terminal.print(renderTree(traceRequestHeader(catalog, bytes, options), { catalog }));
    throw error;
  }
}

async function printMessage(
  printing: Printing,
  reading: ReadMessage,
  bytes: Uint8Array,
  part: string | undefined,
): Promise<void> {
  const { terminal, catalog, options, openRecords } = printing;
  const { frame, message } = reading;
  const { root, findings, error } = frame ?? message;
  // The reader may close the output before the error is reported.
  if (error || hasWrongCrc(findings)) terminal.exitCode = BAD_INPUT;
  if (error?.code === "limit") return refuseTooLarge(printing, error);
  if (options.json || options.kafkaJson) {
    // JSON needs only the values, and the trace takes most of the memory.
    root.children = [];
    const json = options.json ? jsonOf(catalog, bytes, reading, options) : kafkaJsonOf(catalog, reading);
    await printJson(terminal, json);
  } else {
    await openRecords?.(root);
    if (options.hex) await printHex(terminal, bytes, root, frame?.direction ?? "body");
    const isSample = frame && isSampleFrame(catalog, frame, bytes);
    await printTree(terminal, root, { catalog, isSample });
  }
  const place = part === undefined ? "" : `${part}, `;
  for (const found of findings) terminal.warn(`${place}${foundText(found)}`);
  if (error) report(terminal, error, part);
  const malformed = findMalformed(printing, reading, bytes);
  if (malformed) await printMistakes(printing, malformed, error !== undefined && printing.source !== "request");
}

function findMalformed(
  { options, source }: Printing,
  { frame, message }: ReadMessage,
  bytes: Uint8Array,
): MalformedBytes | undefined {
  if (frame) {
    const malformed = toMalformedFrame(frame, bytes, options.sizePrefix);
    return malformed && source === "user" ? { ...malformed, source } : malformed;
  }
  const { name, version } = message.layout;
  return toMalformed({ bytes, source, reading: { kind: "message", name, version, stored: !options.body } }, message);
}

/**
 * Says why bytes are malformed, unless earlier ones failed in the same way.
 * @param mayBeMisframed whether a wrong flag can be the reason
 */
export async function printMistakes(
  { terminal, catalog, quota }: Printing,
  malformed: MalformedBytes,
  mayBeMisframed = false,
): Promise<void> {
  if (terminal.hasShortenedInput || !quota.take(malformed.cause)) return;
  const hint = mayBeMisframed && (await findFramingHint(catalog, malformed));
  if (hint) return terminal.note(`  ${hint}`);
  const answer = await nameMistakes(catalog, malformed);
  if (answer) terminal.note(formatMistakesWithFix(answer));
}

/** The start of such a message would be millions of lines, and still not the answer. */
async function refuseTooLarge(
  { terminal, options }: Printing,
  { message, reason, code, location }: KwireError,
): Promise<never> {
  if (options.json) await terminal.writeJson({ error: message });
  const limit = grouped(MAX_NODES);
  const hint = `kwire prints at most ${limit} fields of a message. The codecs of the library can decode larger ones`;
  throw new KwireError(reason, { code, location, hint });
}

function jsonOf(catalog: Catalog, bytes: Uint8Array, { frame, message }: ReadMessage, framing: Framing): JsonValue {
  const { sizePrefix, body: isBody = false } = framing;
  const stored = !isBody;
  if (message) {
    const { layout, value, error } = message;
    return messageToJson(catalog, bytes, { layout, header: undefined, body: value, sizePrefix, stored }, error);
  }
  const { api, direction, version, header, body, error } = frame;
  const layout = catalog.layout(api[direction].name, version);
  return messageToJson(catalog, bytes, { layout, header, body, sizePrefix, stored }, error);
}

function kafkaJsonOf(catalog: Catalog, { frame, message }: ReadMessage): JsonValue {
  return frame ? frameJson(catalog, frame) : toJson(message.layout, message.value).json;
}

/** Such a batch decodes, but its records may be damaged, and Kafka refuses it. */
export function hasWrongCrc(findings: readonly Found[]): boolean {
  return findings.some(({ finding }) => finding.code === "wrong-crc");
}
