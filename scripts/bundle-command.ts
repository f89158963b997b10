// Bundles the `kwire` command into a few files in `dist/bin/`, because loading hundreds took most of its start-up time.
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { type ChunkingContext, type Plugin, rolldown } from "rolldown";
import { lazyYaml } from "./lib/lazy-yaml.ts";
import { collectLicenses } from "./lib/licenses.ts";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const TARGET = `${ROOT}dist/bin/`;

/** On Windows, the paths of modules have backslashes. */
function isIn(path: string | undefined, folder: string): boolean {
  return path?.replaceAll("\\", "/").includes(folder) ?? false;
}

/** Commander can run sub-commands that are separate programs. kwire has none, and `child_process` is slow to load. */
const withoutPrograms: Plugin = {
  name: "without-programs",
  resolveId: (module, from) => (/child_process$/.test(module) && isIn(from, "/commander/") ? "\0none" : null),
  load: (id) => (id === "\0none" ? "export default {};" : null),
};

/** V8 reads ASCII fastest: other text takes two bytes for each character. */
function toAscii(text: string): string {
  return text.replace(/[^\0-\x7f]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

const ascii: Plugin = {
  name: "ascii",
  transform(code, id) {
    if (/String\.raw`[^`]*[^\0-\x7f]/.test(code))
      this.error(`${id}: expected only ASCII in String.raw. Bundling would corrupt other characters`);
  },
  generateBundle: (_options, files) => {
    for (const file of Object.values(files)) if (file.type === "chunk") file.code = toAscii(file.code);
  },
};

/**
 * The JSON of the catalogue becomes files, read when first used: an export of a CommonJS module can be a getter. As code,
 * Node would load and check all of it each time.
 */
const jsonAsFiles: Plugin = {
  name: "json-as-files",
  async load(id) {
    if (!/(?:catalog|finding|pattern|situation|statement)-(?:data|facts|words)\.ts$/.test(id)) return null;
    const getters = Object.entries<string>(await import(pathToFileURL(id).href)).map(([name, json]) => {
      this.emitFile({ type: "asset", fileName: `${name}.txt`, source: toAscii(json) });
      return `get ${name}() { return readFileSync(__dirname + "/${name}.txt", "latin1"); }`;
    });
    return `const { readFileSync } = require("node:fs"); module.exports = { ${getters.join(", ")} };`;
  },
};

/** fflate computes tables when it loads, and few runs need it. */
const lazyGzip: Plugin = {
  name: "lazy-gzip",
  resolveId(module, from) {
    if (module !== "fflate") return null;
    return isIn(from, "/compression/") ? "\0gzip" : { id: module, external: true };
  },
  load(id) {
    const getters = ["Inflate", "gzipSync"].map((name) => `get ${name}() { return require("fflate").${name}; }`);
    return id === "\0gzip" ? `module.exports = { ${getters.join(", ")} };` : null;
  },
};

const NETWORK =
  /src[\\/](?:live|cli[\\/]server|troubleshoot[\\/](?:reach|probe|tap|verdict))[\\/]|(?:tls-flags|flag-target)\.ts$/;
/** These are only shared widely because a wrong call looks through all names. */
const LOOK_UP =
  /src[\\/](?:inspect[\\/]encodings|troubleshoot[\\/]situations)[\\/]|(?:version-steps|layout-diff|diff-words)\.ts$/;
/** Large layers that several sub-commands need, but most never do. */
const RARE =
  /src[\\/](?:live[\\/]process|core[\\/](?:payload|mistakes|conversation)|traffic[\\/](?:tls|dissect)|troubleshoot[\\/](?:ledger|story|diagnosis))[\\/]/;

/** Whether a module is in one of these layers, or imports one through any others. */
function needsRare(id: string, context: ChunkingContext): boolean {
  const reached = new Set([id]);
  for (const module of reached) {
    if (RARE.test(module)) return true;
    for (const imported of context.getModuleInfo(module)?.importedIds ?? []) reached.add(imported);
  }
  return false;
}

const { dependencies } = JSON.parse(readFileSync(`${ROOT}package.json`, "utf8"));

const bundle = await rolldown({
  input: { kwire: `${ROOT}src/cli/main.ts` },
  platform: "node",
  // Node never loads @noble.
  external: [/^@noble\//, ...Object.keys(dependencies).filter((name) => name !== "fflate")],
  plugins: [lazyYaml, withoutPrograms, jsonAsFiles, lazyGzip, ascii],
});
const { output } = await bundle.write({
  dir: TARGET,
  // Node loads its own modules faster by `require`.
  format: "cjs",
  strict: true,
  entryFileNames: "[name].cjs",
  chunkFileNames: "[name].cjs",
  intro: ({ isEntry }) => (isEntry ? readFileSync(`${ROOT}scripts/require-node.cjs`, "utf8") : ""),
  // Files export getters, which V8 looks up at every call. It treats the values of a prototype as constants.
  footer: "module.exports = Object.create({ ...exports });",
  // Keep names for the stack traces in bug reports.
  minify: { compress: false, mangle: false, codegen: true },
  // Code that several sub-commands need goes into one file, but not if it loads Node's slow modules for networks.
  codeSplitting: {
    groups: [
      {
        debugName: "core",
        name: (id, context) => (needsRare(id, context) ? null : "core"),
        minShareCount: 4,
        test: (id) => !NETWORK.test(id) && !LOOK_UP.test(id),
      },
      { name: "dissect", minShareCount: 4, test: /src[\\/]traffic[\\/](?:tls|dissect)[\\/]/ },
      // The parser for .proto text has one importer, so it stays apart.
      { name: "payload", minShareCount: 2, test: /src[\\/]core[\\/]payload[\\/]/ },
    ],
  },
});

chmodSync(`${TARGET}kwire.cjs`, 0o755);

writeFileSync(`${TARGET}licenses.txt`, collectLicenses(output));
console.log(`${output.length} files`);
