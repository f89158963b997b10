import type { Catalog } from "../../core/catalog/index.ts";
import { counted } from "../../core/text/index.ts";
import { toHex } from "../../core/wire/index.ts";
import type { DecodedBytes, Reading } from "../explanation/index.ts";

/**
 * The requests in which librdkafka leaves room for the count of Topics, and doesn't shorten it for null.
 * @source librdkafka 2.16.0, `rd_kafka_MetadataRequest0`; librdkafka 2.2.0, `rd_kafka_OffsetFetchRequest`
 */
const MEANINGS: Readonly<Record<string, string>> = {
  MetadataRequest: "lists all topics",
  OffsetFetchRequest: "returns the offsets of all topics",
};
/** Four zeros in place of the compact count, the flags, and the tag buffer. */
const END = /^00000000(?:0[01]){0,3}00$/;
const MAX_END_BYTES = 8;

/**
 * Describes librdkafka's request for all topics. It looks like an empty array with an int32 count, but to correct that
 * would ask for no topics. Undefined for other bytes.
 */
export function describeAllTopics(
  catalog: Catalog,
  reading: Reading,
  { bytes, root, error }: DecodedBytes,
): string[] | undefined {
  if (reading.kind === "records" || error?.code !== "leftover") return undefined;
  const name = reading.kind === "frame" ? catalog.api(reading.api)[reading.direction].name : reading.name;
  const body = root.children.find(({ of }) => of.kind === "body") ?? root;
  const topics = body.children.find(({ of }) => of.kind === "field" && of.name === "Topics");
  const meaning = MEANINGS[name];
  if (!meaning || topics?.value !== null || bytes.length - topics.start > MAX_END_BYTES) return undefined;
  if (!END.test(toHex(bytes.subarray(topics.start)))) return undefined;
  const ignored = counted(bytes.length - error.byteOffset!, "byte");
  return [
    `Kafka reads Topics as null, ${meaning}, and ignores ${ignored} at the end. librdkafka sends this request.`,
    "The count takes 4 bytes instead of 1, so Kafka reads zeros for the fields after it. In your own encoder, write a single 00 for all topics, or 01 to ask for no topics.",
  ];
}
