import { requests } from "../../../../src/core/messages/index.ts";
import type { scene } from "../scene.ts";
import { ACCEPT } from "../share-group.ts";
import type { Cluster } from "./cluster.ts";
import { DATABASE, type Design, type Flow, keyOf, RECORDS, resultsIn } from "./design.ts";
import { Exit, Host } from "./host.ts";
import { Writer } from "./writer.ts";

const BATCH = 4;
const MAX_ROUNDS = 60;

/** The records of a partition. */
export function recordsIn(design: Design, index: number): number[] {
  return RECORDS.filter((record) => keyOf(design, record) % design.partitions === index);
}

/** `orders3:7`. The text before the colon is the key. */
export function textOf(design: Design, { input = "made" }: Flow, record: number): string {
  return `${input}${keyOf(design, record)}:${record}`;
}

/** Plays a design. It keeps its own books, so the truth doesn't come from the tap. */
export class Service {
  readonly database: string[] = [];
  /** The topics that a request has named. */
  readonly named = new Set<string>();
  readonly host: Host;
  readonly writer: Writer;
  readonly #design: Design;
  readonly #scene: ReturnType<typeof scene>;
  readonly #cluster: Cluster;
  readonly #indexes: number[];
  /** The next offset in each partition. A flow without them must fetch again. */
  readonly #positions = new Map<Flow, number[]>();
  readonly #lookedUp = new Set<string>();
  /** The flow on which the bug has a lasting effect. */
  #broken: Flow | undefined;
  #sessionEpoch = 0;
  #restarts = 0;

  constructor(design: Design, own: ReturnType<typeof scene>, cluster: Cluster) {
    this.#design = design;
    this.#scene = own;
    this.#cluster = cluster;
    this.#indexes = [0, 1].slice(0, design.partitions);
    this.host = new Host(own);
    this.writer = new Writer(design.producer, this.host, own.clock);
  }

