import { groupsByKey, groupsOf, highest } from "../../core/collections/index.ts";
import { amount, capital, named, times } from "../../core/text/index.ts";
import { theClient } from "../diagnosis/index.ts";
import { type Ledger, type Partition, type PartitionReading, positionOf } from "../ledger/index.ts";
import type { CommitLog } from "./commit-log.ts";
import type { LogPlace, Read } from "./sightings.ts";
import type { StoryStep } from "./story.ts";
import { stepAt } from "./write-steps.ts";

/** A record at one offset. */
export interface Copy {
  partition: Partition;
  offset: number;
  places: LogPlace[];
  /** When it was sent. Undefined if it was written unseen. */
  sentAt: number | undefined;
  /** The address of the broker that it was sent to. */
  broker: string | undefined;
  /** Whether it is lost or aborted, so that nobody has to read it. */
  isVoid: boolean;
}

/** A story names at most this many readers that didn't get the record. */
const MAX_ABSENT = 10;

const DEEDS: Readonly<Record<Read["kind"], Pick<StoryStep, "kind" | "tone"> & { verb: string }>> = {
  fetched: { kind: "fetched", tone: "ok", verb: "fetched" },
  copied: { kind: "copied", tone: "ok", verb: "copied" },
  dropped: { kind: "dropped", tone: "ok", verb: "skipped" },
  accepted: { kind: "acknowledged", tone: "ok", verb: "accepted" },
  released: { kind: "acknowledged", tone: "problem", verb: "released" },
  rejected: { kind: "acknowledged", tone: "problem", verb: "rejected" },
  renewed: { kind: "renewed", tone: "ok", verb: "renewed the lock on" },
};

const REFUSED = { kind: "refused", tone: "problem" } as const;
const UNCONFIRMED = { kind: "unconfirmed", tone: "unknown" } as const;

/** Tells who fetched and committed a record, and who didn't. */
export class ReadTeller {
  readonly #ledger: Ledger;
  readonly #commits: CommitLog;
  /** By the names of their partitions. */
  readonly #readings: Map<string, { reading: PartitionReading }[]>;

  constructor(ledger: Ledger, commits: CommitLog) {
    const entries = ledger.readings.flatMap((reading) =>
      [...new Set([reading.partition.name, reading.named.name])].map((name) => ({ name, reading })),
    );
    this.#ledger = ledger;
    this.#commits = commits;
    this.#readings = groupsByKey(entries, ({ name }) => name);
  }

  /** @param it how sentences name the record */
  stepsOf(copy: Copy, it: string): StoryStep[] {
    const readings = this.#readingsOf(copy);
    const reads = copy.places.flatMap((place) => place.reads);
    const steps = reads.flatMap((read) => readSteps(read, groupsReading(read, readings), it));
    let absentCount = 0;
    // A log that begins again gives a group a second reading.
    for (const own of copy.isVoid ? [] : groupsOf(readings, ({ group, readers }) => group ?? readers[0]!.client)) {
      const fetch = reads.find(({ kind, client }) => kind === "fetched" && own.some((one) => hasClient(one, client)));
      const since = fetch?.first.time ?? copy.sentAt ?? 0;
      const commits = own.flatMap((reading) => this.#commitStep(copy, reading, since, it) ?? []);
      const commit = highest(commits, ({ kind, time }) => (time === undefined ? Number(kind === "committed") : 2));
      if (fetch && commit) steps.push(commit);
      if (fetch || absentCount++ >= MAX_ABSENT) continue;
      const reading = own.find(({ partition }) => partition === copy.partition) ?? own.at(-1)!;
      const isElsewhere = this.#readsOtherCluster(copy, own);
      const absence = absenceStep(copy, reading, it, isElsewhere);
      if (absence) steps.push(absence);
      if (absence && !isElsewhere && commit?.kind === "committed") steps.push(commit);
    }
    return steps.map((step) => ({ ...step, offset: copy.offset }));
  }

  #readsOtherCluster({ broker = "" }: Copy, readings: readonly PartitionReading[]): boolean {
    const clusterOf = (address: string): string | undefined =>
      this.#ledger.brokers.all.get(address)?.metadata?.clusterId ?? undefined;
    const own = clusterOf(broker);
    const others = readings.flatMap(({ readers }) => readers.map(({ asked }) => clusterOf(asked.broker)));
    return own !== undefined && others.length > 0 && others.every((other) => other !== undefined && other !== own);
  }

