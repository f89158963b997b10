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
  return ({ topic, partition, group }) => {
    const matches = [matchKey(filter.topic, topic), matchKey(partitions, partition), matchKey(filter.group, group)];
    if (matches.includes(false)) return false;
    if (matches.includes(undefined)) return undefined;
    return true;
  };
}

/** Returns undefined if the rule needs a key that isn't known at this place. */
function matchKey<Key>(wantedKeys: readonly Key[] | undefined, key: Key | undefined): boolean | undefined {
  if (!wantedKeys) return true;
  if (key === undefined) return undefined;
  return wantedKeys.includes(key);
}

/** Splits a message into one with the chosen entries and one with the others. */
export function splitEntries(
  struct: StructLayout,
  value: StructValue,
  choose: Chooser,
  names: TopicNames,
  outer: EntryPlace = {},
): Split {
  const scalars = pickScalars(value);
  const place = placeOf(struct, scalars, names, outer);
  const isChosen = choose(place);
  if (isChosen !== undefined) return keepWhole(value, isChosen);

  function splitElement(key: string, elementStruct: StructLayout | undefined, element: StructValue): Split {
    if (elementStruct) return splitEntries(elementStruct, element, choose, names, place);
    // A plain element, such as a partition's number, only has a meaning in its struct.
    const elementPlace = placeOf(struct, { ...scalars, [key]: [element] }, names, place);
    return keepWhole(element, choose(elementPlace) ?? false);
  }

  const chosen = { ...value };
  const rest = { ...value };
  let hasChosen = false;
  let hasRest = false;
  const arrayFields = presentFields(struct).filter(({ type }) => type.kind === "array");
  for (const { key, type } of arrayFields) {
    const splits = entriesAt(value, key).map((element) => splitElement(key, structOf(type), element));
    const chosenElements = listParts(splits, "chosen");
    if (chosenElements.length === 0) continue;
    const restElements = listParts(splits, "rest");
    chosen[key] = chosenElements;
    rest[key] = restElements;
    hasChosen = true;
    hasRest ||= restElements.length > 0;
  }
  if (!hasChosen) return { rest: value };
  return { chosen, rest: hasRest ? rest : undefined };
}

function pickScalars(value: StructValue): StructValue {
  const scalarFields = Object.entries(value).filter(([, fieldValue]) => typeof fieldValue !== "object");
  return Object.fromEntries(scalarFields);
}

function keepWhole(value: StructValue, isChosen: boolean): Split {
  return isChosen ? { chosen: value } : { rest: value };
}

function listParts(splits: readonly Split[], side: keyof Split): Value[] {
  return splits.map((split) => split[side]).filter((part) => part !== undefined);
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