  run(): void {
    const { flows, kind, lookup, hasDeadLetters } = this.#design;
    let isUp = false;
    for (let round = 0; round < MAX_ROUNDS && !flows.every((flow) => this.#isDone(flow)); round++) {
      try {
        if (!isUp && flows.some(({ targets }) => targets[0] !== DATABASE)) this.writer.start();
        isUp = true;
        if (lookup === "early") for (const topic of flows.flatMap(({ targets }) => targets)) this.#lookUp(topic);
        if (hasDeadLetters) this.#lookUp("dlq");
        for (const flow of flows) {
          if (this.#isDone(flow) || this.#strikes(flow, "stops")) continue;
          if (kind === "share") this.#share(flow);
          else this.#consume(flow, round);
          if (this.#scene.program.hasSigterm) throw new Exit();
        }
      } catch (error) {
        if (!(error instanceof Exit)) throw error;
        this.#restart();
        isUp = false;
      }
    }
    this.#scene.pass(10_000);
  }

  #restart(): void {
    this.host.closeAll("client");
    this.#cluster.share.unlock();
    this.#restarts++;
    this.#positions.clear();
    this.#lookedUp.clear();
    this.#sessionEpoch = 0;
    this.#scene.program.hasSigterm = false;
    this.#scene.watch.addRestart();
    this.#scene.pass(1000);
  }

  #isDone(flow: Flow): boolean {
    if (this.#has(flow, "stops")) return true;
    if (this.#design.kind === "share") return this.#cluster.share.offsetsIn("available").length === 0;
    return (
      this.#positions.get(flow)?.every((offset, index) => offset === recordsIn(this.#design, index).length) ?? false
    );
  }

  /** The planted bug strikes once, soon after a fault. */
  #strikes(flow: Flow, bug: Design["bug"]): boolean {
    if (this.#design.bug !== bug || flow !== this.#design.buggy || this.host.faults === 0 || this.#broken) return false;
    this.#broken = flow;
    return true;
  }

  #has(flow: Flow, bug: Design["bug"]): boolean {
    return this.#design.bug === bug && this.#broken === flow;
  }

  #lookUp(topic: string): void {
    if (this.#lookedUp.has(topic) || topic === DATABASE) return;
    this.#lookedUp.add(topic);
    const asksForAll = this.#design.lookup === "all";
    if (!asksForAll) this.named.add(topic);
    this.host.ask("writer", requests.Metadata(12), { topics: asksForAll ? null : [{ name: topic }] });
  }

  /** Stores the results of some records. Returns false if a transaction must be aborted. */
  #store(flow: Flow, target: string, batch: number[]): boolean {
    const design = this.#design;
    const records = batch.filter((record) => resultsIn(target).includes(record));
    // A producer keeps its records until it exits. A consumer makes them from its input.
    const idOf = () =>
      design.hasIds && target !== DATABASE ? ` ${flow.input ? this.#scene.clock.ms : this.#restarts}` : "";
    const queue = records.map((record) => ({ record, value: textOf(design, flow, record) + idOf() }));
    if (this.#strikes(flow, "shuffles")) queue.reverse();
    for (let entry = queue.shift(); entry; entry = queue.shift()) {
      const { record, value } = entry;
      if (this.#scene.program.hasSigterm && (design.atSigterm === "dies" || design.bug === "commits-at-sigterm"))
        throw new Sigterm();
      this.#scene.pass();
      this.#lookUp(target);
      if (target === DATABASE) this.database.push(value);
      if (target === DATABASE || this.#strikes(flow, "expires")) continue;
      this.named.add(target);
      let bug: "swallows" | "retries-later" | undefined;
      const findBug = () => (["swallows", "retries-later"] as const).find((name) => this.#strikes(flow, name));
      const retries = (): boolean => {
        bug = design.producer === "transactional" ? undefined : findBug();
        return !bug;
      };
      if (this.writer.send(target, keyOf(design, record) % design.partitions, value, retries)) continue;
      bug ??= findBug();
      // Only the order within a key counts.
      const next = queue[0] && keyOf(design, queue[0].record) === keyOf(design, record);
      if (bug === "retries-later") queue.splice(Number(Boolean(next)), 0, entry);
      else if (!bug && design.producer === "transactional") return false;
      else if (!bug) queue.unshift(entry);
    }
    return true;
  }

  /** Returns whether the results are stored, and the input is saved. */
  #work(flow: Flow, batch: number[], save: (isInTransaction: boolean) => boolean): boolean {
    const { bug, buggy, producer } = this.#design;
    const early = flow === buggy ? { "commits-first": 0, "commits-between": 1 }[bug as string] : undefined;
    const isTransactional = producer === "transactional" && flow.targets[0] !== DATABASE;
    const trySave = (isInTransaction: boolean): boolean =>
      this.#strikes(flow, "stops-committing") || this.#has(flow, "stops-committing") || save(isInTransaction);
    let isSaved: boolean | undefined;
    let isStored = true;
    try {
      for (const [index, target] of flow.targets.entries()) {
        if (index === early) isSaved = trySave(false);
        if (isStored && !this.#strikes(flow, "skips")) isStored = this.#store(flow, target, batch);
      }
    } catch (error) {
      if (error instanceof Sigterm && bug === "commits-at-sigterm") save(false);
      throw error;
    }
    isSaved = isStored && (isSaved ?? trySave(isTransactional));
    if (isTransactional) this.writer.end(isSaved);
    return isSaved || this.#strikes(flow, "goes-on-after-abort");
  }

  #consume(flow: Flow, round: number): void {
    const { input, group: groupId } = flow;
    const client = `reader-${groupId}`;
    if (groupId && this.host.ask(client, requests.Heartbeat(4), { groupId, memberId: "m" })?.errorCode !== 0)
      return void this.#positions.delete(flow);
    const positions = this.#positions.get(flow) ?? this.#fetch(flow, client);
    if (!positions) return;
    const open = this.#indexes.filter((index) => positions[index]! < recordsIn(this.#design, index).length);
    this.#positions.set(flow, positions);
    if (open.length === 0) return;
    const partitionIndex = open[round % open.length]!;
    const batch = recordsIn(this.#design, partitionIndex).slice(positions[partitionIndex]).slice(0, BATCH);
    const end = positions[partitionIndex]! + batch.length;
    const isSaved = this.#work(flow, batch, (isInTransaction) => {
      if (!groupId) return true;
      // It doesn't look at the response.
      const isStale = this.#strikes(flow, "stale-commits") || this.#has(flow, "stale-commits");
      const isBehind =
        this.#design.commitsLate && !isInTransaction && end < recordsIn(this.#design, partitionIndex).length;
      const topics = [
        { name: input, partitions: [{ partitionIndex, committedOffset: BigInt(isBehind ? end - 1 : end) }] },
      ];
      const request = { groupId, memberId: isStale ? "stale" : "m", topics };
      if (isInTransaction) return this.writer.addOffsets(request) || isStale;
      return (
        this.host.ask(client, requests.OffsetCommit(8), request)?.topics[0].partitions[0].errorCode === 0 || isStale
      );
    });
    if (isSaved) positions[partitionIndex] = end;
    // A producer has no input to go back to. It tries the same batch again.
    else if (input) this.#positions.delete(flow);
  }

  /** One response has all records, so the consumer fetches ahead of its work. Returns where it starts. */
  #fetch({ input: topic, group: groupId }: Flow, client: string): number[] | undefined {
    const starts = this.#indexes.map((index) => this.#cluster.commits.get(`${groupId} ${topic} ${index}`) ?? 0);
    if (!topic) return starts;
    this.named.add(topic);
    this.host.ask(client, requests.Metadata(12), { topics: [{ name: topic }] });
    const asked = { groupId, topics: [{ name: topic, partitionIndexes: this.#indexes }] };
    if (groupId && !this.host.ask(client, requests.OffsetFetch(7), asked)) return undefined;
    const partitions = starts.map((offset, partition) => ({ partition, fetchOffset: BigInt(offset) }));
    const response = this.host.ask(client, requests.Fetch(12), { isolationLevel: 1, topics: [{ topic, partitions }] });
    const results: { errorCode: number }[] | undefined = response?.responses[0]?.partitions;
    return results?.every(({ errorCode }) => errorCode === 0) ? starts : undefined;
  }

  #share(flow: Flow): void {
    const member = { groupId: "queue", memberId: "m" };
    const inSession = (codec: Parameters<Host["ask"]>[1], acknowledgementBatches: object[], fields = {}) => {
      const topics = [{ topicId: this.#cluster.topicId, partitions: [{ acknowledgementBatches }] }];
      const request = { ...member, shareSessionEpoch: this.#sessionEpoch++, topics, ...fields };
      const response = this.host.ask("member", codec, request);
      const partition = response?.errorCode === 0 ? response.responses[0]?.partitions[0] : undefined;
      if (partition?.errorCode === 0) return partition;
      this.host.connectionOf("member").close("client");
      this.#cluster.share.unlock();
      this.#sessionEpoch = 0;
    };
    this.named.add("orders");
    if (this.#sessionEpoch === 0) this.host.ask("member", requests.Metadata(12), { topics: [{ name: "orders" }] });
    this.host.ask("member", requests.ShareGroupHeartbeat(1), { ...member, subscribedTopicNames: ["orders"] });
    const acquired = inSession(requests.ShareFetch(2), [], { maxRecords: BATCH })?.acquiredRecords ?? [];
    const batch: number[] = acquired.map(({ firstOffset }: { firstOffset: bigint }) => Number(firstOffset));
    const marks = batch.map((n) => ({ firstOffset: BigInt(n), lastOffset: BigInt(n), acknowledgeTypes: [ACCEPT] }));
    if (batch.length > 0) this.#work(flow, batch, () => inSession(requests.ShareAcknowledge(2), marks) !== undefined);
  }
}

/** The service exits in the middle of a batch. */
class Sigterm extends Exit {}
