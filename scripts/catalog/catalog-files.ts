import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "../../src/live/folders/index.ts";
import type { ErrorCode } from "./error-codes.ts";
import { type KipsByVersion, kipsByVersion, mergeKips } from "./kips.ts";
import { messageHistory, place, type ReleaseSchemas, type SchemaForm } from "./message-history.ts";

/** The data from Kafka's releases that goes into the catalogue. */
export interface ReleaseFacts {
  /** Releases, oldest first. */
  releases: readonly ReleaseSchemas[];
  /** The newest release in full: `4.4.0`. */
  newest: string;
  /** Error codes of the newest release. */
  errors: readonly ErrorCode[];
}

/** Folders that contain only generated files. */
const OWN_FOLDERS = ["schemas", "past"];

/**
 * Returns the generated files of `catalog/` by path. The order of a release's schemas doesn't matter: the bytes are
 * always the same.
 */
export function catalogFiles({ releases, newest, errors }: ReleaseFacts): Map<string, string> {
  const history = [...messageHistory(releases)];
  const kips = history
    .map(([name, forms]) => [name, kipsOf(forms)] as const)
    .filter(([, versions]) => Object.keys(versions).length > 0);
  const codes = [...errors].sort((a, b) => a.code - b.code);
  return new Map([
    ...history.map(([name, forms]) => [`schemas/${name}.json`, forms.at(-1)!.text] as const),
    ...history
      .filter(([, forms]) => forms.length > 1)
      .map(([name, forms]) => [`past/${name}.json`, pastText(forms.slice(0, -1))] as const),
    ["sources.json", sourcesText({ releases, newest, history })],
    ["kips.json", `{\n${entries(kips)}\n}\n`],
    ["errors.json", `[\n${codes.map((code) => `  ${JSON.stringify(code)}`).join(",\n")}\n]\n`],
  ]);
}

/**
 * Returns the KIPs in the comments of all releases. If two releases name KIPs for the same version, the newer one is
 * used.
 */
function kipsOf(forms: readonly SchemaForm[]): KipsByVersion {
  return mergeKips(forms.map(({ source }) => kipsByVersion(source.schema.source.text)));
}

/** Returns older forms, newest first: `[{ "first": "2.3", "last": "2.6", "schema": {…} }]`. */
function pastText(forms: readonly SchemaForm[]): string {
  const items = forms.toReversed().map(({ first, last, text }) => {
    const schema = text.trimEnd().replaceAll("\n", "\n  ");
    return `  { "first": ${JSON.stringify(first)}, "last": ${JSON.stringify(last)}, "schema": ${schema} }`;
  });
  return `[\n${items.join(",\n")}\n]\n`;
}

/**
 * Updates a directory: writes files that changed, and removes old files from the generated folders. Other files, such
 * as `descriptions/` and `texts/`, aren't touched.
 * @returns the paths that were written or removed
 */
export function writeCatalogFiles(directory: string, files: ReadonlyMap<string, string>): string[] {
  const changed: string[] = [];
  for (const folder of OWN_FOLDERS) {
    mkdirSync(join(directory, folder), { recursive: true });
    for (const file of listFolder(join(directory, folder))) {
      const path = `${folder}/${file}`;
      if (files.has(path)) continue;
      rmSync(join(directory, path));
      changed.push(path);
    }
  }
  for (const [path, text] of files) {
    const target = join(directory, path);
    if (existsSync(target) && readFileSync(target, "utf8") === text) continue;
    writeFileSync(target, text);
    changed.push(path);
  }
  return changed;
}

/** Returns the list of releases, and the jar and releases of each message's newest form. */
function sourcesText(facts: {
  releases: readonly ReleaseSchemas[];
  newest: string;
  history: readonly (readonly [string, readonly SchemaForm[]])[];
}): string {
  const messages = facts.history.map(([name, forms]) => {
    const { first, last, source } = forms.at(-1)!;
    return [name, { file: place(source), first, last }] as const;
  });
  const releases = JSON.stringify(facts.releases.map(({ release }) => release)).replaceAll(",", ", ");
  const head = `  "newest": ${JSON.stringify(facts.newest)},\n  "releases": ${releases}`;
  return `{\n${head},\n  "messages": {\n${entries(messages, "    ")}\n  }\n}\n`;
}

/** Writes each entry of an object on its own line. */
function entries(pairs: readonly (readonly [string, unknown])[], indent = "  "): string {
  return pairs.map(([name, value]) => `${indent}${JSON.stringify(name)}: ${JSON.stringify(value)}`).join(",\n");
}