  #readingsOf({ partition, places }: Copy): PartitionReading[] {
    const names = new Set([partition.name, ...places.map((place) => place.partition.name)]);
    const all = new Set([...names].flatMap((name) => this.#readings.get(name) ?? []).map(({ reading }) => reading));
    if (this.#ledger.cluster.topics.get(partition.topic)?.isShared) return [...all];
    // A topic that was created again has other records at the same offsets.
    const logs = new Set([partition, ...places.map((place) => place.partition)]);
    const own = [...all].filter((reading) => logs.has(reading.partition) || logs.has(reading.named));
    return own.length > 0 || partition.isFormer || partition.isSuccessor ? own : [...all];
  }

  #commitStep(
    { offset, sentAt = 0 }: Copy,
    reading: PartitionReading,
    since: number,
    it: string,
  ): StoryStep | undefined {
    const { group, commit: entry, readers } = reading;
    if (group === undefined || readers[0]?.share) return undefined;
    const who = capital(named("group", group));
    const commit = entry && this.#commits.firstAfter(entry, offset, since);
    if (commit) {
      const text = `${who} committed offset ${amount(commit.offset)}, which covers ${it}.`;
      return stepAt(commit, { kind: "committed", tone: "ok", text, group, clientId: commit.client.name });
    }
    const latest = entry?.latest;
    if (latest && latest.offset > offset && latest.time >= sentAt) {
      const text = `${who} has offset ${amount(latest.offset)}, which covers ${it}. The time of that commit is unknown.`;
      return { time: undefined, exchange: latest.exchange, kind: "committed", tone: "ok", text, group };
    }
    const age = latest && latest.offset > offset ? ", from before the record" : "";
    const known = latest ? ` Its last offset is ${amount(latest.offset)}${age}.` : "";
    const text = `The capture has no commit of ${named("group", group)} that covers ${it}.${known}`;
    return { time: undefined, exchange: latest?.exchange, kind: "not-committed", tone: "unknown", text, group };
  }
}

function hasClient({ readers }: PartitionReading, client: Read["client"]): boolean {
  return readers.some((reader) => reader.client === client);
}

/** A Fetch doesn't name its group. A client ID that is in several groups could fetch for any of them. */
function groupsReading({ client, shareGroup }: Read, readings: readonly PartitionReading[]): string[] {
  if (shareGroup !== undefined) return [shareGroup];
  return [...new Set(readings.flatMap((reading) => (hasClient(reading, client) ? (reading.group ?? []) : [])))];
}

function readSteps(read: Read, groups: readonly string[], it: string): StoryStep[] {
  const group = groups.length === 1 ? groups[0] : undefined;
  const { client, follower, first, last, count, delivery = 1, refusal, isUnconfirmed } = read;
  const outcome = refusal ? REFUSED : isUnconfirmed ? UNCONFIRMED : {};
  const { verb, ...facts } = { ...DEEDS[read.kind], ...outcome, group, clientId: client.name };
  const member = group === undefined ? "" : ` of ${named(read.shareGroup ? "share group" : "group", group)}`;
  const who = follower >= 0 ? `Broker ${follower}` : capital(theClient(client)) + member;
  const reason = read.kind === "dropped" ? ", because its transaction was aborted" : "";
  const deed = `${who} ${verb} ${it}${delivery > 1 ? ` (delivery ${amount(delivery)})` : ""}`;
  const silence = isUnconfirmed ? " No response confirms that." : "";
  const result = refusal ? ` The broker refused that with ${refusal}.` : silence;
  const steps = [stepAt(first, { ...facts, text: `${deed}${reason}.${result}` })];
  const total = count > 2 ? `, ${times(count)} in all` : "";
  const doubt = groups.length > 1 ? ` ${capital(named("group", groups))} share this client ID.` : "";
  if (count > 1 && facts.kind !== "copied" && facts.kind !== "dropped")
    steps.push(stepAt(last, { ...facts, text: `${deed} again${total}.${result}${doubt}` }));
  return steps;
}

/** Says where a reader of the partition is, if the capture has no fetch of the record by it. */
function absenceStep(
  { offset, sentAt, places }: Copy,
  reading: PartitionReading,
  it: string,
  isElsewhere: boolean,
): StoryStep | undefined {
  const { group, readers, commit } = reading;
  const position = positionOf(reading) ?? commit?.latest?.offset;
  const hasRead = places.some(({ reads }) => reads.some(({ client }) => hasClient(reading, client)));
  // It may have got an old record before the capture.
  if (hasRead || position === undefined || (position > offset && sentAt === undefined)) return undefined;
  const kind = readers[0]?.share ? "share group" : "group";
  const who = group === undefined ? theClient(readers[0]!.client) : named(kind, group);
  const start =
    highest(
      readers.flatMap(({ runs }) => runs[0] ?? []),
      ({ time }) => -time,
    )?.start ?? 0;
  let where = `was last at offset ${amount(position)}`;
  if (position > offset)
    where = start > offset ? `began after it, at offset ${amount(start)}` : `is past it, at offset ${amount(position)}`;
  if (isElsewhere) where = "reads another cluster";
  const text = `The capture has no fetch of ${it} by ${who}, which ${where}.`;
  const clientId = readers[0]?.client.name;
  return { time: undefined, exchange: undefined, kind: "not-fetched", tone: "unknown", text, group, clientId };
}
