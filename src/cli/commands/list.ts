import { type Command, Option } from "commander";
import { type Catalog, formatVersions } from "../../core/catalog/index.ts";
import { type MessageSchema, VersionRange } from "../../core/schema/index.ts";
import { table } from "../io/table.ts";
import type { Terminal } from "../io/terminal.ts";
import { type CatalogOptions, openCatalog, RELEASE_OPTION, SCHEMAS_OPTION } from "./arguments.ts";

interface ListOptions extends CatalogOptions {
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
    .option("--removed", "include removed versions, and the release that removed them")
    .option("--json", "print JSON")
    .addOption(SCHEMAS_OPTION)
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
      await (options.json ? terminal.writeJson(rows) : terminal.print(table(rows)));
    });
}

function apiRows(catalog: Catalog, listener: string | undefined, removed = false) {
  return (removed ? [...catalog.apis, ...catalog.pastApis] : catalog.liveApis)
    .filter((api) => listener === undefined || api.listeners.includes(listener))
    .map(({ apiKey, name, versions, request, listeners }) => ({
      key: apiKey,
      name,
      ...versionColumns(catalog, request, versions, removed),
      flexible: flexibleVersions(catalog, request),
      listeners: listeners.join(","),
    }));
}

function messageRows(catalog: Catalog, removed = false) {
  const gone = removed ? catalog.pastMessages : [];
  return [...catalog.messages.values(), ...gone].map((schema) => ({
    name: schema.name,
    type: schema.type,
    key: schema.apiKey ?? "",
    ...versionColumns(catalog, schema, schema.validVersions, removed),
    flexible: flexibleVersions(catalog, schema),
  }));
}

/** Returns the flexible versions of the newest version, because a schema without current versions has none. */
function flexibleVersions(catalog: Catalog, { name }: MessageSchema): string {
  return String(catalog.schema(name, catalog.newestVersion(name)).flexibleVersions);
}

/** Returns the current versions and, if requested, the removed ones with the release that removed them. */
function versionColumns(catalog: Catalog, { name }: MessageSchema, versions: VersionRange, removed: boolean) {
  const isGone = !catalog.messages.has(name);
  const now = isGone ? VersionRange.none : versions;
  if (!removed) return { versions: String(now) };
  const byRelease = new Map<string, number[]>();
  for (const version of catalog.versions(name)) {
    const release = catalog.releasesOf(name, version)?.removedIn;
    if (release !== undefined) byRelease.set(release, [...(byRelease.get(release) ?? []), version]);
  }
  const lost = [...byRelease].map(([release, versions]) => `${formatVersions(versions)} in ${release}`);
  return { versions: String(now), removed: lost.join("; ") };
}
