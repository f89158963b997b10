// Draws scripts that a correct application could play, and shortens them.
import type { DurabilityScript, DurabilityStep } from "../../src/conformance/broker/durability/steps.ts";
import type { StopSignal } from "../../src/conformance/broker/process/managed-broker.ts";
import type { Dice } from "../../src/conformance/client/explore/dice.ts";

/** A restart, or steps that are only valid together. Any list of moves is a valid case. */
export type Move = StopSignal | readonly DurabilityStep[];

/** Four restarts serve all of these. */
const RESTARTS: readonly (readonly StopSignal[])[] = [
  [],
  ["SIGTERM", "SIGTERM"],
  ["SIGTERM", "SIGKILL"],
  ["SIGKILL", "SIGKILL"],
];

/** Draws a case with only a few kinds of steps, so that they meet often. */
export function drawCase(dice: Dice, isOffered: (steps: readonly DurabilityStep[]) => boolean): Move[] {
  const offeredThemes = Object.entries(drawThemes(dice)).flatMap(([name, moves]) =>
    moves.every(isOffered) ? name : [],
  );
  const themes = ["records", ...dice.repeat(1, 3, () => dice.pick(offeredThemes))];
  const drawPhase = (min: number): Move[] =>
    dice.repeat(min, min + 5, () => dice.pick(drawThemes(dice)[dice.pick(themes)]!));
  return [...drawPhase(3), ...dice.pick(RESTARTS).flatMap((signal) => [signal, ...drawPhase(0)])];
}

function drawThemes(dice: Dice): Record<string, DurabilityStep[][]> {
  const place = dice.pick([{}, {}, {}, {}, { at: "a1" }, { at: "b0" }] as const);
  const shape = dice.oneIn(30)
    ? { times: 3, records: 4, valueBytes: 100_000 }
    : dice.pick([{}, {}, {}, { records: 3 }, { times: 6 }, { records: 3, isVaried: true }]);
  const write = { do: "write", ...place, ...shape } as const;
  const commitOffset = { do: "commit-offset", ...place } as const;
  const percent = dice.pick([0, 30, 50, 90, 100]);
  const idempotent = dice.pick(["A", "A", "B"] as const);
  const by = dice.pick(["T", "T", "S"] as const);
  const end = { do: dice.pick(["commit", "abort"] as const), by };
  // biome-ignore format: a table
  return {
    records: [[write], [write], [{ do: "fetch", ...place, percent }]],
    lookups: [[{ do: "list-offsets", ...place }], [{ do: "find-time", ...place, percent }], [{ do: "describe-topic", ...place }]],
    commits: [[commitOffset], [{ ...commitOffset, hasMetadata: true }], [{ ...commitOffset, group: "second" }]],
    concurrency: [[{ do: "together", steps: [write, { do: "write", times: 5 }, { do: "fetch", percent, times: 3 }] }]],
    idempotence: [[{ ...write, by: idempotent }], [{ ...write, by: "A" }], [{ do: "retry", ...place, by: idempotent }], [{ do: "start", by: idempotent }]],
    transactions: [[{ ...write, by }], [{ ...write, by }, end], [end]],
    fencing: [[{ ...write, by }], [{ ...write, by }, end], [{ do: "start", by }], [{ do: "commit-fenced", by }], [{ do: "write-fenced", ...place, by }]],
    transactionalOffsets: [[{ ...commitOffset, by }], [{ ...write, by }, { ...commitOffset, by }, end], [end], [commitOffset]],
    deletedRecords: [[{ do: "delete-records", ...place, percent }], [write, { do: "delete-records", ...place, percent }], [{ do: "list-offsets", ...place }]],
    deletedTopics: [[write], [{ do: "delete-topic", ...place }, { do: "create-topic", ...place }]],
  };
}

/** Draws a part of a case that has at least one move less. */
export function drawShorterCase(dice: Dice, moves: readonly Move[]): Move[] {
  const droppedAt = dice.pick([...moves.keys()]);
  const rarity = dice.pick([2, 3, 8]);
  return moves.filter((_, index) => index !== droppedAt && !dice.oneIn(rarity));
}

/** Splits a case at its restarts. */
export function splitCase(moves: readonly Move[]): { script: DurabilityScript; signals: StopSignal[] } {
  const phases: DurabilityStep[][] = [[]];
  for (const move of moves) {
    if (typeof move === "string") phases.push([]);
    else phases.at(-1)!.push(...move);
  }
  return { script: { phases }, signals: moves.filter((move) => typeof move === "string") };
}
