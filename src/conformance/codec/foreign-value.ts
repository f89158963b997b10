/**
 * Compares a vector's value with JSON in a library's own names and shape. The values of a plain vector are unique, so
 * they show which name the library has for each field.
 * @module
 */

import { isUtf8 } from "node:buffer";
import { groupsByKey, groupsOf, type Some } from "../../core/collections/index.ts";
import type { StructValue, Value } from "../../core/layout/index.ts";
import { joinPath } from "../../core/trace/index.ts";
import { formatUuidHex, parseUuid, ZERO_UUID } from "../../core/wire/index.ts";
import type { Vector } from "../vectors/index.ts";
import { isContainer, ORDERED, type ValueDifference } from "./differences.ts";
import { isInside, stripIndexes } from "./result.ts";

/** The name of the values that a library uses as the keys of a map. */
const MAP_KEY = "(key)";
const MAX_DEPTH = 64;
const NULL = "\0null";

/** A value of a vector without fields or elements. */
interface Leaf {
  path: string;
  field: string;
  value: Value;
  /** The ways to write it in JSON. */
  spellings: string[];
}

/** The leaves of a library's JSON, as text, by the name of their key. */
type Returned = Map<string, string[]>;

/** The names under which a library repeats the value of a field. */
interface Repeats {
  /** The name that was learned for the field is the first. */
  names: string[];
  /** The paths in the vector that has shown them. */
  paths: string[];
  /** The paths of the values that share an object with the first name. A flat list loses its rows with them. */
  rowPaths: string[];
  /** Set if the learned name is only a copy, because this one is inside as many lists as Kafka's field. */
  originalName?: string | undefined;
  /** Whether that copy is inside fewer lists, such as a first replica. It then has only one of the values. */
  isSummary?: boolean;
}

/** Learns the library's names for the fields of one message, and compares by them. */
export class ForeignValues {
  readonly #names = new Map<string, string>();
  readonly #repeats = new Map<string, Repeats>();
  readonly #taggedPaths: string[] = [];
  #plainReturned: Returned = new Map();

