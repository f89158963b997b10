import type { Command } from "commander";
import { type Catalog, defaultCatalog } from "../../../core/catalog/index.ts";
import type { MessageSchema } from "../../../core/schema/index.ts";

/** An argument, or the value of an option. */
export interface ValuePlace {
  command: Command;
  /** What the help calls it: `version`, or `--keylog file`. */
  name: string;
  choices: readonly string[] | undefined;
}

/** Commands whose arguments can all be files. */
const READING_COMMANDS = ["decode", "encode", "explain", "diff", "send"];

/** Whether a place can have the path of a file or a folder. */
export function takesFiles({ command, name }: ValuePlace): boolean {
  if (/\b(?:file|path|folder|directory|pem)\b/.test(name.split(" ").at(-1)!)) return true;
  return !name.startsWith("--") && READING_COMMANDS.includes(command.name());
}

/**
 * Lists the values that kwire knows for a place.
 * @param typed the start of the value
 * @param before the word before it, which can be the name of a message
 */
export async function valuesAt(
  { command, name, choices }: ValuePlace,
  typed: string,
  before = "",
): Promise<readonly string[]> {
  if (choices) return choices;
  if (command.name() === "gotchas") {
    const { allGotchas } = await import("../../../inspect/gotchas/index.ts");
    return allGotchas().map(({ id }) => id);
  }
  if (name.startsWith("--print-adapter ")) {
    const { listAdapterFiles } = await import("../conformance/print-adapter.ts");
    return [...listAdapterFiles(command.name() === "codec" ? "codec" : "client").keys()];
  }
  if (name.startsWith("--scenario ")) return (await import("../../../live/faults/index.ts")).scenarioNames();
  if (/^(?:api|--api .*|--messages .*)$/.test(name)) return apiNames(defaultCatalog());
  if (command.name() === "show" && name === "name") {
    const { listFormats } = await import("../../../inspect/formats/index.ts");
    return [...messageNames(defaultCatalog(), typed), ...listFormats().map(({ slug }) => slug)];
  }
  if (/^(?:name|--as message)$/.test(name)) return messageNames(defaultCatalog(), typed);
  if (name === "error") return defaultCatalog().errors.map((error) => error.name);
  if (/^versions?$/.test(name)) return versionsOf(defaultCatalog(), before);
  if (/ releases?\b|^(?:client|broker)$/.test(name)) return defaultCatalog().history!.releases;
  return [];
}

function apiNames({ apis }: Catalog): string[] {
  return apis.map(({ name }) => name);
}

/** The names of requests and responses only appear once you type past the name of their API. */
function messageNames(catalog: Catalog, typed: string): string[] {
  const isShown = (message: MessageSchema): boolean => typed.length > (catalog.apiOf(message)?.name.length ?? -1);
  return [...apiNames(catalog), ...[...catalog.messages.values()].filter(isShown).map(({ name }) => name)];
}

function versionsOf(catalog: Catalog, name: string): string[] {
  const message = catalog.findApi(name)?.request ?? catalog.findMessage(name);
  return message ? catalog.versions(message.name).map(String) : [];
}
