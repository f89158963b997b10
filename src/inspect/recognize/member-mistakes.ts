import type { Catalog } from "../../core/catalog/index.ts";
import { listUnreadableMembers, readConsumerMember, type UnreadableMember } from "../../core/protocol/index.ts";
import { joinBytes, toHex } from "../../core/wire/index.ts";
import type { DecodedBytes, Reading, Verdict } from "../explanation/index.ts";
import { applyChanges, type ByteChange, listMistakes, measureGrowth } from "./encoder/change.ts";
import type { FieldsAnswer } from "./encoder/explain-fields.ts";
import { encodeLength } from "./encoder/length-ways.ts";

/** Runs the search for an encoder's mistakes on the content of a field. */
type Search = (reading: Reading, content: Uint8Array, intended: Uint8Array | undefined) => FieldsAnswer | undefined;
type Correction = Pick<FieldsAnswer, "lead" | "changes" | "ties">;

interface MemberCorrection extends Correction {
  /** Whether the bytes are so close to a consumer's that they can't be another protocol's. */
  showsConsumer: boolean;
}

/** @source Kafka 4.4.0, `ConsumerProtocol`, `ClassicGroup.computeSubscribedTopics`, `DescribeConsumerGroupsHandler` */
const EFFECTS = {
  Subscription:
    "A classic group's coordinator accepts such a subscription, but a Java consumer that leads the group can't read it.",
  Assignment:
    "A classic group's coordinator accepts such an assignment, but Java's consumers can't read it, and its tools can't describe the group.",
};
const ASSUMPTION = "The message doesn't name its protocol type, so kwire assumed `consumer`.";
/** The mistake of a subscription or an assignment that starts with its first field. */
export const MISSING_VERSION = "The version is missing. Write it first, as an int16.";
const VERSION_0 = new Uint8Array(2);
const NULL_BYTES = Uint8Array.of(255, 255, 255, 255);

/**
 * Corrects the subscriptions and assignments of a message that decodes, with the lengths of their fields. The `lead`
 * names the first one that has no fix. Returns undefined if Java reads them all.
 */
export function correctMembers(catalog: Catalog, { root }: DecodedBytes, search: Search): Correction | undefined {
  const members = listUnreadableMembers(catalog, root);
  // The members of a group mostly have the same subscription.
  const byContent = new Map<string, MemberCorrection | undefined>();
  const corrections = members.map((member) => {
    const key = member.role + toHex(member.content);
    if (!byContent.has(key)) byContent.set(key, correctContent(catalog, member, search));
    return byContent.get(key);
  });
  const showsConsumers = corrections.some((correction) => correction?.showsConsumer);
  const [lead, ties, effects] = [new Set<string>(), new Set<string>(), new Set<string>()];
  let firstUnexplained: string | undefined;
  const changes = members.flatMap(({ role, node, type, path, content, isOfConsumers, reason }, i): ByteChange[] => {
    const found = corrections[i];
    if (!isOfConsumers && !showsConsumers) return [];
    effects.add(EFFECTS[role]);
    if (!isOfConsumers) effects.add(ASSUMPTION);
    if (!found) {
      firstUnexplained ??= `The ${role.toLowerCase()} in ${path} doesn't decode: ${reason}.`;
      return [];
    }
    const locate = (text: string): string => `In the ${role.toLowerCase()}: ${text}`;
    for (const line of found.lead) lead.add(locate(line));
    for (const line of found.ties) ties.add(line);
    const start = node.end - content.length;
    const insert = encodeLength(type, content.length + measureGrowth(found.changes));
    return [
      ...(measureGrowth(found.changes) === 0 ? [] : [{ at: node.start, remove: start - node.start, insert }]),
      ...found.changes.map((change) => ({
        ...change,
        at: start + change.at,
        mistake: change.mistake && locate(change.mistake),
      })),
    ];
  });
  if (effects.size === 0) return undefined;
  if (firstUnexplained) return { lead: [firstUnexplained, ...effects], changes: [], ties: [] };
  return { lead: [...lead], changes, ties: [...ties, ...effects] };
}

/** Says so if a message without faults has bytes that are either a broken consumer's, or another protocol's. */
export function describeUncheckedMember(catalog: Catalog, { decoded, faults }: Verdict): string | undefined {
  const [member] = decoded && faults.length === 0 ? listUnreadableMembers(catalog, decoded.root) : [];
  return (
    member &&
    `A consumer can't read ${member.path} (${member.reason}). That is a mistake, unless the group uses another protocol type.`
  );
}

function correctContent(
  catalog: Catalog,
  { role, content, version }: UnreadableMember,
  search: Search,
): MemberCorrection | undefined {
  const read = (bytes: Uint8Array) => readConsumerMember(catalog, role, bytes)?.value;
  const hasTopic = (bytes: Uint8Array): boolean => {
    const { topics, assignedPartitions } = read(bytes) ?? {};
    return ((topics ?? assignedPartitions ?? []) as unknown[]).length > 0;
  };
  if (hasTopic(joinBytes([VERSION_0, content]))) {
    const change = { at: 0, remove: 0, insert: VERSION_0, mistake: MISSING_VERSION };
    return { lead: [], changes: [change], ties: [], showsConsumer: true };
  }
  if (version === undefined) return undefined;
  // If the bytes end right before UserData, any other fix would change the topics or partitions.
  const completed = joinBytes([content, NULL_BYTES]);
  const reading: Reading = { kind: "message", name: `ConsumerProtocol${role}`, version, stored: true };
  const found = search(reading, content, read(completed) && completed);
  const corrected = found && found.changes.length > 0 && applyChanges(content, found.changes);
  if (!corrected || !read(corrected)) return undefined;
  const isSimple = listMistakes(found.changes).length === 1 || read(content) !== undefined;
  // The lead of a tie has an offset that counts from the member's first byte.
  return { ...found, lead: found.isTie ? [] : found.lead, showsConsumer: isSimple && hasTopic(corrected) };
}
