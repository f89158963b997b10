// Records the state of the files that a build read and wrote, so that `./kwire` can tell whether any has changed since.
// Plain JavaScript, because `./kwire` loads it at each start, and Node needs time to strip types.
import { createRequire } from "node:module";
import { dirname, posix } from "node:path";
import { ROOT } from "./repository.mjs";

const require = createRequire(import.meta.url);
/** @type {typeof import("node:fs")} An import would also load Node's streams, at each start of `./kwire`. */
const { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } = require("node:fs");

const STAMPS = `${ROOT}.cache/stamps/`;
const CATALOG_FOLDERS = ["catalog", "scripts/catalog", "src/core/library-outcomes", "src/generate/wireshark/lua"];
const MANIFESTS = ["package.json", "package-lock.json", "node_modules/.package-lock.json", "tsconfig.json"];
/** The command reads `scenarios/` and `adapters/` when it runs, so they aren't in the bundle. */
const COMMAND_SOURCES = ["src", "catalog", "scripts", ...MANIFESTS];
/** The folders that each stamp covers. `npm start` only builds the command. */
const BUNDLES = { command: ["dist/bin"], package: ["dist/bin", "dist/public", "dist/chunks"] };
/** @type {string[]} The modules that `scripts/bundle-catalog.ts` writes. */
const GENERATED = readFileSync(`${ROOT}.gitignore`, "utf8").match(/^src\/\S+/gm) ?? [];
const CHANGED_BY_GENERATOR = new Set([...GENERATED, ...GENERATED.map(dirname)]);
const READ_ONLY_ERRORS = ["EACCES", "EPERM", "EROFS"];

/** @type {() => string[]} Returns what the generator reads, and all modules that it imports. */
function listCatalogSources() {
  const modules = new Set(["scripts/bundle-catalog.ts"]);
  for (const path of modules) {
    if (GENERATED.includes(path) || !existsSync(ROOT + path)) continue;
    for (const [target] of readFileSync(ROOT + path, "utf8").matchAll(/(?<=(?:from |import[ (])")\.[^"]+\.\w+(?=")/g))
      modules.add(posix.join(path, "..", target));
  }
  return [...CATALOG_FOLDERS, ...modules];
}

/**
 * Returns a line for each file and folder. It has the ctime, because `cp -p` and `tar` can restore an mtime.
 * @param {readonly string[]} paths
 * @param {ReadonlySet<string>} [omitted] these get no line, but the files in them do
 * @returns {string}
 */
function describe(paths, omitted) {
  let lines = "";
  const queue = [...paths];
  for (const path of queue) {
    const stats = statSync(ROOT + path, { throwIfNoEntry: false });
    if (!omitted?.has(path)) lines += `${path} ${stats?.ino} ${stats?.size} ${stats?.ctimeMs}\n`;
    if (stats?.isDirectory()) for (const name of readdirSync(ROOT + path)) queue.push(`${path}/${name}`);
  }
  return lines;
}

/** @type {(sources: string[], bundle: string[]) => string} */
function describeBuild(sources, bundle) {
  return describe(sources, CHANGED_BY_GENERATOR) + describe(GENERATED) + describe(bundle);
}

/** @type {(bundle: string[]) => string} Hashes the sources and a bundle. That is slower than `describe`, but a copy has the same hash. */
function hashBuild(bundle) {
  /** @type {typeof import("node:crypto")} */
  const { createHash } = require("node:crypto");
  /** @type {typeof import("../../src/core/text/macos-files.ts")} */
  const { isAddedByMacos } = require("../../src/core/text/macos-files.ts");
  const hash = createHash("sha256");
  const queue = [...COMMAND_SOURCES, ...bundle];
  for (const path of queue) {
    if (isAddedByMacos(path)) continue;
    const stats = statSync(ROOT + path, { throwIfNoEntry: false });
    if (stats?.isFile()) hash.update(`${path} ${stats.size}\n`).update(readFileSync(ROOT + path));
    if (stats?.isDirectory()) for (const name of readdirSync(ROOT + path).sort()) queue.push(`${path}/${name}`);
  }
  return hash.digest("hex");
}

/** @type {(name: string, state: string) => void} A stamp only saves time, so a read-only checkout goes on without it. */
function writeStamp(name, state) {
  try {
    mkdirSync(STAMPS, { recursive: true });
    writeFileSync(STAMPS + name, state);
  } catch (error) {
    const { code = "" } = /** @type {NodeJS.ErrnoException} */ (error);
    if (!READ_ONLY_ERRORS.includes(code)) throw error;
  }
}

/** @type {(name: string, readState: () => string) => boolean} */
function matchesStamp(name, readState) {
  try {
    return readFileSync(STAMPS + name, "utf8") === readState();
  } catch {
    // There is no stamp, or a folder has just been deleted.
    return false;
  }
}

/** @type {() => boolean} Whether the generated modules are up to date. */
export const isCatalogCurrent = () => matchesStamp("catalog", () => describeBuild(listCatalogSources(), []));

/** @type {() => boolean} */
const isCommandUntouched = () => matchesStamp("command", () => describeBuild(COMMAND_SOURCES, BUNDLES.command));

/** @type {() => boolean} Whether `dist/bin/` is up to date. */
export const isCommandCurrent = () =>
  isCommandUntouched() || matchesStamp("command-hash", () => hashBuild(BUNDLES.command));

/** @type {() => boolean} Whether `dist/bin/` and the library are up to date. */
export const isPackageCurrent = () => matchesStamp("package-hash", () => hashBuild(BUNDLES.package));

/**
 * Generates the catalogue's modules and stamps them. It looks at the sources first, so an edit during the build counts.
 * @param {() => Promise<boolean>} generate returns whether it succeeded
 * @returns {Promise<((built: keyof typeof BUNDLES) => void) | undefined>} on success, a function to call after the build, to stamp it
 */
export async function generateAndStamp(generate) {
  const catalogSources = describe(listCatalogSources(), CHANGED_BY_GENERATOR);
  const commandSources = describe(COMMAND_SOURCES, CHANGED_BY_GENERATOR);
  if (!(await generate())) return undefined;
  const generated = describe(GENERATED);
  writeStamp("catalog", catalogSources + generated);
  return (built) => {
    writeStamp("command", commandSources + generated + describe(BUNDLES.command));
    // The package includes the command.
    for (const name of built === "package" ? /** @type {const} */ (["command", built]) : [built]) {
      const hash = hashBuild(BUNDLES[name]);
      // After an edit during the build, the hash would be that of other sources than the bundle's.
      if (isCommandUntouched()) writeStamp(`${name}-hash`, hash);
    }
  };
}
