import {
  decodePayload,
  type Payload,
  PayloadSchemas,
  type RecordContent,
  type SchemaSource,
} from "../../../src/core/payload/index.ts";
import { encodeBatch, readBatches } from "../../../src/core/records/index.ts";
import type { Node } from "../../../src/core/trace/index.ts";
import { encodeUtf8, fromHex } from "../../../src/core/wire/index.ts";

/** Returns the bytes of hex that may have spaces. */
export function hex(text: string): Uint8Array {
  return fromHex(text.replace(/\s/g, ""))!;
}

/** Returns a record with a value and nothing else. */
export function recordOf(value: Uint8Array | string): RecordContent {
  return { key: null, value: typeof value === "string" ? encodeUtf8(value) : value, headers: [] };
}

/** Returns schemas that have one schema for values without an ID. */
export function withValueSchema(name: string, text: string, message?: string): PayloadSchemas {
  const schemas = new PayloadSchemas();
  schemas.setValueSchema(name, encodeUtf8(text), message);
  return schemas;
}

/** Returns schemas that have one schema with the ID 1, and the lines that they report. */
export function withSchema1(source: SchemaSource): { schemas: PayloadSchemas; problems: string[] } {
  const problems: string[] = [];
  const schemas = new PayloadSchemas({
    find: ({ id }) => (id === 1 ? source : undefined),
    onProblem: (line) => problems.push(line),
  });
  return { schemas, problems };
}

/** Decodes a value that is given as hex. */
export function decodeHex(bytes: string, schemas?: PayloadSchemas): Payload {
  return decodePayload(recordOf(hex(bytes)), "value", schemas)!;
}

/** Returns the JSON of a value, or else its error. */
export function resultOf({ json, error }: Payload): string | undefined {
  return json ?? error;
}

/** Returns a batch with these records. */
export function batchOf(records: readonly RecordContent[], compression: "none" | "gzip" = "none"): Uint8Array {
  return encodeBatch({
    compression,
    records: records.map((record) => ({ ...record, headers: [...record.headers], timestamp: 1n })),
  });
}

/** Returns the tree of a batch with one record, whose key and value are opened. */
export function treeOf(record: RecordContent, schemas: PayloadSchemas): Node {
  const { nodes } = readBatches(batchOf([record]));
  schemas.openRecords(nodes);
  return nodes[0]!;
}
