import type { PartitionFigures } from "../../../../src/troubleshoot/ledger/index.ts";
import { flowsOf, partitionFiguresOf } from "../../../../src/troubleshoot/ledger/index.ts";
import { readLedger } from "../read-ledger.ts";
import { Dice } from "./dice.ts";
import type { Call, Fact } from "./facts.ts";
import { pcapOf } from "./network.ts";
import { runScenario, type Scenario } from "./scenario.ts";
import { Truth } from "./truth.ts";
import { DAMAGES, viewOf } from "./views.ts";

/** A number of the ledger next to the truth. */
export interface Comparison {
  /** The seed, the incident, the damage and the place. */
  place: string;
  /** Such as `confirmed`. */
  key: string;
  incident: Scenario["incident"];
  isDamaged: boolean;
  got: number | null;
  expected: number | undefined;
  isWrong: boolean;
}

type Finding = Pick<Comparison, "key" | "got" | "expected" | "isWrong"> & { reader?: string };

/** One seed in this many fills the ledger, which takes long. */
const FULL_EVERY = 50;

/** Runs a simulation, and compares the ledger with its truth: for the whole capture, and for three damaged ones. */
export async function compareSeed(seed: number): Promise<Comparison[]> {
  const dice = new Dice(seed);
  const isFull = seed % FULL_EVERY === 0;
  const { cluster, incident } = runScenario(dice, isFull);
  const packets = cluster.network.packets();
  const comparisons: Comparison[] = [];
  for (const damage of DAMAGES.filter((_, i) => i === 0 || (!isFull && i % 2 === seed % 2))) {
    const view = viewOf(damage, packets, cluster);
    const { ledger, notRead } = await readLedger(pcapOf(view.packets));
    const figures = flowsOf(ledger, notRead).map(partitionFiguresOf);
    const isDamaged = isFull || damage !== "none";
    const placeOf = (name: string): string => `seed ${seed}, ${incident}, ${damage}, ${name}`;
    const names = cluster.allLogs.flatMap(({ name, topic, index }) => [name, `${topic.id}-${index}`]);
    for (const name of new Set(names)) {
      const own = figures.find(({ topic, partition }) => `${topic}-${partition}` === name);
      const truth = new Truth(cluster.network.calls, view, (fact, call) => rowOf(fact, call, figures) === name);
      const findings = own ? compare(own, truth) : [];
      if (!own && !isDamaged && truth.confirmed + truth.fetches.length > 0) findings.push(equal("rows", 0, 1));
      // If nothing links a topic's name to its ID, each of them has the last end that was shown for it.
      const isSplit = cluster.allLogs.some(
        ({ topic, index, name: other }) =>
          [other, `${topic.id}-${index}`].includes(name) &&
          ledger.partitions.nameOf(topic.id) === undefined &&
          ledger.partitions.find(topic.name, index),
      );
      for (const { reader = "", ...finding } of findings)
        if (!isSplit || !["end", "lag"].includes(finding.key))
          comparisons.push({ ...finding, incident, isDamaged, place: `${placeOf(name)} ${reader}` });
    }
  }
  return comparisons;
}

/** A topic is listed by its ID if the capture doesn't have its name. A reader's commits can reveal that name. */
function rowOf(fact: Fact, { usesIds }: Call, figures: readonly PartitionFigures[]): string {
  const { name, topic, index } = fact.log;
  const row = usesIds ? figures.find((own) => own.topic === topic.id && own.partition === index) : undefined;
  if (!row) return name;
  if (fact.kind !== "fetched" && fact.kind !== "accepted") return `${topic.id}-${index}`;
  const clientId = fact.kind === "fetched" ? fact.reader.clientId : undefined;
  const isListed = row.readers.some((reader) => reader.group === fact.group || reader.clientId === clientId);
  return isListed ? `${topic.id}-${index}` : name;
}

function compare(figures: PartitionFigures, truth: Truth): Finding[] {
  const { all, proven } = truth.lost;
  const { lost, seen } = figures;
  return [
    equal("confirmed", figures.confirmed, truth.confirmed),
    equal("unconfirmed", figures.unconfirmed, truth.unconfirmed),
    equal("end", figures.end, truth.end),
    // Even a partial count must not have records that still exist.
    { key: "lost", got: lost, expected: proven, isWrong: (lost ?? seen?.lost ?? 0) > all || (lost ?? proven) < proven },
    ...figures.readers.flatMap((reader) => compareReader(reader, figures, truth)),
  ];
}

function compareReader(
  reader: PartitionFigures["readers"][number],
  figures: PartitionFigures,
  truth: Truth,
): Finding[] {
  const { group, clientId, fetched, committed, lag } = reader;
  // A member whose group the capture doesn't show has a row of its own.
  const isApart = (id: string): boolean => figures.readers.some((other) => other.clientId === id);
  const fetches = truth.fetches.filter((fact) =>
    group === null ? fact.reader.clientId === clientId : fact.group === group && !isApart(fact.reader.clientId),
  );
  const commit = truth.commit(group ?? undefined);
  const progress = group === null ? fetches.at(-1)?.position : commit?.offset;
  const findings = [
    equal(
      "fetched",
      fetched,
      fetches.reduce((sum, { count }) => sum + count, 0),
    ),
  ];
  if ("accepted" in reader) findings.push(equal("accepted", reader.accepted as number | null, truth.accepted(group!)));
  else
    findings.push(
      equal("committed", committed, commit?.offset),
      equal("lag", lag, (truth.end ?? Number.NaN) - (progress ?? Number.NaN)),
    );
  return findings.map((finding) => ({ ...finding, reader: group ?? `client ${clientId}` }));
}

function equal(key: string, got: number | null, expected: number | undefined): Finding {
  return {
    key,
    got,
    expected: Number.isNaN(expected) ? undefined : expected,
    isWrong: got !== null && got !== expected,
  };
}

/** Describes a wrong number. */
export function faultText({ place, key, got, expected }: Comparison): string {
  return `${place.trim()}: expected ${key} ${expected}, got ${got}`;
}

/** Returns the share of the numbers that the ledger knows, among those that exist. */
export function exactShare(comparisons: readonly Comparison[]): number {
  const existing = comparisons.filter(({ expected }) => expected !== undefined);
  return existing.filter(({ got }) => got !== null).length / existing.length;
}
