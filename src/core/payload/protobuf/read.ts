import type { Item } from "../item.ts";
import type { ItemReader } from "../item-reader.ts";
import { MAX_DEPTH } from "../limits.ts";
import { bytesJson } from "../scalars.ts";
import { isText, quote } from "../text.ts";
import { readScalar, readUnknownNumber } from "./read-scalar.ts";
import { scanFields } from "./scan.ts";
import { type ProtoField, type ProtoMessage, SCALAR_WIRE_TYPES, WIRE } from "./types.ts";

const WIRE_NAMES = ["VARINT", "I64", "LEN", "SGROUP", "EGROUP", "I32"];
const MAX_TAG = 2 ** 32 - 1;

/** A tag that was just read. */
interface Tag {
  start: number;
  end: number;
  number: number;
  wireType: number;
}

/**
 * Reads a message. Its items are the fields as they occur, so a name can repeat. Unknown fields are named by their number.
 * @param message undefined if there is no schema
 * @source protobuf.dev, "Encoding"
 */
export function readProtobuf(reader: ItemReader, message: ProtoMessage | undefined): void {
  reader.open("object", undefined, message?.label ?? "", reader.position);
  readFields(reader, message, undefined);
  reader.close();
}

/** @param group number of the group whose end tag ends the fields */
function readFields(reader: ItemReader, message: ProtoMessage | undefined, group: number | undefined): void {
  while (reader.position < reader.limit) {
    const tag = readTag(reader);
    if (tag.wireType === WIRE.endGroup) {
      if (tag.number !== group) reader.fail(`expected a field, got the end of group ${tag.number}`, tag.start);
      markTag(reader, tag);
      return;
    }
    const field = message?.fields.get(tag.number);
    if (field) readField(reader, tag, field);
    else readUnknownField(reader, tag, undefined);
  }
  if (group !== undefined) reader.fail(`expected the end of group ${group}, got the end of the data`);
}

function readTag(reader: ItemReader): Tag {
  const start = reader.position;
  const value = Number(reader.varint());
  const number = Math.floor(value / 8);
  const wireType = value % 8;
  if (number === 0 || value > MAX_TAG) reader.fail(`expected a field number from 1 to 536870911, got ${number}`, start);
  if (wireType > WIRE.i32) reader.fail(`expected a wire type from 0 to 5, got ${wireType}`, start);
  return { start, end: reader.position, number, wireType };
}

function markTag(reader: ItemReader, { start, end, number, wireType }: Tag): void {
  reader.mark("tag", "", start, end, `${number}:${WIRE_NAMES[wireType]}`);
}

/** Packed or not, with a length or as a group: the tag decides, so the schema's options and edition don't matter. */
function readField(reader: ItemReader, tag: Tag, field: ProtoField): void {
  const { name, type } = field;
  if (type.kind === "unknown") {
    readUnknownField(reader, tag, field);
    return;
  }
  const open = (kind: Item["kind"], label: string): void => {
    reader.open(kind, name, label, tag.start).field = field;
  };
  if (type.kind === "message") {
    open("object", type.label);
    if (tag.wireType !== WIRE.len && tag.wireType !== WIRE.startGroup) wrongWireType(reader, tag, WIRE.len, type.label);
    readNested(reader, tag, type);
    return;
  }
  const expected = type.kind === "enum" ? WIRE.varint : SCALAR_WIRE_TYPES[type.label];
  if (field.isRepeated && tag.wireType === WIRE.len && expected !== WIRE.len) {
    open("array", `[]${type.label}`);
    const outerLimit = enter(reader, tag);
    while (reader.position < reader.limit) {
      reader.open("scalar", undefined, type.label, reader.position);
      reader.close(readScalar(reader, type));
    }
    reader.limit = outerLimit;
    reader.close();
    return;
  }
  open("scalar", type.label);
  if (tag.wireType !== expected) wrongWireType(reader, tag, expected, type.label);
  reader.close(readScalar(reader, type));
}

function wrongWireType(reader: ItemReader, { start, wireType }: Tag, expected: number, label: string): never {
  return reader.fail(`expected wire type ${WIRE_NAMES[expected]} for ${label}, got ${WIRE_NAMES[wireType]}`, start);
}

/** Reads the content of the open message or group, and closes it. */
function readNested(reader: ItemReader, tag: Tag, message: ProtoMessage | undefined): void {
  if (tag.wireType === WIRE.startGroup) {
    markTag(reader, tag);
    readFields(reader, message, tag.number);
  } else {
    const outerLimit = enter(reader, tag);
    readFields(reader, message, undefined);
    reader.limit = outerLimit;
  }
  reader.close();
}

/** Reads a length, and limits the reader to the content after it. Returns the limit before. */
function enter(reader: ItemReader, tag: Tag): number {
  const outerLimit = reader.limit;
  markTag(reader, tag);
  const length = reader.varint();
  reader.mark("length", "varint", tag.end, reader.position, String(length));
  const start = reader.skip(length);
  reader.limit = reader.position;
  reader.position = start;
  return outerLimit;
}

/**
 * Content with a length can be text, a message or bytes. It's shown as the first of these that fits.
 * @param field set if only its type is unknown. That is a message or an enum, so it can't be text.
 */
function readUnknownField(reader: ItemReader, tag: Tag, field: ProtoField | undefined): void {
  const open = (kind: Item["kind"], label: string): Item =>
    Object.assign(reader.open(kind, field?.name ?? String(tag.number), label, tag.start), { field });
  if (tag.wireType === WIRE.startGroup) {
    open("object", "group");
    readNested(reader, tag, undefined);
    return;
  }
  const item = open("scalar", WIRE_NAMES[tag.wireType]!.toLowerCase());
  if (tag.wireType !== WIRE.len) {
    reader.close(readUnknownNumber(reader, tag.wireType));
    return;
  }
  const start = reader.skip(reader.varint());
  const { bytes, position: end } = reader;
  const looksLikeText = !field && isText(bytes, start, end);
  // The tag of field 1 with a length is also a line feed.
  const mayBeMessage = (!looksLikeText || bytes[start] === 0x0a) && reader.depth < MAX_DEPTH;
  if (mayBeMessage && ((field && start === end) || scanFields(bytes, start, end))) {
    reader.discard();
    reader.position = tag.end;
    open("object", "message");
    readNested(reader, tag, undefined);
    return;
  }
  reader.position = start;
  item.type = looksLikeText ? "string" : "bytes";
  reader.close(looksLikeText ? quote(reader.text(end - start)) : bytesJson(reader.raw(end - start)));
}
