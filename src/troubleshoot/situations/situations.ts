import type { Area, Situation } from "./situation.ts";
import { principleData, situationData } from "./situation-data.ts";

let loaded: { areas: readonly Area[]; byId: Map<string, Situation>; byError: Map<string, Situation> } | undefined;

function load(): NonNullable<typeof loaded> {
  if (loaded) return loaded;
  const areas: Area[] = JSON.parse(situationData);
  const all = areas.flatMap(({ situations }) => situations);
  const byId = new Map(all.map((situation) => [situation.id, situation]));
  const byError = new Map(all.flatMap((situation) => (situation.errors ?? []).map((name) => [name, situation])));
  loaded = { areas, byId, byError };
  return loaded;
}

/** Returns all situations by where they happen, from the network to the wire format. */
export function situationAreas(): readonly Area[] {
  return load().areas;
}

/** Returns the title of each principle that healthy traffic keeps, by its key. */
export function principleTitles(): Record<string, string> {
  return JSON.parse(principleData);
}

/** Returns all situations. */
export function allSituations(): Situation[] {
  return [...load().byId.values()];
}

/** Returns the situation with this ID, if there is one. */
export function findSituation(id: string): Situation | undefined {
  return load().byId.get(id);
}

/** Returns the situation that an error code means, by the error's name. Rare errors have none. */
export function situationOfError(name: string): Situation | undefined {
  return load().byError.get(name);
}

const causes = new Map<Situation, Set<Situation>>();

/** Whether one situation is a known consequence of another, directly or through others. A symptom only counts directly. */
export function follows(effect: Situation, cause: Situation): boolean {
  if (cause.isSymptom && !effect.wraps) return effect.follows?.includes(cause.id) === true;
  return effect !== cause && causesOf(effect).has(cause);
}

function causesOf(effect: Situation): Set<Situation> {
  let all = causes.get(effect);
  if (all) return all;
  all = new Set();
  causes.set(effect, all);
  const { follows = [], atBootstrap = [], atAdvertised = [] } = effect;
  for (const name of follows.concat(atBootstrap, atAdvertised))
    for (const cause of situationsNamed(name)) {
      all.add(cause);
      for (const earlier of causesOf(cause)) all.add(earlier);
    }
  return all;
}

function situationsNamed(name: string): readonly Situation[] {
  const area = load().areas.find(({ id }) => id === name);
  if (!area) return [findSituation(name)!];
  return area.situations.filter(({ follows, harmless, wraps }) => !follows && !wraps && harmless !== "yes");
}
