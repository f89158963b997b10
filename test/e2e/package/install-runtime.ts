import { mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { outputOf } from "./packed.ts";

/** Installs a release of `node`, `bun` or `deno` from npm under a folder, and returns the path of its program. */
export async function installRuntime(name: string, release: string, folder: string): Promise<string> {
  const cwd = join(folder, `${name}-${release}`);
  mkdirSync(cwd);
  // Its program is fetched by the package's script.
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ private: true, allowScripts: { [name]: true } }));
  await outputOf("npm", ["install", "--no-audit", "--no-fund", `${name}@${release}`], { cwd });
  return realpathSync(join(cwd, "node_modules/.bin", name));
}
