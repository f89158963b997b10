#!/usr/bin/env node
// Starts the packed command, and keeps its compiled code for the next start. Node's own cache has only the top level of each
// file, and Node 20 has no cache. `bundle-command.ts` builds `dist/bin/kwire.cjs` from this file.
import { lstatSync, mkdirSync, readFileSync, renameSync, unlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { Script } from "node:vm";
import type { start } from "../src/cli/start.ts";

/** A hash of the command's code. V8 only compares the length. */
declare const BUILD_ID: string;

const modules = new Map<string, { exports: unknown }>();
const folder = process.env.NODE_DISABLE_COMPILE_CACHE ? undefined : attempt(privateFolder);

(load("./start.cjs") as { start: typeof start }).start(process);

function load(name: string): unknown {
  if (!name.startsWith("./")) return require(name);
  let loaded = modules.get(name);
  if (!loaded) {
    loaded = { exports: {} };
    modules.set(name, loaded);
    compile(name.slice(2)).runInThisContext()(loaded.exports, load, loaded, __dirname, __filename);
  }
  return loaded.exports;
}

function compile(name: string): Script {
  const filename = `${__dirname}/${name}`;
  const source = `(function (exports, require, module, __dirname, __filename) {${readFileSync(filename, "utf8")}\n})`;
  if (folder === undefined) return new Script(source, { filename });
  const path = `${folder}/${BUILD_ID}-${process.version}-${process.arch}-${name}.cache`;
  const cachedData = attempt(() => readFileSync(path));
  if (!cachedData) return attempt(() => compileAndSave(source, filename, path)) ?? new Script(source, { filename });
  const script = new Script(source, { filename, cachedData });
  // It may be from a run with other V8 options. The next run writes it again.
  if (script.cachedDataRejected) attempt(() => unlinkSync(path));
  return script;
}

/** Compiles every function. V8 would otherwise wait for its first call. */
function compileAndSave(source: string, filename: string, path: string): Script {
  const { setFlagsFromString } = process.getBuiltinModule("node:v8");
  setFlagsFromString("--no-lazy");
  const script = new Script(source, { filename });
  setFlagsFromString("--lazy");
  // V8 trusts these bytes, so no other process may see half of them.
  writeFileSync(`${path}.${process.pid}`, script.createCachedData(), { flush: true });
  renameSync(`${path}.${process.pid}`, path);
  return script;
}

/** Returns undefined if other users could put code into the folder. On Windows, each user has a temporary folder. */
function privateFolder(): string | undefined {
  const user = process.getuid?.();
  const path = `${tmpdir()}/kwire-code-${user ?? 0}`;
  mkdirSync(path, { recursive: true, mode: 0o700 });
  const { uid, mode } = lstatSync(path);
  return user === undefined || (uid === user && mode === 0o4_0700) ? path : undefined;
}

/** The command also works without its cache. */
function attempt<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch {
    return undefined;
  }
}
