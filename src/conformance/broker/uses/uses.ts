import type { ApiName } from "../../../core/messages/index.ts";
import type { ClientRole, ImitatedClient } from "../imitation/imitated-client.ts";
import { commitTransaction, produce, writeIdempotently } from "../imitation/produce.ts";
import type { WireProfile } from "../imitation/profile.ts";
import { CLIENT_PROFILES } from "../imitation/profiles.ts";
import type { UseTopic } from "../imitation/stage.ts";
import { readInGroup } from "./consume.ts";
import { createAndDescribe } from "./topics.ts";

/** Something that applications do with a client. One script plays it for every client. */
export interface BrokerUse {
  /** The end of its IDs. */
  name: string;
  /** Its row in the table. */
  title: string;
  /** Follows "kwire imitates Java 4.4.0, which". */
  text: string;
  /** The guide that explains its requests. */
  page: string;
  role: ClientRole;
  clientCount: number;
  /** How many partitions kwire gives its topic. With 0, the script creates the topic. */
  partitionCount: number;
  /** The APIs that every client needs for it. */
  apis: readonly ApiName[];
  play(clients: readonly [ImitatedClient, ...ImitatedClient[]], topic: UseTopic): Promise<void>;
}

/** One cell of the table. */
export interface UseCheck {
  id: string;
  profile: WireProfile;
  use: BrokerUse;
}

const WRITING = { role: "producer", clientCount: 1, partitionCount: 1 } as const;
// biome-ignore format: a table
const READING = {
  role: "consumer", page: "guides/consumer-groups/", play: readInGroup,
  apis: ["Metadata", "FindCoordinator", "JoinGroup", "SyncGroup", "Heartbeat", "OffsetFetch", "ListOffsets", "Fetch", "OffsetCommit"],
} as const;

// biome-ignore format: a table
const USES: readonly BrokerUse[] = [
  { name: "write", title: "write", text: "writes records without idempotence", ...WRITING,
    page: "guides/first-conversation/", apis: ["Metadata", "Produce"], play: ([client]) => produce(client) },
  { name: "read-in-group", title: "read in a group", text: "joins a group, reads records and commits its offset",
    ...READING, clientCount: 1, partitionCount: 1 },
  { name: "two-members", title: "two members", text: "shares two partitions with a second member",
    ...READING, clientCount: 2, partitionCount: 2 },
  { name: "idempotent-write", title: "idempotent write", text: "writes records with a producer ID", ...WRITING,
    page: "guides/transactions/", apis: ["Metadata", "Produce", "InitProducerId"],
    play: ([client]) => writeIdempotently(client) },
  { name: "transaction", title: "transaction", text: "writes records in a transaction and commits it", ...WRITING,
    page: "guides/transactions/", apis: ["Metadata", "Produce", "InitProducerId", "FindCoordinator", "EndTxn"],
    play: ([client]) => commitTransaction(client) },
  { name: "topics", title: "create and describe", text: "creates a topic, lists it and describes it",
    role: "admin", clientCount: 1, partitionCount: 0, page: "guides/build-a-broker/", apis: ["Metadata", "CreateTopics"],
    play: ([client], { onCreated }) => createAndDescribe(client, onCreated) },
];

/** Every use of every client. */
export const USE_CHECKS: readonly UseCheck[] = CLIENT_PROFILES.flatMap((profile) =>
  USES.map((use) => ({ id: `uses/${profile.id}/${use.name}`, profile, use })),
);
