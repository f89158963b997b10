// `node bench/edit.ts`: how long an edit takes, from the typed value to the new trace; and how much opening a large message
// costs on top of decoding it, in pairs of runs.

import { defaultCatalog } from "../src/core/catalog/index.ts";
import { decode, encode } from "../src/core/codec/index.ts";
import { applyEdit, type Edit, openDoc, placesIn, presetDoc, rootOf } from "../src/inspect/edit/index.ts";
import { largeMessages } from "./large-messages.ts";

const EDITS = 200;
const PAIRS = 15;
const PARTITIONS = 25_000;
const catalog = defaultCatalog();

function medianOf(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!;
}

function timeOf(run: () => unknown): number {
  const start = performance.now();
  run();
  return performance.now() - start;
}

const subject = { kind: "frame", api: "Metadata", direction: "response", version: 12, sizePrefix: true } as const;
let view = openDoc(catalog, presetDoc(catalog, subject, "everything"));
while (view.doc.bytes.length < 10_000)
  view = applyEdit(catalog, view, { kind: "add-element", id: "topics[0].partitions" }).view;

const edits: Record<string, (i: number) => Edit> = {
  "a number": (i) => ({ kind: "value", id: "controllerId", value: i }),
  "a string, so that sizes follow": (i) => ({ kind: "value", id: "clusterId", value: "x".repeat(1 + (i % 30)) }),
  "a byte": (i) => ({ kind: "bytes", start: 20, end: 21, bytes: Uint8Array.of(i) }),
  "one more element": () => ({ kind: "add-element", id: "brokers" }),
};

const nodes = [...placesIn(rootOf(view))].length;
console.log(
  `Metadata response v12, ${view.doc.bytes.length} bytes, ${nodes} nodes; ms, median and slowest of ${EDITS}`,
);
for (const [name, make] of Object.entries(edits)) {
  const times = Array.from({ length: EDITS }, (_, i) => timeOf(() => applyEdit(catalog, view, make(i))));
  console.log(
    `${name.padEnd(32)} ${medianOf(times).toFixed(2).padStart(8)} ${Math.max(...times)
      .toFixed(2)
      .padStart(8)}`,
  );
}

const { name, version, make } = largeMessages[0]!;
const layout = catalog.layout(name, version);
const bytes = encode(layout, make(PARTITIONS));
const doc = { subject: { kind: "message", name, version, stored: false }, bytes, locks: [] } as const;
const pairs = Array.from({ length: PAIRS }, () => ({
  decoded: timeOf(() => decode(layout, bytes)),
  opened: timeOf(() => openDoc(catalog, doc)),
}));
const decoded = medianOf(pairs.map(({ decoded }) => decoded));
const opened = medianOf(pairs.map(({ opened }) => opened));
const ratio = medianOf(pairs.map(({ decoded, opened }) => opened / decoded));
console.log(`${name} v${version}, ${bytes.length} bytes; ms, median of ${PAIRS} pairs
decode ${decoded.toFixed(0)}, openDoc ${opened.toFixed(0)}, openDoc / decode ${ratio.toFixed(2)}`);