  /** Whether the library's value has shown this field, or one inside it. */
  shows(path: string): boolean {
    return [...this.#names.keys()].some((field) => isInside(field, path));
  }

  /** Returns the fields of a plain vector that the library's value lacks. */
  listMissing(plain: StructValue): string[] {
    return listLeaves(plain, "")
      .filter((leaf) => isUnique(leaf) && !this.#names.has(leaf.field))
      .map(({ path }) => path);
  }

  /**
   * Returns the first value of a plain vector from which on the library's value lacks all.
   * If a later value is there, the codec has read up to it correctly. Bytes don't count, because many codecs parse them.
   */
  findUnreadEnd(plain: StructValue): string | undefined {
    const leaves = listLeaves(plain, "").filter((leaf) => isUnique(leaf));
    const lastFoundIndex = leaves.findLastIndex(({ field }) => this.#names.has(field));
    return leaves.slice(lastFoundIndex + 1).find(({ value }) => !(value instanceof Uint8Array))?.path;
  }

  /** Give it the plain vector first, then the others in their order. */
  compare({ change, path: changedPath }: Vector, expected: StructValue, json: unknown): ValueDifference[] {
    const all = listLeaves(expected, "");
    const returned = collectReturned(json, all);
    if (change === "tagged") this.#taggedPaths.push(stripIndexes(changedPath));
    if (change === "plain" || change === "tagged") this.#learn(all, json, changedPath);
    if (change === "plain") this.#plainReturned = structuredClone(returned);
    if (change === "error" || change === "false")
      this.#learnFromChange(all.find(({ path }) => path === changedPath)!, returned);
    const reordered = change === "two" && ORDERED.test(changedPath) && this.#findReordered(all, returned, changedPath);
    if (reordered) return [reordered];
    // A library may leave out a tagged field that isn't set.
    const unset = this.#taggedPaths.filter((tagged) => !isInside(changedPath, tagged));
    const leaves = all.filter(({ field }) => !unset.some((tagged) => isInside(field, tagged)));
    // A copy comes and goes with the elements of other lists, such as a topic's name in each partition.
    const paths = new Set(all.map(({ path }) => path));
    const hasLostElements = (field: string): boolean =>
      this.#repeats.get(field)?.paths.some((path) => !paths.has(path)) ?? false;
    const hasWholeCopy = ({ field }: Leaf): boolean =>
      !hasLostElements(field) &&
      !(this.#repeats.get(field)?.isSummary && paths.size > this.#repeats.get(field)!.paths.length);
    const missing = leaves.flatMap((leaf) =>
      this.#listComparedNames(leaf.field, hasWholeCopy(leaf))
        .filter((name) => !take(returned.get(name) ?? [], leaf, name))
        .map((name) => ({ leaf, name })),
    );
    return missing.flatMap(({ leaf, name }) => {
      const actual = name === MAP_KEY ? undefined : parseLeaf(returned.get(name)?.shift(), leaf.value);
      const isElsewhere = this.#repeats.get(leaf.field)?.names.some((other) => hasLeaf(returned, other, leaf));
      const hasLostRow = this.#repeats.get(leaf.field)?.rowPaths.some((path) => !paths.has(path));
      if (actual === undefined && isElsewhere && hasLostRow) return [];
      return { path: leaf.path, expected: leaf.value, actual };
    });
  }

  #listComparedNames(field: string, includesCopy: boolean): string[] {
    const names = [this.#repeats.get(field)?.originalName, this.#names.get(field)].filter((name) => name !== undefined);
    return includesCopy ? names : names.slice(0, 1);
  }

  /** An error code or a boolean isn't unique. It has the name under which the plain value became the changed one. */
  #learnFromChange({ field, value }: Leaf, returned: Returned): void {
    const plainText = value === false ? "true" : "0";
    const names = [...this.#plainReturned].filter(([name, texts]) =>
      texts.some((text, index) => text === plainText && returned.get(name)?.[index] === String(value)),
    );
    if (names.length === 1 && !this.#names.has(field)) this.#names.set(field, names[0]![0]);
  }

  #findReordered(leaves: readonly Leaf[], returned: Returned, path: string): ValueDifference | undefined {
    const [first, second] = [0, 1].map((index) =>
      leaves.find((leaf) => leaf.path.startsWith(`${path}[${index}]`) && isUnique(leaf)),
    );
    const name = first && this.#listComparedNames(first.field, false)[0];
    if (!first || !second || name === undefined || name === MAP_KEY) return undefined;
    const findPosition = ({ spellings }: Leaf): number =>
      returned.get(name)?.findIndex((text) => spellings.includes(text)) ?? -1;
    const isReordered = findPosition(second) >= 0 && findPosition(second) < findPosition(first);
    return isReordered ? { path: first.path, expected: first.value, actual: second.value } : undefined;
  }

  #learn(leaves: readonly Leaf[], json: unknown, path: string): void {
    const { found, rest } = findNames(leaves, collectReturned(json, leaves));
    const fields = [...groupsByKey(leaves, (leaf) => leaf.field)].filter(([field]) => isInside(field, path));
    for (const [field, [leaf]] of fields)
      if (found.has(field)) this.#repeats.set(field, findRepeats(leaf, found.get(field)!, { leaves, json, rest }));
    const usedNames = new Set([
      ...found.values(),
      ...[...this.#repeats.values()].map(({ originalName }) => originalName),
    ]);
    for (const [field, values] of fields) {
      const kafkaName = simplifyName(field);
      const isSwapped = [...found].some(
        ([other, name]) => name === kafkaName && areSiblings(field, other) && found.get(field) === simplifyName(other),
      );
      const isMisreadAs = (name: string): boolean =>
        (name === kafkaName || (!usedNames.has(name) && !isInside(field, "batches") && isShortFor(name, kafkaName))) &&
        hasSameType(values, rest.get(name));
      const [damagedName] =
        [...rest].find(([, texts]) => texts.some((text) => isDamagedText(text, values[0].value))) ?? [];
      const name = isSwapped
        ? kafkaName
        : (found.get(field) ?? damagedName ?? [kafkaName, ...rest.keys()].find(isMisreadAs));
      if (name !== undefined) this.#names.set(field, name);
    }
  }
}

/** Whether a text is what a UTF-8 decoder leaves of binary data or of a UUID. */
export function isDamagedText(text: Value | undefined, expected: Value | undefined): boolean {
  if (typeof text !== "string" || !text.includes("\uFFFD")) return false;
  const bytes = typeof expected === "string" ? parseUuid(expected) : expected;
  // Decoders differ in how many characters they make of an invalid sequence.
  const collapse = (damaged: string): string => damaged.replace(/\uFFFD+/g, "\uFFFD");
  return bytes instanceof Uint8Array && collapse(text) === collapse(Buffer.from(bytes).toString("utf8"));
}

/** Finds the name that has each field's values, Kafka's own name first. `rest` has the texts that no field explains. */
function findNames(leaves: readonly Leaf[], returned: Returned): { found: Map<string, string>; rest: Returned } {
  const rest = new Map(returned);
  const found = new Map<string, string>();
  const claim = (name: string, wanted: readonly Leaf[]): boolean => {
    const texts = [...(rest.get(name) ?? [])];
    if (!wanted.every((leaf) => take(texts, leaf, name))) return false;
    rest.set(name, texts);
    for (const { field } of wanted) found.set(field, name);
    return true;
  };
  // Equal values under one name can't be told apart, so all of them must be there.
  const groups = groupsOf(leaves, (leaf) => (isUnique(leaf) ? leaf.field : `any ${simplifyName(leaf.field)}`));
  const renamed = groups.filter((values) => !claim(simplifyName(values[0].field), values));
  for (const values of renamed)
    if (isUnique(values[0]) && !values.every((leaf) => sharesValue(leaf, leaves)))
      [...rest.keys()].some((name) => claim(name, values));
  return { found, rest };
}

/** Looks for a leaf's value among the texts that no field explains. Under a sibling's name, it is a swap. */
function findRepeats(
  leaf: Leaf,
  learnedName: string,
  { leaves, json, rest }: { leaves: readonly Leaf[]; json: unknown; rest: Returned },
): Repeats {
  const siblingNames = leaves
    .filter(({ field }) => areSiblings(field, leaf.field))
    .map(({ field }) => simplifyName(field));
  const otherNames = [...rest.keys()].filter((name) => !siblingNames.includes(name) && hasLeaf(rest, name, leaf));
  const rowTexts = otherNames.length > 0 ? listNeighbours(json, learnedName) : [];
  const rowPaths = leaves
    .filter((other) => isUnique(other) && other.spellings.some((text) => rowTexts.includes(text)))
    .map(({ path }) => path);
  const repeats = { names: [learnedName, ...otherNames], rowPaths, paths: leaves.map(({ path }) => path) };
  if (otherNames.length === 0 || !isUnique(leaf) || sharesValue(leaf, leaves)) return repeats;
  const level = leaf.path.split("[").length - 1;
  const isAtLevel = (name: string, wantedLevel: number): boolean =>
    hasLeaf(collectReturned(json, leaves, wantedLevel), name, leaf);
  if (isAtLevel(learnedName, level)) return repeats;
  const isSummary = [...Array(level).keys()].some((outerLevel) => isAtLevel(learnedName, outerLevel));
  return { ...repeats, originalName: otherNames.find((name) => isAtLevel(name, level)), isSummary };
}

/** Returns the plain values of each object that has a key with this name. */
function listNeighbours(json: unknown, name: string, depth = 0): string[] {
  if (typeof json !== "object" || json === null || depth > MAX_DEPTH) return [];
  const hasName = Object.keys(json).some((key) => simplifyName(key) === name);
  return Object.values(json).flatMap((value) =>
    hasName && typeof value !== "object" ? String(value) : listNeighbours(value, name, depth + 1),
  );
}

/** A batch's base offset is also the offset of its first record. */
function sharesValue({ field, value }: Leaf, leaves: readonly Leaf[]): boolean {
  return leaves.some((other) => other.value === value && other.field !== field);
}

function hasLeaf(returned: Returned, name: string, { spellings }: Leaf): boolean {
  return spellings.some((text) => returned.get(name)?.includes(text));
}

/** Such as `partition` for `partitionindex`. Without its `ms`, a duration may have another unit. */
function isShortFor(name: string, kafkaName: string): boolean {
  return name.length >= 4 && !kafkaName.endsWith("ms") && (kafkaName.startsWith(name) || kafkaName.endsWith(name));
}

/** Whether a value is unusual enough that it identifies its field. */
function isUnique({ value }: Leaf): boolean {
  if (typeof value === "number" || typeof value === "bigint") return value >= 1000 && value !== 2n ** 63n - 1n;
  if (typeof value === "string") return value !== "" && value !== ZERO_UUID;
  return value instanceof Uint8Array && value.length > 0;
}

/** A library may turn a number into a date or a name. But another number under Kafka's name is a wrong one. */
function hasSameType(values: Some<Leaf>, texts: readonly string[] = []): boolean {
  if (texts.length !== values.length) return false;
  const [{ value, spellings }] = values;
  if (typeof value === "boolean") return texts.every((text) => /^(true|false)$/.test(text));
  if (typeof value === "string" && parseUuid(value)) return texts.every((text) => parseUuid(text));
  // In a plain vector, -1 is the default of a tagged field.
  if (!(isUnique(values[0]) || spellings[0] === "-1") || spellings.length > 1) return false;
  return texts.every((text) => (typeof value === "string" ? text !== NULL : /^-?[\d.]+$/.test(text)));
}

function areSiblings(a: string, b: string): boolean {
  return a.replace(/[^.]*$/, "") === b.replace(/[^.]*$/, "");
}

/** `topics.topicId`, `topic_id` and `TopicID` have the same name. */
function simplifyName(path: string): string {
  return path
    .slice(path.lastIndexOf(".") + 1)
    .replace(/[_-]/g, "")
    .toLowerCase();
}

/** Removes a leaf from the texts, if they have it. One key of a map can stand for several leaves. */
function take(texts: string[], { spellings }: Leaf, name: string): boolean {
  const index = texts.findIndex((text) => spellings.includes(text));
  if (index >= 0 && name !== MAP_KEY) texts.splice(index, 1);
  return index >= 0;
}

function listLeaves(value: Value, path: string): Leaf[] {
  if (Array.isArray(value) && value.length > 0)
    return value.flatMap((element, index) => listLeaves(element, `${path}[${index}]`));
  if (isContainer(value) && !Array.isArray(value))
    return Object.entries(value).flatMap(([key, inner]) =>
      key === "unknownTaggedFields" ? [] : listLeaves(inner as Value, joinPath(path, key)),
    );
  return [{ path, field: stripIndexes(path), value, spellings: spell(value) }];
}

function spell(value: Value): string[] {
  if (value === null) return [NULL];
  if (typeof value === "boolean") return [String(value), value ? "1" : "0"];
  if (value instanceof Uint8Array) {
    const bytes = Buffer.from(value);
    const hex = bytes.toString("hex");
    const base64 = bytes.toString("base64");
    return [
      hex,
      hex.toUpperCase(),
      base64,
      base64.replaceAll("=", ""),
      bytes.toString("base64url").padEnd(base64.length, "="),
      bytes.toString("base64url"),
      ...(isUtf8(bytes) ? [bytes.toString("utf8")] : []),
      bytes.toString("latin1"),
    ];
  }
  const uuid = typeof value === "string" ? parseUuid(value) : undefined;
  return uuid ? [formatUuidHex(uuid), ...spell(uuid)] : [String(value)];
}

/**
 * @param leaves a key with one of their values is data, not a name
 * @param onlyLevel only collects the texts that are inside this many lists or maps
 */
function collectReturned(json: unknown, leaves: readonly Leaf[], onlyLevel?: number): Returned {
  const sent = new Set(leaves.flatMap(({ spellings }) => spellings));
  const returned: Returned = new Map();
  const add = (name: string, text: string, level: number): void => {
    if (onlyLevel !== undefined && level !== onlyLevel) return;
    returned.getOrInsert(name, []).push(text);
  };
  const visit = (value: unknown, name: string, depth: number, level: number): void => {
    if (typeof value !== "object" || value === null) add(name, value === null ? NULL : String(value), level);
    else if (depth > MAX_DEPTH) return;
    else if ("type" in value && value.type === "Buffer" && "data" in value && isBytes(value.data))
      add(name, Buffer.from(value.data).toString("hex"), level);
    else if (Array.isArray(value)) {
      if (isBytes(value) && value.length !== 1) add(name, Buffer.from(value).toString("hex"), level);
      for (const element of value) visit(element, name, depth + 1, level + 1);
    } else
      for (const [key, inner] of Object.entries(value)) {
        const isData = sent.has(key) || key === "null";
        if (isData) add(MAP_KEY, key === "null" ? NULL : key, level + 1);
        visit(inner, isData ? name : simplifyName(key), depth + 1, isData ? level + 1 : level);
      }
  };
  visit(json, "(root)", 0, 0);
  return returned;
}

function isBytes(value: unknown): value is number[] {
  return Array.isArray(value) && value.every((byte) => Number.isInteger(byte) && byte >= -128 && byte <= 255);
}

function parseLeaf(text: string | undefined, expected: Value): Value | undefined {
  if (text === undefined || text === NULL) return text === NULL ? null : undefined;
  if (typeof expected === "boolean" && /^(true|false)$/.test(text)) return text === "true";
  return typeof expected !== "string" && !(expected instanceof Uint8Array) && /^-?\d{1,40}$/.test(text)
    ? BigInt(text)
    : text;
}
