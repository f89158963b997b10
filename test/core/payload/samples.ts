import { readFileSync } from "node:fs";
import { PayloadSchemas, type RecordContent } from "../../../src/core/payload/index.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import { hex } from "./helpers.ts";

/** A value that Confluent's serializers wrote. */
export interface Sample {
  topic: string;
  /** Name of its schema's file. */
  schema: string;
  record: RecordContent;
  /** Texts that its JSON must contain. */
  must: string[];
}

const SCHEMAS = new URL("../../../examples/schemas/", import.meta.url);

/** The schemas of the samples, by file name. */
export const SCHEMA_FILES: ReadonlyMap<string, Uint8Array> = new Map(
  listFolder(SCHEMAS).map((name) => [name, new Uint8Array(readFileSync(new URL(name, SCHEMAS)))]),
);

/** The first value of each topic in `examples/orders.pcap.gz`. */
export const SAMPLES: readonly Sample[] = readFileSync(new URL("data/index.jsonl", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => {
    const { topic, schema, value, must } = JSON.parse(line);
    const indexes = schema.endsWith(".proto") ? "0202" : "";
    const guid = schema.replace(/-|\.\w+$/g, "");
    const headers = topic.endsWith("-header") ? [{ key: "__value_schema_id", value: hex(`01${guid}${indexes}`) }] : [];
    return { topic, schema, must, record: { key: null, value: hex(value), headers } };
  });

/** Returns the schemas of all samples. */
export function sampleSchemas(): PayloadSchemas {
  const schemas = new PayloadSchemas();
  for (const [name, content] of SCHEMA_FILES) schemas.addFile(name, content);
  return schemas;
}
