import type { Command } from "commander";
import type { Catalog } from "../../core/catalog/index.ts";
import { catalogObject } from "../../inspect/render/index.ts";
import type { Terminal } from "../io/terminal.ts";
import { ADD_SCHEMAS_OPTION, type CatalogFlags, openCatalog, RELEASE_OPTION, SCHEMAS_OPTION } from "./arguments.ts";

interface CatalogCommandOptions extends CatalogFlags {
  json?: boolean;
}

const EXAMPLES = `
With --json: { release, releases, errors, kips, apis, messages: [{ name, artifact, url, versions, schema, past }] }
  apis       what each API is for, how to use it, and which errors it returns
  schema     the message schema in Kafka's own format, with descriptions in "about"
  versions   for each version, the releases that have it, what it changed, its KIPs and its header version
  past       older forms of the schema

Examples:
  kwire catalog
  kwire catalog --json > kafka.json
  kwire catalog --json | jq '.messages[] | select(.name == "FetchRequest").versions'
  kwire catalog --json --schemas kafka-clients-4.0.0.jar`;

/** Adds `kwire catalog`. */
export function addCatalog(program: Command, terminal: Terminal): void {
  program
    .command("catalog")
    .description("Summarize the catalogue, or print all of it as JSON.")
    .option("--json", "print the whole catalogue as JSON")
    .addOption(SCHEMAS_OPTION)
    .addOption(ADD_SCHEMAS_OPTION)
    .addOption(RELEASE_OPTION)
    .addHelpText("after", EXAMPLES)
    .action(async (options: CatalogCommandOptions) => {
      const catalog = await openCatalog(terminal, options);
      await (options.json ? terminal.writeJson(catalogObject(catalog)) : terminal.print(summary(catalog)));
    });
}

function summary(catalog: Catalog): string {
  const names = [...catalog.messages.keys(), ...catalog.pastMessages.map(({ name }) => name)];
  const versions = names.flatMap((name) => catalog.versions(name).map((version) => ({ name, version })));
  const removed = versions.filter(({ name, version }) => catalog.releasesOf(name, version)?.removedIn !== undefined);
  const releases = catalog.history?.releases ?? [];
  const rows: [string, string][] = [
    ["Kafka release", catalog.release ?? "your schemas"],
    [
      "APIs",
      `${catalog.liveApis.length} in ${sum(catalog.liveApis.map((api) => catalog.versions(api.request.name).length))} versions`,
    ],
    [
      "messages",
      `${names.length} in ${versions.length} versions${removed.length > 0 ? `, ${removed.length} of them removed` : ""}`,
    ],
    ["error codes", String(catalog.errors.length)],
    ...(releases.length > 0 ? [["releases", `${releases[0]} to ${releases.at(-1)}`] satisfies [string, string]] : []),
  ];
  return `${rows.map(([label, value]) => `${label.padEnd(15)}${value}`).join("\n")}\n`;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
