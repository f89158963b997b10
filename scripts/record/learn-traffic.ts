// Writes `catalog/traffic.json`: how often recorded frames have an API and version, and how large the numbers in each field
// are. `explain` recognizes bytes by that. Reads a frame per line from standard input:
// {"d": "request", "k": 3, "v": 12, "hex": "0000…", "isSweep": false}. A sweep has every version once, so it says nothing
// about how common one is.
import { readFileSync, writeFileSync } from "node:fs";
import { type Direction, defaultCatalog } from "../../src/core/catalog/index.ts";
import { PRESENCE, TAGGED_FIELDS } from "../../src/core/codec/index.ts";
import { decodeFrame } from "../../src/core/protocol/index.ts";
import { type Node, prefixOf, typeOfValue, walk } from "../../src/core/trace/index.ts";
import { encodeUtf8, fromHex } from "../../src/core/wire/index.ts";
import { classOf, classOf64, kindOfByte } from "../../src/inspect/recognize/classes.ts";
import { groupsOf } from "../../src/inspect/recognize/prices.ts";

interface Frame {
  d: Direction;
  k: number;
  v: number;
  hex: string;
  isSweep?: boolean;
}

/** Larger frames are mostly records. */
const LARGEST = 10_000;
const SWEEP_WEIGHT = 0.2;

const catalog = defaultCatalog();
const frames = readFileSync(0, "utf8")
  .trim()
  .split("\n")
  .map((line): Frame => JSON.parse(line))
  .filter(({ hex }) => hex.length <= 2 * LARGEST);

type Counts = Record<string, number>;
const apis: Record<string, Counts> = {};
const values: Record<string, Counts> = {};
const characters: number[] = Array(128).fill(0);
const bytePairs: number[] = Array(25).fill(0);

const keyOf = ({ d, k, v }: Frame): string => `${d} ${k} ${v}`;
const alike = new Map<string, number>();
for (const frame of frames) alike.set(keyOf(frame), (alike.get(keyOf(frame)) ?? 0) + 1);

for (const frame of frames) {
  const { d: direction, k, v: version, isSweep } = frame;
  const api = catalog.api(k);
  if (!isSweep) add(apis, api.name, version, 1);
  // A hundred equal heartbeats say little more about their fields than ten.
  const weight = (isSweep ? SWEEP_WEIGHT : 1) / Math.sqrt(alike.get(keyOf(frame))!);
  const bytes = fromHex(frame.hex)!;
  for (let i = 5; i < bytes.length; i++) bytePairs[kindOfByte(bytes[i - 1]!) * 5 + kindOfByte(bytes[i]!)]! += weight;
  const { root } = decodeFrame(catalog, api, direction, version, bytes);
  walk(root, (node) => count(node, weight));
}

const rounded = (_key: string, value: unknown): unknown =>
  typeof value === "number" ? Number(value.toPrecision(2)) : value;
const traffic = { apis: sorted(apis), values: sorted(values), characters, bytePairs };
writeFileSync(
  new URL("../../catalog/traffic.json", import.meta.url),
  `${JSON.stringify(traffic, rounded).replaceAll("},", "},\n")}\n`,
);
console.log(`${frames.length} frames, ${Object.keys(values).length} groups of fields`);

function count(node: Node, weight: number): void {
  const { of, value } = node;
  if (of === TAGGED_FIELDS) addValue(groupsOf("tags", ""), classOf(Number(value)), weight);
  if (of === PRESENCE.int8 || of === PRESENCE.uvarint) addValue(groupsOf("option", ""), classOf(Number(value)), weight);
  const type = typeOfValue(node);
  if (of.kind !== "field" || !type || type.kind === "struct" || value === undefined || /^RequestApi/.test(of.name))
    return;
  const groups = groupsOf(type.kind, of.name);
  if (typeof value === "bigint")
    addValue(groups, classOf64(Number(BigInt.asIntN(32, value >> 32n)), Number(BigInt.asIntN(32, value))), weight);
  else if (type.kind === "string" || type.kind === "bytes") {
    const size = value === null ? -1 : (prefixOf(node)?.value ?? 0) - (type.length === "uvarint" ? 1 : 0);
    addValue(groups, classOf(size), weight);
    if (typeof value === "string") for (const byte of encodeUtf8(value)) if (byte < 128) characters[byte]! += weight;
  } else if (type.kind === "records") addValue(groups, classOf(value === null ? -1 : node.end - node.start), weight);
  else if (value === null || typeof value === "number" || typeof value === "boolean")
    addValue(groups, classOf(value === null ? -1 : Number(value)), weight);
}

function addValue(groups: readonly string[], numberClass: number, weight: number): void {
  for (const group of groups) add(values, group, numberClass, weight);
}

function add(counts: Record<string, Counts>, name: string, key: number, weight: number): void {
  counts[name] ??= {};
  const own = counts[name];
  own[key] = (own[key] ?? 0) + weight;
}

function sorted<T>(record: Record<string, T>): Record<string, T> {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));
}
