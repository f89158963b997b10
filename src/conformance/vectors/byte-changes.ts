import { decode, encodeValue } from "../../core/codec/index.ts";
import type { LengthEncoding, MessageLayout, TypeLayout } from "../../core/layout/index.ts";
import { type Node, pathOf, typeOfValue, walk } from "../../core/trace/index.ts";
import { Writer } from "../../core/wire/index.ts";
import type { ChangeName } from "./changes.ts";
import type { Vector, VectorSample } from "./vector.ts";

/** More than a plain message has. A reader that trusts it still doesn't run out of memory. */
const EXCESSIVE_LENGTH = 16_000;

/** Lists the changes that no encoder makes. Each is made once, in the first field that allows it. */
export function changeBytes(layout: MessageLayout, plain: VectorSample): Omit<Vector, "id" | "ruleId">[] {
  const { bytes } = plain;
  const changes = new Map<string, Omit<Vector, "id" | "ruleId">>();
  const replace = (node: Node, content: Uint8Array): Uint8Array =>
    Uint8Array.from([...bytes.subarray(0, node.start), ...content, ...bytes.subarray(node.end)]);
  walk(decode(layout, bytes).root, (node, above) => {
    const type = typeOfValue(node);
    if (!type) return;
    const add = (change: ChangeName, makeContent: () => Uint8Array, value?: VectorSample["value"]): void => {
      const key = `${change} ${type.kind}`;
      const makeSample = (): VectorSample => ({ bytes: replace(node, makeContent()), value });
      if (!changes.has(key)) changes.set(key, { change, path: pathOf(above, node), fieldType: type, makeSample });
    };
    if (type.kind === "bool") add("odd-bool", () => Uint8Array.of(2), plain.value);
    if (!("length" in type)) return;
    if (!type.nullable) add("invalid-null", () => encodeValue({ ...type, nullable: true } as TypeLayout, null));
    if (bytes.length < EXCESSIVE_LENGTH) add("invalid-length", () => encodeLength(type.length, EXCESSIVE_LENGTH));
  });
  const truncate = (): VectorSample => ({ bytes: bytes.subarray(0, -1), value: undefined });
  if (bytes.length > 0) changes.set("truncated", { change: "invalid-truncated", path: "", makeSample: truncate });
  return [...changes.values()];
}

function encodeLength(encoding: LengthEncoding, length: number): Uint8Array {
  const writer = new Writer(4);
  if (encoding === "uvarint") writer.unsignedVarint(length + 1);
  else writer[encoding](length);
  return writer.finish();
}
