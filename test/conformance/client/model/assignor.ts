import { message } from "../../../../src/core/messages/index.ts";
import { Reader } from "../../../../src/core/wire/index.ts";
import { groupByTopic } from "./library.ts";

interface Member {
  memberId: string;
  topics: readonly string[];
  generation: number;
  /** The partitions that it had. */
  claimed: string[];
  assigned: string[];
}

/** Names the partitions of a subscription or an assignment. */
export function namePartitions(topics: readonly { topic: string; partitions: readonly number[] }[] = []): string[] {
  return topics.flatMap(({ topic, partitions }) => partitions.map((index) => `${topic}-${index}`));
}

/** The reverse of {@link namePartitions}. */
export function listTopics(names: readonly string[]): { topic: string; partitions: number[] }[] {
  return groupByTopic(names).map(({ name, indexes }) => ({ topic: name, partitions: indexes }));
}

/** Shares partitions evenly. A member keeps what it had, and the newer of two claims wins. */
export function assignPartitions(
  assignor: string,
  joined: readonly { memberId?: string | undefined; metadata?: Uint8Array | undefined }[],
  known: readonly string[],
): Map<string, string[]> {
  const members = joined.map(({ memberId, metadata }) => readMember(assignor, memberId!, metadata!));
  const listSubscribers = (name: string) => members.filter(({ topics }) => topics.includes(name.split("-")[0]!));
  const partitions = known.filter((name) => listSubscribers(name).length > 0);
  const byAge = members.toSorted((a, b) => b.generation - a.generation);
  const findOwner = (name: string) => byAge.find(({ claimed }) => claimed.includes(name));
  const moving = partitions.filter((name) => {
    const owner = findOwner(name);
    return !(owner && owner.assigned.length < partitions.length / members.length && owner.assigned.push(name));
  });
  for (const name of moving) {
    // A cooperative member must release a partition before another one gets it.
    if (assignor === "cooperative-sticky" && findOwner(name)) continue;
    listSubscribers(name)
      .sort((a, b) => a.assigned.length - b.assigned.length)[0]!
      .assigned.push(name);
  }
  return new Map(members.map(({ memberId, assigned }) => [memberId, assigned.sort()]));
}

function readMember(assignor: string, memberId: string, bytes: Uint8Array): Member {
  const { value } = message("ConsumerProtocolSubscription", 3).decodeAt(bytes, 0, bytes.length);
  const { topics, userData, ownedPartitions, generationId = -1 } = value;
  const member = { memberId, topics, generation: generationId, claimed: namePartitions(ownedPartitions), assigned: [] };
  if (!userData || assignor === "range") return member;
  const reader = new Reader(userData);
  for (let topicCount = assignor === "sticky" ? reader.int32() : 0; topicCount > 0; topicCount--) {
    const topic = String.fromCharCode(...Array.from({ length: reader.int16() }, () => reader.int8()));
    member.claimed.push(...Array.from({ length: reader.int32() }, () => `${topic}-${reader.int32()}`));
  }
  return { ...member, generation: reader.int32() };
}
