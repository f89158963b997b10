import { existsSync, statSync } from "node:fs";
import { type Command, InvalidArgumentError, Option } from "commander";
import {
  type Api,
  type Catalog,
  type Direction,
  defaultCatalog,
  describePatchGap,
  formatVersions,
  hasPatchGap,
  releaseCatalog,
  resolveMessageName,
} from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { MessageLayout } from "../../core/layout/index.ts";
import { listFolder } from "../../live/folders/index.ts";
import type { Terminal } from "../io/terminal.ts";

/** The options that choose the message schemas of a command. */
export interface CatalogFlags {
  schemas?: string;
  addSchemas?: string;
  release?: string;
}

/** `--schemas PATH`. */
export const SCHEMAS_OPTION: Option = new Option(
  "--schemas <path>",
  "use only the message schemas in a directory, Kafka checkout or jar",
).conflicts("release");

/** `--add-schemas PATH`. */
export const ADD_SCHEMAS_OPTION: Option = new Option(
  "--add-schemas <path>",
  "add a fork's message schemas to the built-in ones",
).conflicts(["schemas", "release"]);

/** `--release RELEASE`. */
export const RELEASE_OPTION: Option = new Option("--release <release>", "use the messages of a Kafka release: 2.8");

/** Tells a user who has named a patch release that it lacks versions which kwire shows. */
export function notePatchGap(terminal: Terminal, releases: readonly (string | undefined)[]): void {
  if (releases.some(hasPatchGap)) terminal.note(`kwire uses the newest patch of each release. ${describePatchGap()}`);
}

/**
 * Opens the catalogue: kwire's own, that of a release, or one with the schemas at a path. Its warnings go to standard
 * error.
 */
export async function openCatalog(terminal: Terminal, options: CatalogFlags): Promise<Catalog> {
  notePatchGap(terminal, [options.release]);
  if (options.release !== undefined) return releaseCatalog(options.release);
  const path = options.schemas ?? options.addSchemas;
  if (path === undefined) {
    terminal.newerVersionHint = "To read the messages of a newer Kafka or a fork, pass its schemas with --add-schemas.";
    return defaultCatalog();
  }
  const { readCatalog, readExtendedCatalog } = await import("../io/schemas-path.ts");
  try {
    const { catalog, warnings } = options.schemas === undefined ? readExtendedCatalog(path) : readCatalog(path);
    if (options.schemas !== undefined)
      terminal.unknownMessageHint = "--schemas replaces the built-in schemas. To keep them, use --add-schemas.";
    for (const warning of warnings) terminal.note(warning);
    return catalog;
  } catch (error) {
    if (!hasPayloadSchemas(path)) throw error;
    const hint = "for the schemas of keys and values, use --registry FOLDER or --value-schema FILE";
    throw new KwireError("expected the schemas of Kafka's messages, got Avro or Protobuf", {
      code: "schema",
      location: path,
      hint,
    });
  }
}

function hasPayloadSchemas(path: string): boolean {
  try {
    return (statSync(path).isDirectory() ? listFolder(path) : [path]).some((name) => /\.(?:avsc|proto)$/i.test(name));
  } catch {
    return false;
  }
}

/** Whether an argument is a version: `2` or `v2`. */
export function isVersion(text: string): boolean {
  return /^v?\d{1,5}$/i.test(text);
}

/** Reads a version argument: `2` or `v2`. */
export function parseVersion(text: string): number {
  if (!isVersion(text)) throw new InvalidArgumentError("expected a version: 2 or v2");
  return Number(text.replace(/^v/i, ""));
}

/**
 * Like {@link parseVersion}, for an argument that a command parses itself.
 * @throws KwireError `usage`
 */
export function versionOf(command: string, text: string): number {
  try {
    return parseVersion(text);
  } catch (error) {
    throw usage(command, `${text}: ${(error as Error).message}`);
  }
}

/**
 * Replaces a copied name at the start of the arguments with the catalogue's name, and with its version if it has one:
 * `kmsg.FetchRequest`, `FetchRequest_v12`. Other arguments stay.
 */
export function spellName(catalog: Catalog, args: readonly string[]): readonly string[] {
  const { name, version } = (args[0] && resolveMessageName(catalog, args[0])) || {};
  if (name === undefined) return args;
  return [name, ...(version === undefined ? [] : [String(version)]), ...args.slice(1)];
}

/** Like {@link spellName}, where the first argument can be a file too. A file wins, even a missing one. */
export function spellNameOrFile(catalog: Catalog, args: readonly string[]): readonly string[] {
  const [first = ""] = args;
  return /[/\\]|\.[a-z]\w*$/.test(first) || existsSync(first) ? args : spellName(catalog, args);
}

/** Splits the value of `--as` into words, with the catalogue's name first. */
export function splitExpected(catalog: Catalog, text: string): readonly string[] {
  const words = text.trim().split(/\s+/);
  const isPlain = catalog.findApi(words[0]!) ?? catalog.findMessage(words[0]!);
  const [name = "", ...rest] = isPlain ? words : spellName(catalog, resolveMessageName(catalog, text) ? [text] : words);
  const message = isPlain ? undefined : catalog.findMessage(name);
  const api = message && catalog.apiOf(message);
  return api ? [api.name, ...rest, message.type] : [name, ...rest];
}

/** The message that a command's arguments `name` and `version` select. */
export interface NamedMessage {
  layout: MessageLayout;
  /** Its API; undefined if it isn't a request or response. */
  api: Api | undefined;
  direction: Direction;
  /** Whether the name was that of the API, not of the message. */
  byApi: boolean;
}

/**
 * Looks up a message by its own name or its API's. An API's name selects the request, or the response if `response` is
 * set.
 * @throws KwireError that lists the known names or versions if one is unknown or missing; `usage` if `response` is set
 * and the name isn't an API's
 */
export function findNamedMessage(
  catalog: Catalog,
  command: string,
  name: string,
  version: number | undefined,
  response = false,
): NamedMessage {
  const named = catalog.findApi(name);
  const message = named ? undefined : catalog.findMessage(name);
  const schema = message ?? catalog.api(name)[response ? "response" : "request"];
  if (response && schema.type !== "response") throw usage(command, `--response needs an API name, got ${schema.name}`);
  if (version === undefined)
    throw usage(command, `${schema.name} needs a version: ${formatVersions(catalog.versions(schema.name))}`);
  const direction = schema.type === "response" ? "response" : "request";
  const layout = catalog.layout(schema.name, version);
  return { layout, api: named ?? catalog.apiOf(schema), direction, byApi: named !== undefined };
}

/** Returns the error for invalid arguments. */
export function usage(command: string, reason: string): KwireError {
  return new KwireError(reason, { code: "usage", hint: `see kwire ${command} --help` });
}

/** Collects the names in an option that has commas, and that you can repeat. */
export function addNames(text: string, earlier: readonly string[] = []): string[] {
  return [...earlier, ...text.split(",").map((name) => name.trim())];
}

/** Collects the values of an option that you can repeat. */
export function collect(value: string, earlier: string[] = []): string[] {
  return [...earlier, value];
}

/** Counts the words after `--`, which Commander drops. Undefined if there is no `--`. */
export function countProgramWords(command: Command): number | undefined {
  const { rawArgs } = command.parent as Command & { rawArgs: string[] };
  const at = rawArgs.indexOf("--");
  return at < 0 ? undefined : rawArgs.length - at - 1;
}
