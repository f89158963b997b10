import type { Described } from "./check.ts";

/** A finding with the findings that are listed under it. */
export interface FindingGroup {
  root: Described;
  /** The names that it and its consequences affect. */
  related: Set<string>;
}

/** A consequence can show this long before or after its cause does. */
const SLACK_SECONDS = 10;

/**
 * Joins findings that affect the same names at the same time. A consequence becomes a line under its cause. Harm to
 * records stays a finding, and comes right after its cause. Problems come before notes.
 */
export function groupFindings(found: readonly Described[]): FindingGroup[] {
  const causes = causesOf(found);
  const roots = rootsOf(found, causes);
  const groups = new Map<Described, FindingGroup>();
  for (const one of found) if (roots.get(one) === one) groups.set(one, { root: one, related: namesOf(one) });
  for (const [one, root] of roots) {
    if (one === root) continue;
    if (one.allows === "unproven") root.allows = one.allows;
    for (const name of [...namesOf(one), ...one.subjects]) if (name) groups.get(root)!.related.add(name);
    if (one.kind.id === root.kind.id || isToldBefore(one, roots)) continue;
    const link = isKnownCause(causes.get(one)!, one) ? "As a result" : "At the same time";
    root.details.push(`${link}: ${one.summary}.`);
  }
  const forerunnerOf = ({ root }: FindingGroup): Described | undefined => {
    const cause = causes.get(root);
    const isHarm = root.kind.role === "harm" && !root.isNote;
    const forerunner = isHarm && cause && isKnownCause(cause, root) ? roots.get(cause) : undefined;
    return forerunner?.kind.role === "harm" ? undefined : forerunner;
  };
  const all = [...groups.values()].sort((a, b) => Number(a.root.isNote ?? false) - Number(b.root.isNote ?? false));
  const followers = all.filter(forerunnerOf);
  for (const group of followers)
    group.root.details.push(`This follows from the problem above: ${forerunnerOf(group)!.summary}.`);
  return all
    .filter((group) => !forerunnerOf(group))
    .flatMap((group) => [group, ...followers.filter((follower) => forerunnerOf(follower) === group.root)]);
}

/** Whether another check has found the same incident, and is listed under the same finding. */
function isToldBefore(one: Described, roots: ReadonlyMap<Described, Described>): boolean {
  for (const [other, root] of roots) {
    if (other === one) break;
    const isSame = other.kind.id === one.kind.id && other.kind !== one.kind && share(namesOf(other), namesOf(one));
    if (isSame && root === roots.get(one)) return true;
  }
  return false;
}

/** Finds the likeliest cause of each finding. */
function causesOf(found: readonly Described[]): Map<Described, Described | undefined> {
  const names = found.map(namesOf);
  const needs = found.map(
    ({ dependsOn = [] }, i) => new Set([...names[i]!, ...dependsOn.filter((name) => name !== undefined)]),
  );
  return new Map(
    found.map((effect, i) => {
      const close = found.filter(
        (one, k) => k !== i && mayCause(one, effect, k < i) && overlap(one, effect) && share(names[k]!, needs[i]!),
      );
      return [effect, close.find((one) => isKnownCause(one, effect)) ?? close[0]];
    }),
  );
}

/** Finds the finding under which each one is listed. That can be itself. */
function rootsOf(
  found: readonly Described[],
  causes: Map<Described, Described | undefined>,
): Map<Described, Described> {
  const rootOf = (one: Described): Described => {
    const seen = new Set<Described>();
    for (let root = one; !seen.has(root);) {
      const cause = root.kind.role === "harm" ? undefined : causes.get(root);
      if (!cause) return root;
      seen.add(root);
      root = cause;
    }
    // If findings explain each other in a circle, each stays on its own.
    return one;
  };
  return new Map(found.map((one) => [one, rootOf(one)]));
}

function namesOf({ affects, subjects }: Described): Set<string> {
  return new Set((affects ?? subjects).filter((name) => typeof name === "string"));
}

function share(one: ReadonlySet<string>, other: ReadonlySet<string>): boolean {
  if (one.size > other.size) return share(other, one);
  for (const name of one) if (other.has(name)) return true;
  return false;
}

function overlap({ during: one }: Described, { during: other }: Described): boolean {
  return !one || !other || (one[0] <= other[1] + SLACK_SECONDS && other[0] <= one[1] + SLACK_SECONDS);
}

function isKnownCause(cause: Described, effect: Described): boolean {
  if (cause.leadsTo?.includes(effect.kind.id)) return true;
  return effect.follows.includes(cause.kind.id) && !effect.leadsTo?.includes(cause.kind.id);
}

/** @param isListedFirst whether the check of the cause comes before that of the effect */
function mayCause(cause: Described, effect: Described, isListedFirst: boolean): boolean {
  // A problem is never hidden under a note.
  if (cause.isNote && !effect.isNote) return false;
  // Several checks can find the same incident.
  if (cause.kind.id === effect.kind.id)
    return cause.kind !== effect.kind && (isListedFirst || (!cause.isNote && effect.isNote === true));
  if (isKnownCause(cause, effect)) return !cause.isNote || effect.kind.role !== "harm";
  if (effect.kind.role !== "symptom" || isKnownCause(effect, cause)) return false;
  if (cause.kind.role !== "symptom" || (!cause.isNote && effect.isNote)) return true;
  const lead = (effect.during?.[0] ?? 0) - (cause.during?.[0] ?? 0);
  return lead > 0 || (lead === 0 && isListedFirst);
}
