import { createNode, type FormatKind, type Node, type PayloadFacts, type PayloadPart } from "../trace/index.ts";
import { fingerprintIn } from "./avro/fingerprint.ts";
import { type Item, keysIn } from "./item.ts";
import { errorText } from "./payload.ts";
import { mergeFields } from "./protobuf/merge.ts";
import { hasScalarForm } from "./protobuf/well-known.ts";
import { flawOf, type PayloadReading } from "./read-payload.ts";
import { printableName, quoteBytes } from "./text.ts";

/** The line of a key or value shows text of up to this size itself. */
const SHORT_TEXT = 80;
const KINDS: Readonly<Record<Item["kind"], FormatKind>> = {
  object: "struct",
  array: "array",
  scalar: "value",
  mark: "value",
};

/**
 * Returns the nodes of a key or value, which fill its bytes. It has none if there is nothing to say about them.
 * @param offset position of `bytes` in the trace
 */
export function contentNodes(reading: PayloadReading, bytes: Uint8Array, offset: number): Node[] {
  const { format, start, root, error, reference, isGuess } = reading;
  const end = offset + bytes.length;
  const nodes = reference && reference.header === undefined ? referenceNodes(reading, offset) : [];
  if (reading.envelope === "single-object") {
    const json = fingerprintIn(bytes);
    nodes.push(payloadNode("value", "marker", "", offset, offset + 2, { json: "c301" }));
    nodes.push(payloadNode("value", "fingerprint", "CRC-64", offset + 2, offset + start, { json }));
  }
  const flaw = flawOf(reading, bytes)?.text;
  if (format === "text" ? nodes.length > 0 || bytes.length > SHORT_TEXT : flaw !== undefined) {
    const json = quoteBytes(bytes.subarray(start));
    return [...nodes, payloadNode("value", "text", "", offset + start, end, { json, error: flaw })];
  }
  if (format === "text" || format === "bytes") {
    if (nodes.length === 0 || start === bytes.length) return nodes;
    const content = payloadNode("value", "content", "bytes", offset + start, end, {});
    content.value = bytes.subarray(start);
    return [...nodes, content];
  }
  if (root) nodes.push(itemNode(root, undefined, offset, { format, isGuess }));
  if (!error) return nodes;
  const rest = payloadNode("undecoded", "undecoded", "", offset + (root?.end ?? start), end, {
    error: errorText(error),
  });
  return [...nodes, rest];
}

/** Returns the nodes of a prefix, or of a header's value. */
export function referenceNodes({ reference, indexes, lacksSchema }: PayloadReading, offset: number): Node[] {
  const { id, bytes, end, header } = reference!;
  const [name, type] = typeof id === "number" ? ["schema_id", "int32"] : ["schema_guid", "uuid"];
  const nodes = [
    payloadNode("value", "magic", "int8", offset, offset + 1, { json: String(bytes[0]) }),
    payloadNode("value", name, type, offset + 1, offset + end, { json: String(id), lacksSchema }),
  ];
  if (indexes) {
    const json = `[${indexes.path.join(", ")}]`;
    nodes.push(payloadNode("value", "message_indexes", "", offset + end, offset + indexes.end, { json }));
  }
  const restStart = indexes?.end ?? end;
  if (header === undefined || restStart === bytes.length) return nodes;
  const rest = payloadNode("value", "content", "bytes", offset + restStart, offset + bytes.length, {});
  rest.value = bytes.subarray(restStart);
  return [...nodes, rest];
}

/** Returns a node that says why the bytes in a range have no nodes. */
export function unreadNode(start: number, end: number, error: string): Node {
  return payloadNode("undecoded", "undecoded", "", start, end, { error });
}

/** @param key what the item adds to a path */
function itemNode(item: Item, key: string | undefined, offset: number, facts: PayloadFacts): Node {
  const { kind, type, start, end, items, field } = item;
  facts.json = item.json ?? scalarFormOf(item);
  facts.fieldNumber = field?.number;
  const name = facts.format ?? printableName(key ?? item.name!);
  // Paths are in links and IDs, where other characters have a meaning.
  const safeKey = key?.slice(0, 200).replace(/[^\w[\]-]/g, "_");
  const node = payloadNode(
    KINDS[kind],
    name,
    type,
    offset + start,
    offset + end,
    facts,
    safeKey === "" ? "_" : safeKey,
  );
  if (items.length === 0) return node;
  const keys = keysIn(item);
  node.children = items.map((inner, i) => itemNode(inner, keys[i], offset, {}));
  return node;
}

/** A Timestamp has fields, and is also one value. */
function scalarFormOf(item: Item): string | undefined {
  const type = item.field?.type;
  return type?.kind === "message" && hasScalarForm(type) ? mergeFields(item, type).json : undefined;
}

function payloadNode(
  kind: FormatKind,
  name: string,
  typeName: string,
  start: number,
  end: number,
  payload: PayloadFacts,
  key?: string,
): Node {
  const part: PayloadPart = { kind, name, key, typeName, length: undefined, derived: false, secret: false, payload };
  return createNode(part, start, end);
}
