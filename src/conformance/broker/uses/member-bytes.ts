import { defaultCatalog } from "../../../core/catalog/index.ts";
import { decode } from "../../../core/codec/index.ts";
import { encodeUtf8, fromHex, Writer } from "../../../core/wire/index.ts";
import type { MemberBytes } from "../imitation/profile.ts";
import type { Body } from "../model/check.ts";

const VERSION_SIZE = 2;
/** One topic with 1,000 partitions takes about 4 KiB. */
const MAX_SIZE = 64 << 10;

/** Writes a subscription to one topic, or an assignment of its partitions. */
export function writeMemberBytes(
  { version, end }: MemberBytes,
  topic: string,
  partitions?: readonly number[],
): Uint8Array {
  const writer = new Writer();
  writer.int16(version);
  writer.int32(1);
  writer.int16(topic.length);
  writer.raw(encodeUtf8(topic));
  for (const number of partitions ? [partitions.length, ...partitions] : []) writer.int32(number);
  writer.raw(fromHex(end.replaceAll(" ", ""))!);
  return writer.finish();
}

/** Returns the topics of a subscription, or none if it doesn't decode. */
export function readSubscribedTopics(bytes: Uint8Array): string[] {
  return readMemberBytes("ConsumerProtocolSubscription", bytes)?.topics ?? [];
}

/** Returns a topic's partitions in an assignment, or undefined if it doesn't decode. */
export function readAssignedPartitions(bytes: Uint8Array, name: string): number[] | undefined {
  const topics: Body[] | undefined = readMemberBytes("ConsumerProtocolAssignment", bytes)?.assignedPartitions;
  return topics?.flatMap(({ topic, partitions }) => (topic === name ? partitions : []));
}

/** Later versions only add fields, so this reads v0. */
function readMemberBytes(message: string, bytes: Uint8Array): Body | undefined {
  const { value, error } = decode(defaultCatalog().layout(message, 0), bytes.subarray(VERSION_SIZE, MAX_SIZE));
  return error ? undefined : value;
}
