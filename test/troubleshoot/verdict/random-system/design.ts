// A whole service from a seed: its topics, its kind of client, its bug, the faults, and what its test asserts.
import { scenarioNames } from "../../../../src/live/faults/index.ts";
import { randomOf } from "../../../random.ts";

export const DATABASE = "database";
export const RECORDS = Array.from({ length: 12 }, (_, record) => record);
/** The records that have a result in the topics of a filter. */
const FILTERS: Record<string, number[]> = { alerts: [2], offers: [0, 1, 5, 6, 9, 11] };
const RULES = [
  "Produce throttle=2s times=1",
  "Produce delay=3s after times=1",
  "OffsetCommit disconnect times=1",
  "EndTxn disconnect after times=1",
  "Produce kill after skip=5 times=1",
];
const BUGS = [
  "commits-first",
  "commits-between",
  "commits-at-sigterm",
  "stops-committing",
  "stale-commits",
  "goes-on-after-abort",
  "swallows",
  "retries-later",
  "shuffles",
  "expires",
  "stops",
  "skips",
] as const;

/** One input, and where its results go. Without an input, the service only produces. */
export interface Flow {
  input: string | undefined;
  group: string | undefined;
  targets: string[];
}

export type Design = ReturnType<typeof designSystem>;

export const resultsIn = (target: string): number[] => FILTERS[target] ?? RECORDS;

/** Records with the same key are neighbours, and share a partition. */
export function keyOf({ sharesKeys }: Pick<Design, "sharesKeys">, record: number): number {
  return sharesKeys ? Math.floor(record / 3) : record;
}

export function designSystem(seed: number) {
  const random = randomOf(Math.imul(seed + 1, 0x9e3779b1));
  const pick = <const T>(...choices: T[]): T => choices[Math.floor(random() * choices.length)]!;
  const kind = pick("group", "group", "group", "group", "share", "assign", "producer");
  const topics = pick<string[]>(["invoices"], ["invoices", "audit"], ["invoices", "alerts"], ["offers"]);
  const group = { group: "billing", share: "queue", assign: undefined, producer: undefined }[kind];
  const flows: Flow[] =
    kind === "producer"
      ? [{ input: undefined, group, targets: topics }]
      : [
          {
            input: "orders",
            group,
            targets: pick<string[]>(topics, topics, topics, [DATABASE], [...topics, DATABASE]),
          },
        ];
  if (kind === "group" && random() < 0.5)
    flows.push({
      input: "refunds",
      group: pick("billing", "refunder"),
      targets: [pick("credits", "credits", DATABASE)],
    });
  const isFull = random() < 0.4;
  const sharesKeys = random() < 0.35;
  const allowsDuplicates = random() < 0.6;

  function chooseExpectation(input: string | undefined, target: string): string | string[] {
    const { length } = resultsIn(target);
    const keyCount = new Set(resultsIn(target).map((record) => keyOf({ sharesKeys }, record))).size;
    const [count, keys] = [`count ${target} = ${length}`, `keys ${target} = ${keyCount}`];
    const each = input && length === RECORDS.length ? [`each ${input} -> ${target} by key`] : [];
    const best = each[0] ?? (allowsDuplicates && !sharesKeys ? keys : count);
    if (isFull) return best === count && !sharesKeys ? [count, keys] : best;
    return pick(
      best,
      best,
      count,
      keys,
      `count ${target} >= ${length}`,
      ...each.map((text) => text.replace(" by key", "")),
    );
  }

  const hasDeadLetters = random() < 0.2;
  const expectations = [
    ...flows.flatMap(({ input, targets }) =>
      targets.filter((target) => target !== DATABASE).flatMap((target) => chooseExpectation(input, target)),
    ),
    ...(hasDeadLetters ? ["count dlq = 0"] : []),
    ...(isFull ? [] : flows.flatMap((flow) => (flow.group ? `lag ${flow.group} = 0` : []))),
  ];
  const isSecondFilter = flows.length > 1 && flows[0]!.targets.includes("offers");
  return {
    kind,
    flows,
    producer: pick("plain", "plain", "idempotent", kind === "share" || kind === "assign" ? "plain" : "transactional"),
    partitions: kind === "share" ? 1 : pick(1, 2),
    sharesKeys,
    // The manual asks for a key for each input, or else for outputs without new IDs.
    hasIds: !(isFull && sharesKeys) && pick(true, false),
    hasMarkers: kind !== "share" && random() < 0.2,
    hasDeadLetters,
    lookup: pick("early", "late", "all"),
    /** Whether its commits stay one record behind its work, as automatic ones can. */
    commitsLate: random() < 0.3,
    atSigterm: pick("finishes", "dies"),
    bug: random() < 0.3 ? "none" : pick(...BUGS),
    buggy: pick(...flows),
    fault: pick(...scenarioNames(), ...RULES, "deployment", "crash-before-commit", "crash-after-commit"),
    /** Whether the test asserts all that the manual asks for. */
    isFull,
    allowsDuplicates,
    expect: [...new Set(expectations.filter(() => isFull || random() < 0.6))],
    trust: isFull && isSecondFilter ? ["orders"] : [],
    hasCheck: flows.some(({ targets }) => targets.includes(DATABASE)) && (isFull || random() < 0.5),
  } as const;
}
