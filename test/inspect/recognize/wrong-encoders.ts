// Makes the bytes of wrong encoders from real frames: each repeats its mistake wherever a field occurs.
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { TAGGED_FIELDS } from "../../../src/core/codec/index.ts";
import type { FieldLayout } from "../../../src/core/layout/index.ts";
import { decodeFrame } from "../../../src/core/protocol/index.ts";
import { type Node, walk } from "../../../src/core/trace/index.ts";
import type { Recorded } from "./faults.ts";

/** Returns how many of a field's first bytes to replace, and with what. Undefined if its type can't have the mistake. */
type Mistake = (field: FieldLayout, bytes: Buffer) => [count: number, insert: number[]] | undefined;

const isCompact = ({ type }: FieldLayout, bytes: Buffer) =>
  "length" in type && type.length === "uvarint" && bytes[0]! > 0 && bytes[0]! < 0x80;

const MISTAKES: Record<string, Mistake> = {
  missing: ({ type }, bytes) => (type.kind === "array" && bytes.length > 20 ? undefined : [bytes.length, []]),
  wider: ({ type }, bytes) =>
    /bool|int(?:8|16|32)/.test(type.kind) ? [0, Array(bytes.length).fill(bytes[0]! > 0x7f ? 0xff : 0)] : undefined,
  "not compact": (field, bytes) =>
    isCompact(field, bytes) ? [1, [...(field.type.kind === "string" ? [0] : [0, 0, 0]), bytes[0]! - 1]] : undefined,
  "no plus one": (field, bytes) => (isCompact(field, bytes) && bytes[0]! > 1 ? [1, [bytes[0]! - 1]] : undefined),
};

/** Whether bytes decode as the message of a frame. */
export function decodesAs({ apiKey, direction, version }: Recorded, bytes: Uint8Array): boolean {
  return !decodeFrame(defaultCatalog(), defaultCatalog().api(apiKey), direction, version, bytes).error;
}

/** Returns a copy of a frame with the size of its bytes. */
export function resize(frame: Uint8Array): Buffer {
  const copy = Buffer.from(frame);
  copy.writeInt32BE(copy.length - 4);
  return copy;
}

/** Plants mistakes in random fields. Undefined if the frame has too few fields, or still decodes. */
export function plantMistakes(frame: Recorded, count: number, random: () => number) {
  const bytes = Buffer.from(frame.hex, "hex");
  const catalog = defaultCatalog();
  const body = decodeFrame(catalog, catalog.api(frame.apiKey), frame.direction, frame.version, bytes).root.children.at(
    -1,
  )!;
  const nodes: Node[] = [];
  const isOpaque = ({ of }: Node) =>
    of === TAGGED_FIELDS || (of.kind === "field" && /bytes|records/.test(of.type.kind));
  walk(body, (node, above) => {
    if (node.of.kind === "field" && node.index < 0 && !above.some(isOpaque)) nodes.push(node);
  });
  let choices = [...Map.groupBy(nodes, ({ of }) => of as FieldLayout)].flatMap(([field, places]) =>
    Object.values(MISTAKES).flatMap((mistake) => {
      const edits = places.map(({ start, end }) => ({ start, change: mistake(field, bytes.subarray(start, end)) }));
      return edits.every(({ change }) => change) ? { field, edits } : [];
    }),
  );
  const chosen: typeof choices = [];
  while (chosen.length < count && choices.length > 0) {
    const choice = choices[Math.floor(random() * choices.length)]!;
    const path = choice.field.schemaPath;
    chosen.push(choice);
    choices = choices.filter(({ field }) => !field.schemaPath.startsWith(path) && !path.startsWith(field.schemaPath));
  }
  const wrong = [...bytes];
  for (const { start, change } of chosen.flatMap(({ edits }) => edits).sort((a, b) => b.start - a.start))
    wrong.splice(start, change![0], ...change![1]);
  const sized = resize(Buffer.from(wrong));
  if (chosen.length < count || decodesAs(frame, sized)) return undefined;
  return sized;
}

/** Writes a Produce v8 response by hand. `writeEnd` gives what follows a partition's RecordErrors. */
export function writeProduceResponse(
  count: number,
  writeEnd: (index: number) => string,
  isThrottleFirst = false,
): Buffer {
  const toHex = (value: number, size: number) => value.toString(16).padStart(2 * size, "0");
  const partitions = Array.from({ length: count }, (_, index) =>
    [toHex(index, 4), "0000", toHex(120 + 7 * index, 8), "ff".repeat(8), toHex(3, 8), "00000000", writeEnd(index)].join(
      "",
    ),
  );
  const topics = `0000000100066f7264657273${toHex(count, 4)}${partitions.join("")}`;
  return resize(Buffer.from(`000000002b7c51e9${isThrottleFirst ? `00000019${topics}` : `${topics}00000019`}`, "hex"));
}
