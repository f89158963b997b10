import { FIRST_RECORD, MAX_SEEK_DISTANCE } from "../calls/parse-call.ts";
import { CASE_PARTITIONS } from "../fault-cases/fault-case.ts";
import type { Dice } from "./dice.ts";

// biome-ignore format: a table
/** Calls that only show a bug together. */
const CALL_FAMILIES: readonly (readonly string[])[] = [
  ["pause", "resume"], ["pause", "resume", "position"], ["seek"], ["seek", "seek-to-start", "seek-to-end"],
  ["position"], ["commit", "committed"], ["commit", "choose"], ["choose"],
];
const DISTANCES = Array.from({ length: MAX_SEEK_DISTANCE + 1 }, (_, distance) => distance);

/** Makes an application's calls. It uses only a few kinds, so that a bug in one kind doesn't hide the others. */
export function generateCalls(dice: Dice): string[] {
  const isMember = !dice.oneIn(3);
  const hasShortPolls = dice.oneIn(4);
  const kinds = dice.repeat(1, 3, () => dice.pick(CALL_FAMILIES)).flat();
  const paused = new Set<string>();
  let chosen: readonly string[] = [];

  const choosePartitions = (): string => {
    const topics = dice.pick([["a"], ["b"], ["a", "b"]]);
    chosen = isMember
      ? CASE_PARTITIONS.filter((name) => topics.includes(name[0]!))
      : [...new Set(dice.repeat(1, 3, () => dice.pick(CASE_PARTITIONS)))].sort();
    return isMember ? `subscribe ${topics.join(" ")}` : `assign ${chosen.join(" ")}`;
  };
  const makePoll = (): string =>
    `poll ${hasShortPolls ? "timeout=0 work=100ms " : ""}limit=${dice.pick([1, 1, 2, 3, 50])}`;
  const makeCall = (): string => {
    const kind = dice.pick(kinds);
    if (kind === "choose") return choosePartitions();
    if (kind === "commit") return kind;
    const partition = dice.pick(kind === "resume" && paused.size > 0 ? [...paused] : chosen);
    if (kind === "pause") paused.add(partition);
    if (kind === "resume") paused.delete(partition);
    return kind === "seek" ? `seek ${partition} +${dice.pick(DISTANCES)}` : `${kind} ${partition}`;
  };

  const start = [choosePartitions(), ...(dice.oneIn(4) ? [] : [FIRST_RECORD])];
  const calls = [...start, ...dice.repeat(4, 14, () => (dice.oneIn(3) ? makePoll() : makeCall()))];
  if (dice.oneIn(4)) return [...calls, "close"];
  return [...calls, ...[...paused].filter(() => !dice.oneIn(4)).map((name) => `resume ${name}`), makePoll()];
}
