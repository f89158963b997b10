import { KwireError } from "../../error/index.ts";
import { counted } from "../../text/index.ts";
import { decodeUtf8, joinBytes, toHex } from "../../wire/index.ts";
import { createItem, type Item } from "../item.ts";
import { ItemReader, type PayloadError, type ReadItems } from "../item-reader.ts";
import { maxInflatedSize } from "../limits.ts";
import { checkSchemaSize } from "../schema-source.ts";
import { quote } from "../text.ts";
import { type BlockCodec, blockCodecOf } from "./block-codecs.ts";
import { parseAvroSchema } from "./parse-schema.ts";
import { readAvro, readLength } from "./read.ts";
import type { AvroType } from "./types.ts";

const MAGIC = [0x4f, 0x62, 0x6a, 0x01];
const SYNC_SIZE = 16;
const MAX_BLOCKS = 50_000;

/** The start of a container. */
interface Header {
  type: AvroType;
  /** Undefined for the codec `null`. */
  inflate: BlockCodec | undefined;
  sync: string;
}

/** A block of records. It has a count, a size, the data and the sync marker. */
interface Block {
  count: number;
  dataStart: number;
  dataEnd: number;
  /** The data without compression. */
  content: Uint8Array;
}

/** Whether bytes start like an Avro container file. */
export function isAvroContainer(bytes: Uint8Array): boolean {
  return MAGIC.every((byte, i) => bytes[i] === byte);
}

/**
 * Reads a container file with its own schema, as an array of its records. After an error, it has the blocks before it.
 * @param onMissingCodec is called if it needs `loadCodecs`
 * @source Avro 1.12, "Object Container Files"
 */
export function readAvroContainer(bytes: Uint8Array, onMissingCodec: () => void): ReadItems {
  const root = createItem("array", undefined, "container", 0, 0);
  const blocks: Block[] = [];
  let header = undefined as Header | undefined;
  const framing = new ItemReader(bytes, MAGIC.length).run((reader) => {
    header = readHeader(reader, onMissingCodec);
    addMark(root, "header", reader.position);
    for (let room = maxInflatedSize(bytes.length); reader.position < reader.limit;) {
      if (blocks.length === MAX_BLOCKS) reader.fail(`expected at most ${counted(MAX_BLOCKS, "block")}, got more`);
      blocks.push(readBlock(reader, header, room));
      room -= blocks.at(-1)!.content.length;
    }
  });
  if (!header) return framing;
  const error = addRecords(root, header, blocks) ?? framing.error;
  root.isComplete = !error;
  return { root, error };
}

function readHeader(reader: ItemReader, onMissingCodec: () => void): Header {
  const metadata = new Map<string, { start: number; value: Uint8Array }>();
  for (let count = Number(reader.zigzag()); count !== 0; count = Number(reader.zigzag())) {
    // A negative count comes with a size.
    if (count < 0) reader.zigzag();
    for (let left = Math.abs(count); left > 0; left--) {
      const key = reader.text(readLength(reader));
      const entry = { start: reader.position, value: reader.raw(readLength(reader)) };
      if (key === "avro.schema" || key === "avro.codec") metadata.set(key, entry);
    }
  }
  /** Gives an error the place of the entry. */
  const interpret = <Result>(key: string, read: (text: string) => Result): Result | undefined => {
    const entry = metadata.get(key);
    try {
      return entry && read(decodeUtf8(entry.value).text);
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      return reader.fail(error.message, entry!.start);
    }
  };
  return {
    type: interpret("avro.schema", typeOf) ?? reader.fail(`expected "avro.schema" in the header, got none`),
    inflate: interpret("avro.codec", (name) => blockCodecOf(name, onMissingCodec)),
    sync: toHex(reader.raw(SYNC_SIZE)),
  };
}

/** The values of a topic mostly have the same schema. */
let last: { content: string; type: AvroType } | undefined;

function typeOf(content: string): AvroType {
  if (last?.content !== content) {
    const main = { name: "avro.schema", content };
    const admit = (): void => checkSchemaSize(main.name, content.length);
    last = { content, type: parseAvroSchema({ main, references: [], others: [], admit }) };
  }
  return last.type;
}

function readBlock(reader: ItemReader, { inflate, sync }: Header, room: number): Block {
  const start = reader.position;
  const count = Number(reader.zigzag());
  if (count < 0) reader.fail(`expected a count of 0 or more, got ${count}`, start);
  const dataStart = reader.skip(readLength(reader));
  const dataEnd = reader.position;
  const marker = toHex(reader.raw(SYNC_SIZE));
  if (marker !== sync) reader.fail(`expected the sync marker ${sync}, got ${marker}`, dataEnd);
  const data = reader.bytes.subarray(dataStart, dataEnd);
  const { bytes: content, error } = inflate?.(data, room) ?? { bytes: data };
  if (error) reader.fail(error.reason, dataStart);
  return { count, dataStart, dataEnd, content };
}

/** One reader takes the content of all blocks, so that they share its limits. */
function addRecords(root: Item, { type, inflate }: Header, blocks: readonly Block[]): PayloadError | undefined {
  /** Turns a position in the content into one in the container. Compressed records have no bytes of their own. */
  let placeOf = (at: number): number => at;
  const { error } = new ItemReader(joinBytes(blocks.map(({ content }) => content)), 0).run((reader) => {
    const records = reader.open("array", undefined, "", 0).items;
    for (const { count, dataStart, dataEnd, content } of blocks) {
      const contentStart = reader.position;
      const first = records.length;
      placeOf = (at) => dataStart + (inflate ? 0 : at - contentStart);
      reader.limit = contentStart + content.length;
      for (let left = count; left > 0; left--) readAvro(reader, type);
      const rest = reader.limit - reader.position;
      if (rest > 0) reader.fail(`expected the end of the block, got ${counted(rest, "more byte")}`);
      addMark(root, "block", dataStart, quote(counted(count, "record")));
      for (const record of records.slice(first)) root.items.push(move(record, placeOf));
      root.end = inflate ? dataStart : dataEnd;
      if (inflate) addMark(root, "compressed", dataEnd);
      addMark(root, "sync", dataEnd + SYNC_SIZE);
    }
  });
  return error && { ...error, byteOffset: placeOf(error.byteOffset) };
}

function move(item: Item, placeOf: (at: number) => number): Item {
  item.start = placeOf(item.start);
  item.end = placeOf(item.end);
  for (const inner of item.items) move(inner, placeOf);
  return item;
}

/** Adds a mark from the end of the array so far. */
function addMark(root: Item, name: string, end: number, json?: string): void {
  root.items.push({ ...createItem("mark", name, "", root.end, end), json });
  root.end = end;
}
