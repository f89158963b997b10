// Runs a copy of a program with one release of its library, and with or without a remedy.
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildOnce, run } from "../../test/e2e/clients/install.ts";
import type { Attempt } from "../client-losses/count-failures.ts";
import type { Edit, Program } from "./programs.ts";

const SOURCES = join(import.meta.dirname, "../../examples/losses");
const CACHE = join(import.meta.dirname, "../../.cache/client-programs");

/** Installs a release, and returns a function that runs the program once. */
export async function prepareAttempt(program: Program, release: string, broker: string): Promise<Attempt> {
  const folder = await installRelease(program, release);
  const interpreter = isPython(program) ? "python3" : process.execPath;
  return async (remedyId) => {
    const copy = writeCopy(program, remedyId, folder);
    const { stdout, stderr, status } = spawnSync(interpreter, [copy, broker], { encoding: "utf8", timeout: 300_000 });
    if (status === 1 && /^Reproduced: /m.test(stderr)) return true;
    if (status === 0 && /^Not reproduced: /m.test(stdout)) return false;
    throw new Error(`${copy} ended without a verdict:\n${stderr}`);
  };
}

/** Returns the folder in which a program finds that release. */
async function installRelease(program: Program, release: string): Promise<string> {
  const { packageName } = program;
  const folder = join(CACHE, packageName, release);
  const pip = ["-m", "pip", "install", "--no-compile", "--upgrade", "--target", folder, `${packageName}==${release}`];
  const npm = ["install", "--no-audit", "--prefix", folder, `${packageName}@${release}`];
  mkdirSync(folder, { recursive: true });
  await buildOnce(folder, [packageName, release], () => (isPython(program) ? run("python3", pip) : run("npm", npm)));
  return folder;
}

function writeCopy({ file, singleTry, remedies }: Program, remedyId: string | undefined, folder: string): string {
  const copy = join(folder, remedyId ? `${remedyId}-${file}` : file);
  const edits = remedyId ? [...remedies[remedyId]!] : [];
  if (singleTry) edits.push(singleTry);
  const source = readFileSync(join(SOURCES, file), "utf8");
  writeFileSync(copy, edits.reduce(applyEdit, source));
  return copy;
}

function applyEdit(source: string, [before, after]: Edit): string {
  const parts = source.split(before);
  if (parts.length !== 2) throw new Error(`expected "${before}" once in the program, got it ${parts.length - 1} times`);
  return parts.join(after);
}

function isPython({ file }: Program): boolean {
  return file.endsWith(".py");
}
