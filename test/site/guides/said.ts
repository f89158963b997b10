import { kindOf, type Node } from "../../../src/core/trace/index.ts";
import { readingOf } from "../../../src/inspect/render/index.ts";

/** What the guides call values that say nothing to a reader. */
const NICKNAMES: Readonly<Record<string, string>> = {
  "5L6g3nShT-eMCtK--X86sw": "orders",
  "my-app-0b6f1c9e-3a57-4d21-9c84-7e52d8a1f603": "you",
  3576: "all",
};

/** The ways in which a guide can say a field's value: `30 seconds` for 30000, `none` for null. */
export function saidOf(node: Node, parent: Node | undefined): string[] {
  const { value, notes } = node;
  const [name, shown] = readingOf(node, parent);
  const said = [shown, shown.replace(/^×|"/g, ""), String(value)];
  if (notes?.symbol) said.push(notes.symbol.toLowerCase());
  if (String(value) in NICKNAMES) said.push(NICKNAMES[String(value)]!);
  if (kindOf(node) === "presence") said.push(Number(value) > 0 ? "yes" : "none");
  if (typeof value === "boolean") said.push(value ? "yes" : "no");
  // Attributes of SCRAM: `i=4096`.
  if (typeof value === "string") said.push(value.replace(/^\w=/, ""));
  if (typeof value === "number" || typeof value === "bigint") said.push(...numberSaid(Number(value), name));
  if (isNothing(node, said)) said.push("none");
  return said;
}

function isNothing(node: Node, [shown]: readonly string[]): boolean {
  const isEmpty =
    kindOf(node) === "length" ? /^(?:×?0|null)$/.test(shown!) : /^(?:"")?$|^0 bytes$|^all zeros$/.test(shown!);
  return node.value === null || isEmpty;
}

function numberSaid(value: number, name: string): string[] {
  const said = [value.toLocaleString("en"), `+${value}`];
  if (value < 0) said.push("none", "null");
  if (/timestamp$/.test(name)) said.push(new Date(value).toISOString().slice(11, 23));
  if (/Bytes$/.test(name)) said.push(`${value / 2 ** 20} MB`);
  if (/(?:Ms|delta)$/.test(name))
    for (const [unit, size] of Object.entries({ ms: 1, second: 1000, minute: 60_000, hour: 3_600_000 }))
      said.push(`${value / size} ${unit}`, `${value / size} ${unit}s`, `+${value / size} ${unit}`);
  return said;
}

/** The parts of a stated value, without the words around them: `7, epoch 0` says 7 and 0. */
export function partsOf(value: string): string[] {
  return value
    .split(/, |: | to |(?<=[a-z]):(?=\d)/)
    .map((part) => part.replace(/^(?:ID|epoch|offset|leader) | (?:records|yet)$/g, ""));
}
