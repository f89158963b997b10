/** Turns failed durability checks, failed restarts and hangs into things to fix. @module */

import { groupsOf } from "../../../core/collections/index.ts";
import { capital } from "../../../core/text/index.ts";
import { type DurabilityStory, KEEPS_NOTHING, LOST } from "../results/durability-fault.ts";
import { describeHang, explainHang } from "../results/hang.ts";
import type { CheckResult } from "../results/judge.ts";

/** The checks that fail in the same way. */
export interface StoryGroup<Check extends CheckResult> {
  title: string;
  effect: string;
  losesData: boolean;
  /** The first has the shortest story. */
  checks: Check[];
}

/** Failures with the same key share an entry. */
export function findStoryKey({ title, key = title, signals }: DurabilityStory): string {
  return `${signals.length > 0 ? "restart" : "load"}: ${key}`;
}

/** Groups the failed durability checks. Crashes and failed restarts have their own entries. */
export function groupStories<Check extends CheckResult>(results: readonly Check[]): StoryGroup<Check>[] {
  const failed = results.filter(({ story, crashes, failedRestart }) => story && !crashes && !failedRestart);
  // A marker is a record too, so a broker that loses small logs' records loses markers.
  const losses = failed.filter(({ story }) => story!.key === LOST && story!.hasPlainWrites);
  const isExplained = ({ story }: Check): boolean =>
    story!.needsMarker === true && losses.some((loss) => loss.story!.signals.at(-1) === story!.signals.at(-1));
  const groups = groupsOf(failed, ({ story }) => findStoryKey(story!));
  const sequels = groups.filter((group) => group.every(isExplained));
  return groups
    .filter((group) => !sequels.includes(group))
    .map((group) => {
      const checks = group.toSorted((a, b) => a.story!.signals.length - b.story!.signals.length);
      const stories = checks.map(({ story }) => story!);
      const { title, key, isRefusal } = stories[0]!;
      return {
        title: `${describeOccasion(stories)}, ${title}.`,
        effect: explainStories(stories),
        // A mock keeps nothing on purpose, so its other faults come first.
        losesData: !isRefusal && key !== KEEPS_NOTHING,
        checks: group.includes(losses[0]!) ? checks.concat(sequels.flat()) : checks,
      };
    });
}

function explainStories(stories: readonly DurabilityStory[]): string {
  const { key, found, expected, repeatsTitle, signals, steps } = stories[0]!;
  if (repeatsTitle) return [...(signals.length === 0 ? steps.slice(-1) : []), expected].join(" ");
  if (key !== KEEPS_NOTHING) return `${found} ${expected}`;
  const skipped = stories.every((story) => story.signals.includes("SIGKILL"))
    ? "durability/kill"
    : "durability/term,durability/kill";
  return `If it doesn't promise to keep them, add \`--skip ${skipped}\`.`;
}

/** Returns the entry of a broker that no longer starts, if there is one. */
export function groupFailedRestart<Check extends CheckResult>(results: readonly Check[]): StoryGroup<Check>[] {
  const checks = results.filter(({ failedRestart }) => failedRestart);
  if (!checks[0]) return [];
  const { after, lastChecks, reason } = checks[0].failedRestart!;
  const occasion = lastChecks
    ? `After ${lastChecks.includes("/") ? "" : "the checks of "}\`${lastChecks}\``
    : "Before the first check";
  const title =
    after === "crash"
      ? `${occasion}, the broker crashes and doesn't start again.`
      : `After ${after}, the broker doesn't start again.`;
  return [{ title, effect: `At the restart, ${reason}.`, losesData: false, checks }];
}

/** Returns the entry of a broker that hangs, if there is one. */
export function groupHang<Check extends CheckResult>(results: readonly Check[]): StoryGroup<Check>[] {
  const check = results.find(({ hang }) => hang);
  if (!check?.hang) return [];
  const title = `${capital(describeHang(check.hang))}.`;
  return [{ title, effect: `${explainHang(check.hang)}.`, losesData: false, checks: [check] }];
}

/** @param stories those with the fewest restarts first */
function describeOccasion(stories: readonly DurabilityStory[]): string {
  const { signals, occasion = "With several connections" } = stories[0]!;
  if (signals.length === 0) return occasion;
  const lists = new Set(
    stories.filter((story) => story.signals.length === signals.length).map((story) => story.signals.join()),
  );
  if (lists.size === 1 && signals.length === 1) return `After ${signals[0]}`;
  if (lists.size === 1)
    return signals[0] === signals[1] ? `After a second ${signals[0]}` : `After ${signals.join(" and then ")}`;
  return signals.length === 1 ? "After a restart" : "After a second restart";
}
