import { type Direction, defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
import {
  CONTENT,
  createNode,
  type FormatKind,
  formatPart,
  LENGTH,
  type Node,
  type NodeValue,
  nodesAt,
  shiftNodes,
  walk,
} from "../../../src/core/trace/index.ts";
import { fromHex, joinBytes } from "../../../src/core/wire/index.ts";
import { openDoc, type Subject } from "../../../src/inspect/edit/index.ts";
import { type Traced, tracedBytes } from "../message/traced.ts";

/** Guides are about Kafka's own messages, also on a site that is made from other schemas. */
export const catalog = defaultCatalog();

/** Bytes of a guide, and what they are. */
export interface Message {
  traced: Traced;
  /** The sender. */
  direction: Direction;
  /** What the workbench opens; undefined for bytes that it doesn't know. */
  subject?: Subject;
  /** What the workbench opens instead: the first of several messages. */
  first?: Message;
  /** Says what the bytes are, if they aren't one request or response: `start of a TLS ClientHello, 16 of 440 bytes`. */
  says?: string;
  /** The name of bytes that nobody sends, such as a file. */
  what?: string;
}

/** A request as a client sends it. */
export function request(api: string, version: number, header: StructValue, body: StructValue): Message {
  return encoded(api, "request", version, header, body);
}

/** The response to the request with a correlation ID. */
export function response(api: string, version: number, correlationId: number, body: StructValue): Message {
  return encoded(api, "response", version, { correlationId }, body);
}

function encoded(api: string, direction: Direction, version: number, header: StructValue, body: StructValue): Message {
  const frame = { api: catalog.api(api), direction, version, header, body };
  return frameOf(api, direction, version, encodeFrame(catalog, frame));
}

/**
 * A request or response from its bytes, right or wrong.
 * @param headerVersion if the bytes have the header of another version
 */
export function frameOf(
  api: string,
  direction: Direction,
  version: number,
  bytes: Uint8Array,
  headerVersion?: number,
): Message {
  const subject: Subject = { kind: "frame", api, direction, version, sizePrefix: true };
  if (headerVersion !== undefined) subject.headerVersion = headerVersion;
  return { traced: tracedBytes(bytes, traceOf(subject, bytes), direction), direction, subject };
}

/** The same request or response with other bytes. */
export function changed(message: Message, change: (bytes: number[]) => void, headerVersion?: number): Message {
  const { api, direction, version } = frameSubject(message);
  const bytes = [...message.traced.bytes];
  change(bytes);
  return frameOf(api, direction, version, Uint8Array.from(bytes), headerVersion);
}

/** Record batches, one after the other. */
export function recordBatches(what: string, bytes: Uint8Array): Message {
  const subject: Subject = { kind: "records" };
  return { traced: tracedBytes(bytes, traceOf(subject, bytes), "body"), direction: "response", subject, what };
}

/** Two messages, as they follow each other in a connection. */
export function together(first: Message, second: Message): Message {
  const { api, direction, version } = frameSubject(first);
  const { bytes, root } = first.traced;
  const both = joinBytes([bytes, second.traced.bytes]);
  const moved = traceOf(second.subject!, second.traced.bytes);
  shiftNodes(moved, bytes.length);
  const parent = createNode(formatPart("bytes", "frames", ""), 0, both.length);
  parent.children = [root, moved];
  const says = `2 ${api} ${direction}s v${version}, ${both.length} bytes`;
  return { traced: tracedBytes(both, parent, direction), direction, first, says };
}

function frameSubject({ subject }: Message): Subject & { kind: "frame" } {
  if (subject?.kind !== "frame") throw new Error("expected a request or response");
  return subject;
}

/** A field of bytes that kwire has no format for, in the colour of a part that messages have. */
export type PlainField = readonly [name: string, size: number, value: NodeValue, region?: keyof typeof KINDS];

const KINDS = { frame: "frame", batch: "record-batch", record: "record" } as const satisfies Record<string, FormatKind>;

/** Bytes that are no Kafka message: other protocols, indexes. */
export function plainBytes(
  hex: string,
  fields: readonly PlainField[],
  about: Pick<Message, "direction" | "says" | "what">,
): Message {
  const bytes = fromHex(hex.replace(/ /g, ""))!;
  const root = createNode(formatPart("bytes", "bytes", ""), 0, bytes.length);
  let at = 0;
  root.children = fields.map(([name, size, value, region]) => {
    const leaf = createNode(formatPart("value", name, "", { key: name }), at, at + size, value);
    at += size;
    if (region === undefined) return leaf;
    const around = createNode(formatPart(KINDS[region], name, ""), leaf.start, leaf.end);
    around.children = [leaf];
    return around;
  });
  return { traced: tracedBytes(bytes, root, about.direction), ...about };
}

/** The first part of a message that fits, alone: a record of a batch. */
export function part({ traced, ...message }: Message, fits: (node: Node) => boolean): Message {
  let found: Node | undefined;
  walk(traced.root, (node) => {
    if (!found && fits(node)) found = node;
  });
  const { start, end } = found!;
  const bytes = traced.bytes.slice(start, end);
  shiftNodes(found!, -start);
  return { ...message, traced: tracedBytes(bytes, found!, "body") };
}

/** Makes the length before a string a field of its own, so that it can be marked alone. */
export function withOwnLength(message: Message, byteOffset: number): Message {
  const { bytes, root } = message.traced;
  const leaf = nodesAt(root, byteOffset).at(-1)!;
  const middle = leaf.start + 1;
  leaf.children = [
    createNode(LENGTH.uvarint, leaf.start, middle, bytes[leaf.start]!),
    createNode(CONTENT, middle, leaf.end, bytes.subarray(middle, leaf.end)),
  ];
  return { ...message, traced: tracedBytes(bytes, root, message.direction) };
}

function traceOf(subject: Subject, bytes: Uint8Array): Node {
  return openDoc(catalog, { subject, bytes, locks: [] }).root;
}
