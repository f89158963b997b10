// Lists the warnings and errors in the sources of the clients and the broker, and counts those that nobody has read.
// It downloads the sources with Maven, npm, pip and Go, and updates catalog/statements/.
//   npm run script -- record/statements [PROGRAM...]                       the counts
//   npm run script -- record/statements PROGRAM --unread [--max N]         unread statements with their numbers and their code
//   npm run script -- record/statements PROGRAM --find TEXT                statements with this text or label
//   npm run script -- record/statements PROGRAM --label < LINES            a line is "12 14-16 LABEL"
//   npm run script -- record/statements PROGRAM --conflicts                statements that `explain` answers against their label
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { explain } from "../../src/troubleshoot/explain/index.ts";
import { findSituation, follows, type Program } from "../../src/troubleshoot/situations/index.ts";
import { INTERNAL, type Labels, readLabels, writeLabels } from "./statements/labels.ts";
import { type Call, listStatements, type Statement } from "./statements/list.ts";
import { SOURCES } from "./statements/sources.ts";
import { HOLE } from "./statements/templates.ts";

const LINES_BEFORE = 7;
const LINES_AFTER = 2;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    unread: { type: "boolean" },
    max: { type: "string", default: "40" },
    find: { type: "string" },
    label: { type: "boolean" },
    conflicts: { type: "boolean" },
  },
});
const programs = Object.keys(SOURCES);
const stranger = positionals.find((name) => !programs.includes(name));
if (stranger) throw new Error(`expected one of ${programs.join(", ")}, got "${stranger}"`);

const catalog = defaultCatalog();
const counts: Record<string, object> = {};
for (const program of (positionals.length > 0 ? positionals : programs) as Program[]) {
  const statements = listStatements(program);
  const labels = readLabels(program);
  if (values.label) applyLines(readFileSync(0, "utf8"), statements, labels);
  writeLabels(program, statements, labels);

  for (const statement of selected(statements, labels))
    print(statements.indexOf(statement), statement, labels.get(statement.key));
  const read = statements.flatMap(({ key }) => labels.get(key) ?? []);
  const internal = read.filter((label) => label === INTERNAL).length;
  const left = statements.length - read.length;
  counts[program] = { statements: statements.length, "with a situation": read.length - internal, internal, left };
}
console.table(counts);

function selected(statements: readonly Statement[], labels: Labels): readonly Statement[] {
  const { unread, max, find, conflicts } = values;
  if (unread) return statements.filter(({ key }) => !labels.has(key)).slice(0, Number(max));
  if (conflicts) return statements.filter((statement) => isConflict(statement, labels.get(statement.key)));
  if (find === undefined) return [];
  return statements.filter(({ key, calls }) => labels.get(key) === find || calls[0]!.template.includes(find));
}

function applyLines(text: string, statements: readonly Statement[], labels: Labels): void {
  for (const line of text.split("\n").filter((own) => own.trim() !== "")) {
    const ranges = line.trim().split(/\s+/);
    const label = ranges.pop()!;
    for (const range of ranges) {
      const [first = Number.NaN, last = first] = range.split("-").map(Number);
      if (!statements[first] || !statements[last]) throw new Error(`expected numbers of statements, got "${line}"`);
      for (let at = first; at <= last; at++) labels.set(statements[at]!.key, label);
    }
  }
}

/** Returns the situation that `explain` gives a statement, unless that is a guess. */
function answerTo({ calls }: Statement): string | undefined {
  const { thrown = "", template } = calls[0]!;
  const { situation, certainty } = explain(catalog, `kafka ${thrown}: ${template.replaceAll(HOLE, "1")}`).verdicts[0]!;
  return certainty === "possible" ? undefined : situation?.id;
}

/** An answer may be more general than the label, or name a special case of it. */
function isConflict(statement: Statement, label: string | undefined): boolean {
  const [answer, labelled] = [answerTo(statement), label].map((id) => findSituation(id ?? ""));
  if (!answer || label === undefined || answer === labelled || answer.wraps) return false;
  return !labelled || !(follows(answer, labelled) || follows(labelled, answer));
}

function print(number: number, statement: Statement, label: string | undefined): void {
  const { phrases, calls } = statement;
  const [call] = calls as [Call];
  const answer = answerTo(statement);
  const others = new Set(calls.filter(({ folder }) => folder === call.folder).map(({ template }) => template));
  others.delete(call.template);
  console.log(`## ${number} ${call.path}:${call.line} [${phrases.join(" … ")}]${label ? ` label: ${label}` : ""}`);
  if (answer) console.log(`explain says: ${answer}`);
  for (const other of others) console.log(`also: ${other}`);
  if (values.conflicts) return void console.log(call.template);
  const lines = readFileSync(`${call.folder}/${call.path}`, "utf8").split("\n");
  const code = lines.slice(Math.max(0, call.line - 1 - LINES_BEFORE), call.line + LINES_AFTER);
  console.log(code.map((line) => line.trim()).join(" "));
}
