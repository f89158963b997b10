// `npm run record-release -- NAME [CHECKOUT]`: records what a release offers in `data/NAME.json.gz`, and its results,
// IDs, suites and types in `data/NAME/`. The tests in this folder then hold every later version to it.
// Run `npm run build` in the checkout first.
// Programs in `data/NAME/` are recorded with the examples.

import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { listFilesBelow } from "../../src/live/folders/index.ts";
import { declaredExports } from "./declared-exports.ts";
import { describeTypes, SAMPLE_CODECS } from "./describe-types.ts";
import { recordFaultyRuns } from "./faulty-runs.ts";
import { LINKS, MESSAGES, SHAPES, USES_GENERATED } from "./probes.ts";
import { recordIds } from "./record-ids.ts";
import { recordResults } from "./record-results.ts";
import { recordSuites } from "./record-suites.ts";
import { addResults, type Release, readRecording, recordOnce, type TypeGraph, writeProject } from "./release.ts";
import { shapeOf } from "./shapes.ts";

const [name, checkout = "."] = process.argv.slice(2);
const root = resolve(checkout);
if (name === undefined || !existsSync(join(root, "dist"))) {
  console.error("Usage: npm run build, then npm run record-release -- NAME [CHECKOUT]");
  process.exit(2);
}
const require = createRequire(join(root, "package.json"));
const manifest = require("./package.json") as { name: string; bin: { kwire: string }; exports: Record<string, string> };

/** The release doesn't have a command or a flag. */
class NotOffered extends Error {}

async function kwire(args: string[], input = ""): Promise<string> {
  const command = [join(root, manifest.bin.kwire), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { input, encoding: "utf8", maxBuffer: 1e8 });
  if (status === 2) throw new NotOffered(`kwire ${args.join(" ")}`);
  if (status !== 0) throw new Error(`kwire ${args.join(" ")}: ${stderr}`);
  return stdout;
}

async function ifOffered<T>(record: () => Promise<T>): Promise<T[]> {
  try {
    return [await record()];
  } catch (error) {
    if (!(error instanceof NotOffered)) throw error;
    console.log(`Not in this release: ${error.message}`);
    return [];
  }
}

function filesIn(folder: string, ending: RegExp): string[] {
  return listFilesBelow(folder)
    .filter((file) => ending.test(file))
    .sort();
}

/** Returns each entry point, such as `/wire`, with its built module. */
function listModules(): [entry: string, file: string][] {
  const entries = Object.entries(manifest.exports).filter(([entry]) => !/internal|package\.json/.test(entry));
  const modules = entries.flatMap(([entry, target]) => {
    const stars = entry.endsWith("*") ? filesIn(join(root, target, ".."), /\.js$/) : [""];
    return stars.map((file) => [entry.slice(1), target].map((text) => text.replace("*", file.slice(0, -3))));
  });
  return modules.map(([entry, target]) => [entry!, join(root, target!)]);
}

function recordExports(): Release["exports"] {
  return Object.fromEntries(listModules().map(([entry, file]) => [entry, declaredExports(file)]));
}

async function recordTypes(): Promise<TypeGraph> {
  const codecs = Object.values(SAMPLE_CODECS).map((codec) => `/codecs/${codec}`);
  const modules = listModules().filter(([entry]) => !entry.startsWith("/codecs/") || codecs.includes(entry));
  const declarations = modules.map(([entry, file]) => [manifest.name + entry, file.replace(/\.js$/, ".d.ts")]);
  return describeTypes(Object.fromEntries(declarations));
}

async function recordFlags(path: string[]): Promise<Release["flags"]> {
  const hasFullHelp = (await kwire(["--help"])).includes("help --all");
  const help = await kwire(hasFullHelp ? ["help", ...path, "--all"] : [...path, "--help"]);
  // Options and commands can be in groups with other titles.
  const commands = /^Usage: .*\[command\]$/m.test(help) ? help.split("\nExamples:")[0]! : "";
  const options = [...help.matchAll(/^ {2}(?:-\w, )?(--(?!help)[\w-]+)( <)?/gm)];
  const flags = { [path.join(" ")]: options.map(([, flag, value]) => flag + (value ? "=" : "")) };
  for (const [, child] of commands.matchAll(/^ {2}(?!help)(\w[\w-]*) /gm))
    Object.assign(flags, await recordFlags([...path, child!]));
  return flags;
}

