// Writes the recording of a probe by hand: group `billing` reads topic `orders` on one broker.

import { openSource } from "../../../../src/traffic/analysis/index.ts";
import { diagnoseFiles } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { Dice } from "../../ledger/simulation/dice.ts";
import { Network, pcapOf, type Question } from "../../ledger/simulation/network.ts";

/** The state at a time in seconds. Each list has an entry for each partition. */
export interface State {
  ends: number[];
  commits: number[];
  stable?: number[];
  starts?: number[];
  /** The partitions of each member, by its ID. Its client ID is the part before a slash. */
  members?: Record<string, number[]>;
  /** The topic of each classic member that doesn't subscribe to `orders`. */
  subscriptions?: Record<string, string>;
  groupState?: string;
}

export interface Watch {
  seconds?: number;
  isNamed?: boolean;
  isClassic?: boolean;
  /** More exchanges, after the samples. */
  after?: Question[];
}

const CLIENT = { clientId: "kwire-diagnose-broker-1", host: 20 };
const INTERVAL = 1.5;

export async function watch(
  stateAt: (time: number) => State,
  { seconds = 15, isNamed = true, isClassic = false, after = [] }: Watch = {},
) {
  const network = new Network(new Dice(1));
  const ask = (api: Question["api"], version: number, request: object, response: object): void => {
    network.now = network.ask(CLIENT, 1, { api, version, request, response }).end + 1;
  };
  const partitions = stateAt(0).ends.map((_, partitionIndex) => ({
    partitionIndex,
    leaderId: 1,
    replicaNodes: [1],
    isrNodes: [1],
  }));
  const brokers = [{ nodeId: 1, host: "kafka-1", port: 9092 }];
  const topics = [{ name: "orders", partitions, topicAuthorizedOperations: 0x1ff8 }];
  ask("Metadata", 9, { topics: isNamed ? [{ name: "orders" }] : null }, { brokers, clusterId: "prod", topics });
  if (isNamed) ask("DescribeGroups", 6, { groups: ["billing"] }, { groups: [{ groupId: "billing", errorCode: 69 }] });
  ask("ListGroups", 5, {}, { groups: [{ groupId: "billing", groupType: isClassic ? "Classic" : "Consumer" }] });
  for (let time = 0; time <= seconds; time += INTERVAL) {
    const {
      ends,
      commits,
      stable = ends,
      starts = ends.map(() => 0),
      members = { a: [...ends.keys()] },
      subscriptions = {},
      groupState,
    } = stateAt(time);
    network.now = 1000 * (time + 1);
    const group = {
      groupId: "billing",
      groupState: groupState ?? (Object.keys(members).length > 0 ? "Stable" : "Empty"),
      authorizedOperations: 0x1ff8,
      members: Object.entries(members).map(([memberId, own]) => {
        const assignment = {
          topicPartitions: [{ topicName: "orders", topicId: "AQEBAQEBAQEBAQEBAQEBAQ", partitions: own }],
        };
        const clientId = memberId.split("/")[0];
        return {
          memberId,
          clientId,
          clientHost: "/10.0.3.7",
          subscribedTopicNames: ["orders"],
          assignment,
          targetAssignment: assignment,
        };
      }),
    };
    const classicMembers = group.members.map(({ memberId, clientId, clientHost }) => ({
      memberId,
      clientId,
      clientHost,
      memberMetadata: writeMemberBytes(subscriptions[memberId] ?? "orders", []),
      memberAssignment: writeMemberBytes("orders", [members[memberId]!.length, ...members[memberId]!]),
    }));
    const classic = { ...group, protocolType: "consumer", members: classicMembers };
    if (isClassic) ask("DescribeGroups", 6, { groups: ["billing"] }, { groups: [classic] });
    else ask("ConsumerGroupDescribe", 1, { groupIds: ["billing"] }, { groups: [group] });
    const committed = commits.map((offset, partitionIndex) => ({
      partitionIndex,
      committedOffset: BigInt(Math.floor(offset)),
    }));
    const offsets = [{ groupId: "billing", topics: [{ name: "orders", partitions: committed }] }];
    ask("OffsetFetch", 9, { groups: [{ groupId: "billing", topics: null }] }, { groups: offsets });
    for (const [values, timestamp, isolationLevel] of [
      [ends, -1n, 0],
      [stable, -1n, 1],
      [starts, -2n, 0],
    ] as const) {
      const { request, response } = listOffsets(values, timestamp, isolationLevel);
      ask("ListOffsets", 7, request, response!);
    }
  }
  for (const question of after) network.now = network.ask(CLIENT, 1, question).end + 1;
  return diagnoseFiles([await openSource(pcapOf(network.packets()))], {});
}

/** Writes a subscription or an assignment in v0: one topic, some int32 values, and empty user data. */
function writeMemberBytes(topic: string, values: number[]): Uint8Array {
  const head = [0, 0, 0, 0, 0, 1, 0, topic.length, ...Buffer.from(topic)];
  return Uint8Array.from([...head, ...[...values, 0].flatMap((value) => [0, 0, 0, value])]);
}

export function listOffsets(values: readonly number[], timestamp: bigint, isolationLevel: number): Question {
  const topics = (entryOf: (value: number) => object) => [
    { name: "orders", partitions: values.map((value, partitionIndex) => ({ partitionIndex, ...entryOf(value) })) },
  ];
  return {
    api: "ListOffsets",
    version: 7,
    request: { isolationLevel, topics: topics(() => ({ timestamp })) },
    response: { topics: topics((value) => ({ offset: BigInt(Math.floor(value)) })) },
  };
}

/** Returns `ID`, or `note ID`, for each finding. */
export async function idsOf(...args: Parameters<typeof watch>): Promise<string[]> {
  return (await watch(...args)).findings.map(({ id, severity }) => (severity === "note" ? `note ${id}` : id));
}
