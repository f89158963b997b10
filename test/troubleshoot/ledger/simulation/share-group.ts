import { batchBytes, range } from "../batches.ts";
import type { Cluster } from "./cluster.ts";
import type { Fact, Identity } from "./facts.ts";
import { type Log, offsetsOf } from "./log.ts";

const GROUP = "queue";
const [ACCEPT, RELEASE] = [1, 2];

/** A share group. Its members take some records each, and accept or release them with their next request. */
export class ShareGroup {
  busyUntil = 0;
  readonly #cluster: Cluster;
  readonly #members = range(2).map((i) => ({ clientId: `worker-${i}`, host: 80, held: new Map<Log, number[]>() }));
  /** The offsets that are acquired or accepted. */
  readonly #taken = new Map<Log, Set<number>>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  act(): void {
    const { dice, network, logs } = this.#cluster;
    const member = dice.pick(this.#members);
    const log = dice.pick(logs);
    const taken = this.#taken.get(log) ?? new Set<number>();
    this.#taken.set(log, taken);
    const held = (member.held.get(log) ?? []).map((offset) => ({ offset, type: dice.chance(0.8) ? ACCEPT : RELEASE }));
    for (const { offset, type } of held) if (type === RELEASE) taken.delete(offset);
    const acquired = log.batches
      .flatMap((batch) => (batch.marker ? [] : range(batch.length).map((i) => batch.offset + i)))
      .filter((offset) => offset < log.watermark && !taken.has(offset))
      .slice(0, dice.between(1, 15));
    for (const offset of acquired) taken.add(offset);
    member.held.set(log, acquired);
    const batches = log.batches.filter(({ offset, length }) =>
      acquired.some((own) => own >= offset && own < offset + length),
    );
    const count = batches.flatMap(offsetsOf).filter((offset) => acquired.includes(offset)).length;
    const facts: Fact[] = [
      { kind: "accepted", log, group: GROUP, count: held.filter(({ type }) => type === ACCEPT).length },
      { kind: "fetched", log, reader: member satisfies Identity, group: GROUP, count, position: Number.NaN },
    ];
    const acknowledgementBatches = held.map(({ offset, type }) => ({ ...spanOf([offset]), acknowledgeTypes: [type] }));
    const entry = {
      partitionIndex: log.index,
      records: Buffer.concat(batches.map((batch) => batchBytes(batch.offset, batch))),
      acquiredRecords: runsOf(acquired).map((run) => ({ ...spanOf(run), deliveryCount: 1 })),
    };
    const topicId = log.topic.id;
    this.busyUntil = network.ask(member, log.leader, {
      api: "ShareFetch",
      version: 1,
      request: {
        groupId: GROUP,
        topics: [{ topicId, partitions: [{ partitionIndex: log.index, acknowledgementBatches }] }],
      },
      response: { responses: [{ topicId, partitions: [entry] }] },
      facts,
    }).end;
  }
}

function runsOf(offsets: readonly number[]): number[][] {
  const runs: number[][] = [];
  for (const offset of offsets)
    if (runs.at(-1)?.at(-1) === offset - 1) runs.at(-1)!.push(offset);
    else runs.push([offset]);
  return runs;
}

function spanOf(run: readonly number[]): { firstOffset: bigint; lastOffset: bigint } {
  return { firstOffset: BigInt(run[0]!), lastOffset: BigInt(run.at(-1)!) };
}