async function recordMessage(encode: string, decode: string): Promise<Release["messages"][number]> {
  const hex = (await kwire(`encode ${encode} --preset realistic`.split(" "))).trim();
  const json = await kwire(`decode ${decode} --json`.split(" "), hex);
  if (!json.includes('"records": ""')) return { encode, hex, json };
  // Kafka's own JSON has no records, so it stands for the message without them.
  const { request, response } = JSON.parse(json);
  const without = await kwire(`encode ${encode} --json -`.split(" "), JSON.stringify(request ?? response));
  return { encode, hex: without.trim(), json };
}

function recordLinks(messages: Release["messages"]): Release["links"] {
  const hasOldPath = "./edit" in manifest.exports || "./*" in manifest.exports;
  const { shareFragment } = require(`${manifest.name}/${hasOldPath ? "edit" : "internal/edit"}`);
  return LINKS.map(([index, subject, select]) => {
    const { hex } = messages[index]!;
    const doc = { subject, bytes: Buffer.from(hex, "hex"), locks: [select] };
    return { fragment: shareFragment({ doc, select }), subject, hex, select };
  });
}

async function recordPrograms(folder: string): Promise<Release["programs"]> {
  const read = (from: string, ending: RegExp): Release["programs"] =>
    Object.fromEntries(filesIn(from, ending).map((file) => [file, readFileSync(join(from, file), "utf8")]));
  await kwire([..."generate ts --messages MetadataResponse:12 --extension ts --out".split(" "), `${folder}/generated`]);
  const programs = { ...read(folder, /\.ts$/), ...read(join(root, "examples"), /(?<!\.test)\.ts$/) };
  const own = join(import.meta.dirname, "data", name!);
  if (existsSync(own)) Object.assign(programs, read(own, /^[^/]*\.ts$/));
  programs["uses-generated.ts"] = USES_GENERATED;
  const pages = [readFileSync(join(root, "README.md"), "utf8"), read(join(root, "docs"), /\.md$/)["library.md"]];
  const blocks = [...pages.join("\n").matchAll(/^```ts\n(.*?)^```/gms)];
  for (const [index, [, code]] of blocks.entries()) programs[`readme-${index + 1}.ts`] = code!;
  writeProject(folder, programs);
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(root, join(folder, "node_modules", manifest.name), "junction");
  for (const [file, code] of Object.entries(programs)) {
    // Others need a peer or a browser.
    const runsAlone = !file.includes("/") && !/node:net|\bdocument\./.test(code);
    if (runsAlone) programs[file.replace(/ts$/, "out")] = `${execFileSync(process.execPath, [file], { cwd: folder })}`;
  }
  return programs;
}

async function recordRelease(): Promise<Release> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-record-"));
  try {
    const shapes = await Promise.all(SHAPES.map((line) => ifOffered(async () => [line, await shapeOf(kwire, line)])));
    const messages = (await Promise.all(MESSAGES.map((both) => ifOffered(() => recordMessage(...both))))).flat();
    return {
      packageName: manifest.name,
      exports: recordExports(),
      flags: await recordFlags([]),
      shapes: Object.fromEntries(shapes.flat()),
      messages,
      links: recordLinks(messages),
      programs: await recordPrograms(folder),
      routes: filesIn(join(root, "site/dist"), /^(?!_\/).*\.(html|json|md|txt|lua)$/),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

await recordOnce(name, recordRelease);
await recordOnce(`${name}/types`, recordTypes);
await addResults(name, (stored) => recordResults(join(root, manifest.bin.kwire), stored));
const run = async (args: string[]) => ({ code: 0, stdout: await kwire(args) });
await recordOnce(`${name}/ids`, () => recordIds(root, run, require(manifest.name)));
if (existsSync(join(root, "adapters"))) await recordOnce(`${name}/suites`, () => recordSuites(root, run));
if (readRecording<Release>(name).flags.conformance?.includes("--baseline="))
  await recordOnce(`${name}/faulty-runs`, () => recordFaultyRuns(join(root, manifest.bin.kwire)));
