import { type Command, Option } from "commander";
import { type Catalog, formatVersions } from "../../core/catalog/index.ts";
import type { MessageSchema } from "../../core/schema/index.ts";
import { currentVersions, renameOfApi } from "../../inspect/render/index.ts";
import { table } from "../io/table.ts";
import type { Terminal } from "../io/terminal.ts";
import { ADD_SCHEMAS_OPTION, type CatalogFlags, openCatalog, RELEASE_OPTION, SCHEMAS_OPTION } from "./arguments.ts";

interface ListOptions extends CatalogFlags {
  listener?: string;
  messages?: boolean;
  removed?: boolean;
  json?: boolean;
}

/** Adds `kwire list`. */
export function addList(program: Command, terminal: Terminal): void {
  program
    .command("list")
    .description("List the APIs, or every message with --messages.")
    .option("--messages", "list every message, including headers, data, metadata and coordinator records")
    .addOption(
      new Option("--listener <name>", "only the APIs of this listener")
        .choices(["broker", "controller", "zkBroker"])
        .conflicts("messages"),
    )
    .option("--removed", "include removed versions and old names, with the release that ended them")
    .option("--json", "print JSON")
    .addOption(SCHEMAS_OPTION)
    .addOption(ADD_SCHEMAS_OPTION)
    .addOption(RELEASE_OPTION)
    .addHelpText(
      "after",
      "\nExamples:\n  kwire list\n  kwire list --listener controller\n  kwire list --messages --json\n  kwire list --removed\n  kwire list --release 2.8",
    )
    .action(async (options: ListOptions) => {
      const catalog = await openCatalog(terminal, options);
      const rows = options.messages
        ? messageRows(catalog, options.removed)
        : apiRows(catalog, options.listener, options.removed);
      await (options.json ? terminal.writeJson(rows) : terminal.print(table(rows, terminal.columns)));
    });
}

function apiRows(catalog: Catalog, listener: string | undefined, withPast = false) {
  return (withPast ? [...catalog.apis, ...catalog.pastApis] : catalog.liveApis)
    .filter((api) => listener === undefined || api.listeners.includes(listener))
    .map((api) => {
      const rename = renameOfApi(catalog, api);
      return {
        key: api.apiKey,
        name: api.name,
        ...versionColumns(catalog, api.request, withPast),
        flexible: flexibleVersions(catalog, api.request),
        listeners: api.listeners.join(","),
        ...(withPast && { renamed: rename ? `${rename.api.name} in ${rename.release}` : "" }),
      };
    });
}

function messageRows(catalog: Catalog, withPast = false) {
  const past = withPast ? catalog.pastMessages : [];
  return [...catalog.messages.values(), ...past].map((schema) => {
    const rename = catalog.history?.renameOf(schema.name);
    return {
      name: schema.name,
      type: schema.type,
      key: schema.apiKey ?? "",
      ...versionColumns(catalog, schema, withPast),
      flexible: flexibleVersions(catalog, schema),
      ...(withPast && { renamed: rename ? `${rename.name} in ${rename.release}` : "" }),
    };
  });
}

/** Kafka empties the schema of a removed API. So this takes the last one with versions, if the catalogue has it. */
function flexibleVersions(catalog: Catalog, schema: MessageSchema): string {
  const newest = catalog.versions(schema.name).at(-1);
  const isEmptied = schema.validVersions.isEmpty && newest !== undefined;
  return String((isEmptied ? catalog.schema(schema.name, newest) : schema).flexibleVersions);
}

/** Returns the current versions and, if requested, the removed ones with the release that removed them. */
function versionColumns(catalog: Catalog, { name }: MessageSchema, withPast: boolean) {
  const versions = String(currentVersions(catalog, name));
  if (!withPast) return { versions };
  const byRelease = new Map<string, number[]>();
  for (const version of catalog.versions(name)) {
    const release = catalog.releasesOf(name, version)?.removedIn;
    if (release !== undefined) byRelease.set(release, [...(byRelease.get(release) ?? []), version]);
  }
  const lost = [...byRelease].map(([release, removed]) => `${formatVersions(removed)} in ${release}`);
  return { versions, removed: lost.join("; ") };
}
