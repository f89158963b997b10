import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { parseSync } from "oxc-parser";

/** A small change to the source. */
export interface Mutant {
  id: number;
  file: string;
  line: number;
  original: string;
  replacement: string;
}

/** The mutants of some files. */
export interface Instrumented {
  mutants: Mutant[];
  /** Returns the code of each file, with a switch for each of these mutants. The code calls a `Switchboard`. */
  sourcesWith(ids: ReadonlySet<number>): Map<string, string>;
}

/** Lines and columns count from 0. */
interface Position {
  line: number;
  column: number;
}

interface StrykerResult {
  files: { name: string; content: string }[];
  mutants: { id: string; fileName: string; replacement: string; location: { start: Position; end: Position } }[];
}

const WORK = join(import.meta.dirname, "../../.cache/mutants");
const STRYKER = "@stryker-mutator/instrumenter";

/** Lets Stryker make all kinds of mutants that it knows. The first call installs it. */
export async function instrument(paths: readonly string[]): Promise<Instrumented> {
  const { Instrumenter } = installed()(STRYKER);
  const logger = { debug() {}, info() {}, isDebugEnabled: () => false };
  const texts = new Map(paths.map((path) => [path, readFileSync(path, "utf8")]));
  const { files, mutants }: StrykerResult = await new Instrumenter(logger).instrument(
    [...texts].map(([name, content]) => ({ name, content, mutate: true })),
    { plugins: null, excludedMutations: [], ignorers: [], noHeader: true },
  );
  return {
    mutants: mutants.map(({ id, fileName, replacement, location: { start, end } }) => ({
      id: Number(id),
      file: fileName,
      line: start.line + 1,
      original: textBetween(texts.get(fileName)!, start, end),
      replacement,
    })),
    sourcesWith: (ids) => new Map(files.map(({ name, content }) => [name, reloadable(name, wired(content, ids))])),
  };
}

function installed(): NodeJS.Require {
  if (!existsSync(join(WORK, "node_modules/.package-lock.json"))) {
    mkdirSync(WORK, { recursive: true });
    writeFileSync(join(WORK, "package.json"), JSON.stringify({ private: true, dependencies: { [STRYKER]: "10.1.1" } }));
    execFileSync("npm", ["install", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: WORK, stdio: "pipe" });
  }
  return createRequire(join(WORK, "package.json"));
}

function textBetween(text: string, start: Position, end: Position): string {
  const lines = text.split("\n").slice(start.line, end.line + 1);
  lines.push(lines.pop()!.slice(0, end.column));
  return lines.join("\n").slice(start.column);
}

/** Replaces the calls of Stryker's helpers. */
function wired(code: string, ids: ReadonlySet<number>): string {
  return code
    .replace(/stryMutAct_9fa48\("(\d+)"\)/g, (_, id) => (ids.has(Number(id)) ? `switchboard.isOn(${id})` : "false"))
    .replace(/stryCov_9fa48\([^)]*\)/g, "switchboard.step()");
}

/** Lets a module compute its mutated constants again before each run. Otherwise, their switches would come too late. */
function reloadable(file: string, code: string): string {
  let result = code;
  for (const statement of parseSync(file, code).program.body.toReversed()) {
    const node = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
    if (node?.type !== "VariableDeclaration") continue;
    const { id, init } = node.declarations[0]!;
    const value = init ? code.slice(init.start, init.end) : "";
    if (id.type !== "Identifier" || !value.includes("switchboard.isOn")) continue;
    const declaration = `let ${id.name}; switchboard.load(() => { ${id.name} = ${value}; });`;
    result = result.slice(0, node.start) + declaration + result.slice(node.end);
  }
  return `const { switchboard } = globalThis;\n${result}`;
}
