// Tests that start a process use the build if it's current. Otherwise they use the sources, which start slower.
import { spawnSync } from "node:child_process";
import { pathToFileURL } from "node:url";
import { isPackageCurrent } from "../scripts/lib/build-stamps.mjs";
import { ROOT } from "../scripts/lib/repository.mjs";
import type { Run } from "./cli/run.ts";

const IS_BUILT = isPackageCurrent();

/** The file that starts the command. */
export const MAIN = ROOT + (IS_BUILT ? "dist/bin/kwire.cjs" : "src/cli/main.ts");

/** Runs `kwire` in a process of its own, for tests that need one. */
export function kwireProcess(args: readonly string[], input: string | Uint8Array = ""): Run {
  const { stdout, stderr, status } = spawnSync(process.execPath, [MAIN, ...args], { input, maxBuffer: 2 ** 26 });
  return { stdout: stdout.toString(), stderr: stderr.toString(), code: status };
}

/** Rewrites a program's imports of `kafka-wire` so that they load this checkout. */
export function importFromCheckout(program: string): string {
  return program.replace(/"kafka-wire(?:\/(\w+))?"/g, (_, name = "index") => {
    const file = IS_BUILT ? `dist/public/${name}.js` : `src/public/${name}.ts`;
    return `"${pathToFileURL(ROOT + file)}"`;
  });
}
