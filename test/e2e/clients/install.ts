// Installs an adapter as a user does. Each `file` is a path from the repository's root.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, delimiter, dirname, extname, join } from "node:path";
import { promisify } from "node:util";
import { INSTALLED as ADVICE_PACKAGES, install as installAdvicePackages } from "../troubleshoot/advice/libraries.ts";
import { installLibraries as installTapPackages, INSTALLED as TAP_PACKAGES } from "../troubleshoot/tap/clients.ts";

interface Packages {
  folder: string;
  install(): Promise<void>;
}

const ROOT = join(import.meta.dirname, "../../..");
const CACHE = join(ROOT, ".cache/adapters");
export const TAP: Packages = { folder: TAP_PACKAGES, install: installTapPackages };
export const ADVICE: Packages = { folder: ADVICE_PACKAGES, install: installAdvicePackages };
export const run = promisify(execFile);

/** Saves an adapter as `adapter.EXT`, as a user does, and returns its new folder. */
export function copyAdapter(file: string, parent = CACHE): string {
  const folder = join(parent, `${basename(dirname(file))}-${basename(file, extname(file))}`);
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(ROOT, file), join(folder, `adapter${extname(file)}`));
  return folder;
}

/** Builds in a folder, unless a build from the same inputs has finished there. */
export async function buildOnce(folder: string, inputs: string[], build: () => Promise<unknown>): Promise<void> {
  const stamp = join(folder, "built");
  const hash = createHash("sha256").update(inputs.join("\n")).digest("hex");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === hash) return;
  await build();
  writeFileSync(stamp, hash);
}

export async function prepareNode(file: string, packages: Packages): Promise<string[]> {
  await packages.install();
  const folder = copyAdapter(file, packages.folder);
  return ["env", `NODE_COMPILE_CACHE=${join(folder, "compiled")}`, process.execPath, join(folder, "adapter.mjs")];
}

export async function preparePython(file: string, packages: Packages, ...morePaths: string[]): Promise<string[]> {
  await packages.install();
  const path = [join(packages.folder, "python"), ...morePaths].join(delimiter);
  return ["env", `PYTHONPATH=${path}`, "python3", join(copyAdapter(file), "adapter.py")];
}

/** Installs Python packages into a folder of their own, and returns it. */
export async function installWithPip(name: string, requirements: string[]): Promise<string> {
  const folder = join(CACHE, name);
  await buildOnce(folder, requirements, () =>
    run("python3", ["-m", "pip", "install", "--no-compile", "--upgrade", "--target", folder, ...requirements]),
  );
  return folder;
}

/** Builds with the pinned modules. `addSources` may change the adapter's folder first. */
export async function prepareGo(file: string, addSources?: (folder: string) => Promise<void>): Promise<string[]> {
  const cwd = copyAdapter(file);
  for (const pins of ["go.mod", "go.sum"])
    copyFileSync(join(ROOT, "test/e2e/troubleshoot/advice/clients", pins), join(cwd, pins));
  await addSources?.(cwd);
  await run("go", ["build", "-buildvcs=false", "-o", "adapter"], { cwd });
  return [join(cwd, "adapter")];
}
