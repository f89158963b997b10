import { KwireError } from "../../../core/error/index.ts";
import { readPartition } from "../../../core/records/index.ts";
import type { Body } from "../model/check.ts";
import type { CallResult, ImitatedClient } from "./imitated-client.ts";

const EARLIEST = -2n;
const READ_COMMITTED = 1;

/** Reads one partition from its leader. */
export class ImitatedFetcher {
  position = 0n;
  leaderEpoch = -1;
  readonly #client: ImitatedClient;
  readonly #index: number;
  readonly #written = new Set<string>();
  #session: { sessionId: number; sessionEpoch: number } | undefined;

  constructor(client: ImitatedClient, index: number) {
    this.#client = client;
    this.#index = index;
  }

  async seekToStart(): Promise<void> {
    const client = this.#client;
    this.position = await client.persist(async () => {
      const { leader, leaderEpoch } = (await client.findPartitions(this.#index + 1))[this.#index]!;
      const partitions = [{ partitionIndex: this.#index, currentLeaderEpoch: leaderEpoch, timestamp: EARLIEST }];
      const request = {
        replicaId: -1,
        isolationLevel: READ_COMMITTED,
        timeoutMs: 30_000,
        topics: [{ name: client.name, partitions }],
      };
      const result = await client.call(leader, "ListOffsets", request);
      const { offset, oldStyleOffsets = [offset] } = findPartition(client, result, result.body.topics, this.#index);
      if (!(oldStyleOffsets[0] >= 0n)) throw result.lacks("offset", "an offset");
      return oldStyleOffsets[0];
    });
  }

  /** Fetches until it has these values. */
  async read(expected: readonly string[]): Promise<void> {
    const missing = new Set(expected);
    for (const value of expected) this.#written.add(value);
    let withOtherValues: CallResult | undefined;
    await this.#client.persist(async () => {
      const result = await this.#fetch();
      for (const value of this.#readValues(result)) {
        const [next] = missing;
        if (value === next) missing.delete(value);
        // A producer without idempotence can write a record twice.
        else if (this.#written.has(value) && !missing.has(value)) this.#client.goOn();
        else {
          if (!this.#written.has(value)) withOtherValues ??= result;
          missing.delete(value);
          this.#client.goOn(result.oddlyLacks("records", "the values that kwire wrote, in their order"));
        }
      }
      if (missing.size === 0) return;
      if (withOtherValues)
        throw withOtherValues.lacks("value", "the values that kwire wrote: its records have other values", "later");
      throw result.lacks("records", "the records that kwire wrote", "later");
    });
  }

  async #fetch(): Promise<CallResult> {
    const client = this.#client;
    const { leader, leaderEpoch } = (await client.findPartitions(this.#index + 1))[this.#index]!;
    this.leaderEpoch = leaderEpoch;
    const session = this.#session ?? { sessionId: 0, sessionEpoch: client.has("usesFetchSessions") ? 0 : -1 };
    // After a failure, a client starts a new session.
    this.#session = undefined;
    const partition = {
      partition: this.#index,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset: this.position,
      partitionMaxBytes: 1 << 20,
    };
    const topics = [{ topic: client.name, topicId: client.topicId, partitions: [partition] }];
    const request = { minBytes: 1, isolationLevel: READ_COMMITTED, ...session, topics };
    const result = await client.call(leader, "Fetch", request, { purpose: "fetch" });
    const { sessionId } = result.body;
    if (sessionId && client.has("usesFetchSessions"))
      this.#session = { sessionId, sessionEpoch: session.sessionEpoch + 1 };
    return result;
  }

  #checkReadReplica({ lacks, oddlyLacks }: CallResult, { preferredReadReplica, records }: Body): void {
    const { stopsAt } = this.#client.profile;
    const isListed = this.#client.findListed(preferredReadReplica) !== undefined;
    const what = `the \`preferredReadReplica\` -1: it sends the client to node ${preferredReadReplica}`;
    // This is a proper redirection, which the imitation doesn't follow.
    if (isListed && !records?.length) throw oddlyLacks("preferredReadReplica", what, "later");
    if (stopsAt.includes("readReplica") || (!isListed && stopsAt.includes("unknownReadReplica")))
      throw lacks("preferredReadReplica", what, "later");
  }

  #readValues(result: CallResult): string[] {
    const { body, oddlyLacks } = result;
    const partitions: Body[] = body.responses.find(this.#client.isOwnTopic)?.partitions ?? [];
    const partition = partitions.find(({ partitionIndex }) => partitionIndex === this.#index);
    if (!partition) return [];
    if (partition.preferredReadReplica >= 0) this.#checkReadReplica(result, partition);
    try {
      const consumed = readPartition(partition as Parameters<typeof readPartition>[0], this.position);
      const values = Array.from(consumed.records, ({ value }) => Buffer.from(value ?? []).toString());
      this.position = consumed.nextOffset;
      return values;
    } catch (error) {
      throw error instanceof KwireError ? oddlyLacks("records", `records that decode: ${error.reason}`) : error;
    }
  }
}

/** Returns a partition's entry in a response. */
export function findPartition(
  client: ImitatedClient,
  { lacks }: Pick<CallResult, "lacks">,
  topics: Body[] | undefined,
  index: number,
): Body {
  const partition = topics
    ?.find(client.isOwnTopic)
    ?.partitions.find(({ partitionIndex }: Body) => partitionIndex === index);
  if (!partition) throw lacks("partitions", "the partition");
  return partition;
}
