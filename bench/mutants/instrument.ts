import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { ROOT } from "../../scripts/lib/repository.mjs";

/** A small change to the source. */
export interface Mutant {
  /** Unique among all files. */
  id: string;
  file: string;
  line: number;
  original: string;
  replacement: string;
}

/** The mutants of a file. */
export interface Instrumented {
  mutants: Mutant[];
  /** Returns the file's code, with a switch for each of these mutants. The code calls a `Switchboard`. */
  codeWith(ids: ReadonlySet<string>): string;
}

/** Lines and columns count from 0. */
interface Position {
  line: number;
  column: number;
}

interface StrykerResult {
  files: { content: string }[];
  mutants: { id: string; replacement: string; location: { start: Position; end: Position } }[];
}

const WORK = join(ROOT, ".cache/mutants");
const STRYKER = "@stryker-mutator/instrumenter";
const STRYKER_VERSION = "10.1.1";

/** Lets Stryker make all kinds of mutants that it knows. The first call installs it. */
export async function instrument(file: string): Promise<Instrumented> {
  const text = readFileSync(join(ROOT, file), "utf8");
  const { files, mutants } = await runStryker(text);
  return {
    mutants: mutants.map(({ id, replacement, location: { start, end } }) => ({
      id: `${file}#${id}`,
      file,
      line: start.line + 1,
      original: textBetween(text, start, end),
      replacement,
    })),
    codeWith: (ids) => connectToSwitchboard(files[0]!.content, file, ids),
  };
}

/** Returns a line with the mutant's place and change. */
export function describeMutant({ file, line, original, replacement }: Mutant, isReached: boolean): string {
  const shorten = (code: string): string => code.replace(/\s+/g, " ").replace(/(?<=^.{70}).+/, "…");
  return `${file}:${line}${isReached ? "" : " (not reached)"}  ${shorten(original)}  →  ${shorten(replacement)}`;
}

/** Stryker needs a minute for some hundred files, so its results are kept. */
async function runStryker(content: string): Promise<StrykerResult> {
  const cached = join(WORK, `${hash("sha1", STRYKER_VERSION + content)}.json`);
  if (existsSync(cached)) return JSON.parse(readFileSync(cached, "utf8"));
  const { Instrumenter } = installStryker()(STRYKER);
  const logger = { debug() {}, info() {}, isDebugEnabled: () => false };
  const result: StrykerResult = await new Instrumenter(logger).instrument(
    [{ name: "source.ts", content, mutate: true }],
    { plugins: null, excludedMutations: [], ignorers: [], noHeader: true },
  );
  writeFileSync(cached, JSON.stringify(result));
  return result;
}

function installStryker(): NodeJS.Require {
  if (!existsSync(join(WORK, "node_modules/.package-lock.json"))) {
    mkdirSync(WORK, { recursive: true });
    const manifest = { private: true, dependencies: { [STRYKER]: STRYKER_VERSION } };
    writeFileSync(join(WORK, "package.json"), JSON.stringify(manifest));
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
function connectToSwitchboard(code: string, file: string, ids: ReadonlySet<string>): string {
  const switchOf = (id: string): string => (ids.has(id) ? `switchboard.isOn(${JSON.stringify(id)})` : "false");
  return code
    .replace(/stryMutAct_9fa48\("(\d+)"\)/g, (_, number) => switchOf(`${file}#${number}`))
    .replace(/stryCov_9fa48\([^)]*\)/g, "switchboard.step()");
}
