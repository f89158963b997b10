import type { Catalog } from "../../../core/catalog/index.ts";
import type { AnyRecord, DecodedFrame } from "../../../core/protocol/index.ts";
import { kindOf, type Node } from "../../../core/trace/index.ts";
import { decodeUtf8 } from "../../../core/wire/index.ts";
import type { Subject, View } from "../../../inspect/edit/index.ts";
import { MessageLines, type PlaceOf, type ValueLine } from "../../../inspect/values/index.ts";
import { oneLine, style } from "../../io/style.ts";

/** A struct with longer values gets a line for each. */
const MAX_JOINED = 300;

type Line = ValueLine<PlaceOf>;

/** Returns the records of a batch, with texts as their keys and values. */
type ReadBatch = (batch: Node) => AnyRecord[];

/** Returns a response as the editor sees it. */
export function viewOf(frame: DecodedFrame, bytes: Uint8Array): View {
  const { api, direction, version } = frame;
  const subject: Subject = { kind: "frame", api: api.name, direction, version, sizePrefix: true };
  return { ...frame, doc: { subject, bytes, locks: [] }, missing: [...frame.missing] };
}

/**
 * Renders the names and values of a response, line by line.
 * @param readBatch gives what is printed in place of the records' own keys and values
 */
export function* renderValues(
  catalog: Catalog,
  frame: DecodedFrame,
  bytes: Uint8Array,
  readBatch?: ReadBatch,
): Generator<string> {
  const { api, direction, version } = frame;
  yield `${style("bold", `${api.name} ${direction} v${version}`)}\n`;
  for (const line of new MessageLines(catalog, viewOf(frame, bytes)).lines) yield* renderLine(line, 0, readBatch);
}

function* renderLine(line: Line, depth: number, readBatch?: ReadBatch): Generator<string> {
  const head = "  ".repeat(depth + (line.indent ?? 0)) + renderValue(line);
  const parts = partsOf(line, readBatch);
  const isFlat = parts.every(({ parts, indent }) => !parts && indent === undefined);
  const joined = isFlat ? parts.map(renderValue).join(", ") : "";
  if (joined !== "" && joined.length <= MAX_JOINED) return yield `${head}: ${joined}\n`;
  yield `${head}\n`;
  for (const part of parts) yield* renderLine(part, depth + 1, readBatch);
}

function partsOf(line: Line, readBatch: ReadBatch | undefined): readonly Line[] {
  const parts = line.parts?.() ?? [];
  const node = readBatch && line.target().node;
  if (!node || kindOf(node) !== "record-batch") return parts;
  const records = readBatch(node);
  return parts.map((part) => (kindOf(part.target().node) === "record" ? withContent(part, records.shift()!) : part));
}

function withContent(line: Line, { key, value }: AnyRecord): Line {
  const { target } = line;
  const linesOf = (name: string, bytes: Uint8Array | null): Line[] =>
    bytes ? [{ target, name, text: decodeUtf8(bytes).text }] : [];
  return { ...line, parts: () => [...linesOf("key", key), ...linesOf("value", value)] };
}

function renderValue({ name, text, remark }: Line): string {
  return oneLine([name, text, remark && `(${remark})`].filter(Boolean).join(" "));
}
