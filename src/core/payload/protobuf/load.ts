import type { SchemaFiles } from "../schema-source.ts";
import type { ProtoSchema } from "./types.ts";

type Parser = (files: SchemaFiles, messageName: string | undefined) => ProtoSchema;

let parser: Parser | undefined;

/**
 * Loads the parser for Protobuf schemas. Call it before you decode with such a schema. JSON, Avro, and Protobuf without a
 * schema don't need it.
 * @throws whatever the platform throws if a module can't be fetched
 */
export async function loadPayloadReaders(): Promise<void> {
  parser ??= (await import("./parse-schema.ts")).parseProtobufSchema;
}

/** Returns the parser for Protobuf schemas. */
export function protobufParser(): Parser {
  if (!parser) throw new Error("call loadPayloadReaders() before you use a Protobuf schema");
  return parser;
}
