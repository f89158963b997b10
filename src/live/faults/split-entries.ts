import { defaultCatalog } from "../../core/catalog/index.ts";
import { presentFields, type StructLayout, type StructValue, structOf, type Value } from "../../core/layout/index.ts";
import { type TopicNames, visitEntries } from "../../traffic/dissect/index.ts";
import type { Rule } from "./rule.ts";

/** The names that schemas give to a partition number. */
export const PARTITION_KEY: RegExp = /^(?:index|partition(?:Index|Id)?)$/;

/** What an entry of a message is about. */
export interface EntryPlace {
  topic?: string | undefined;
  partition?: number | undefined;
  group?: string | undefined;
}

/** Says whether an entry is chosen. Undefined leaves that to the entries inside it. */
export type Chooser = (place: EntryPlace) => boolean | undefined;

/** Two parts of a message. A part without entries is missing. */
export interface Split {
  chosen?: StructValue | undefined;
  rest?: StructValue | undefined;
}

/** Returns the entries of an array field. Null has none. */
export function entriesAt(value: StructValue, key: string): StructValue[] {
  return (value[key] ?? []) as StructValue[];
}

/** Returns the name of a topic in Produce or Fetch, or its ID if no name is known. */
export function topicOf({ name, topic, topicId }: StructValue, names: TopicNames): string {
  return (name || topic || names.find(topicId as string) || topicId) as string;
}

/** Returns the groups that a FindCoordinator request asks for. Its schema doesn't mark them. */
export function coordinatedGroups(struct: StructLayout, value: StructValue): string[] {
  if (!struct.name.startsWith("FindCoordinator") || value.keyType) return [];
  return [value.coordinatorKeys ?? (value.key || [])].flat() as string[];
}

/** Chooses the entries that a rule names. */
export function chooserOf({ filter, partitions }: Rule): Chooser {
  const has = <Key>(wanted: readonly Key[] | undefined, key: Key | undefined): boolean | undefined =>
    !wanted || (key === undefined ? undefined : wanted.includes(key));
  return ({ topic, partition, group }) => {
    const verdicts = [has(filter.topic, topic), has(partitions, partition), has(filter.group, group)];
    return verdicts.includes(false) ? false : verdicts.includes(undefined) ? undefined : true;
  };
}

/** Splits a message into one with the chosen entries and one with the others. */
export function splitEntries(
  struct: StructLayout,
  value: StructValue,
  choose: Chooser,
  names: TopicNames,
  outer: EntryPlace = {},
): Split {
  const scalars = Object.fromEntries(Object.entries(value).filter(([, one]) => typeof one !== "object"));
  const place = placeOf(struct, scalars, names, outer);
  const verdict = choose(place);
  if (verdict !== undefined) return verdict ? { chosen: value } : { rest: value };
  const chosen = { ...value };
  const rest = { ...value };
  let hasChosen = false;
  let hasRest = false;
  for (const { key, type } of presentFields(struct).filter((field) => field.type.kind === "array")) {
    const inner = structOf(type);
    const splits = entriesAt(value, key).map((entry): Split => {
      if (inner) return splitEntries(inner, entry, choose, names, place);
      return choose(placeOf(struct, { ...scalars, [key]: [entry] }, names, place))
        ? { chosen: entry }
        : { rest: entry };
    });
    const partOf = (part: keyof Split): Value[] =>
      splits.map((split) => split[part]).filter((one) => one !== undefined);
    if (partOf("chosen").length === 0) continue;
    chosen[key] = partOf("chosen");
    rest[key] = partOf("rest");
    hasChosen = true;
    hasRest ||= partOf("rest").length > 0;
  }
  return hasChosen ? { chosen, rest: hasRest ? rest : undefined } : { rest: value };
}

function placeOf(struct: StructLayout, value: StructValue, names: TopicNames, outer: EntryPlace): EntryPlace {
  const place = { ...outer };
  visitEntries(defaultCatalog(), struct, value, {
    topic: (name, id) => (place.topic = name ?? names.find(id!) ?? id),
    group: (id) => (place.group = id),
    partition: (_, partition) => (place.partition = partition),
  });
  place.group ??= coordinatedGroups(struct, value)[0];
  place.partition ??= Object.entries(value).find(([key]) => PARTITION_KEY.test(key))?.[1] as number | undefined;
  return place;
}
