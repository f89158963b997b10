import { type Command, Option } from "commander";
import { type Catalog, resolveApi } from "../../core/catalog/index.ts";
import { renderSpecification, type SpecificationSide, specificationObject } from "../../inspect/specification/index.ts";
import type { Terminal } from "../io/terminal.ts";
import {
  ADD_SCHEMAS_OPTION,
  addNames,
  type CatalogFlags,
  openCatalog,
  RELEASE_OPTION,
  SCHEMAS_OPTION,
  usage,
} from "./arguments.ts";

interface CatalogCommandOptions extends CatalogFlags {
  json?: boolean;
  text?: boolean;
  for?: SpecificationSide;
  api?: string[];
}

const EXAMPLES = `
With --text, each line has one fact and its address on the site: fields, rules, notes, types, errors, values, formats and common mistakes. The site has the same text as llms-full.txt.

With --json: { release, releases, errors, kips, apis, messages: [{ name, artifact, url, versions, schema, past }], rules, formats, bytesFields }
  apis       what each API is for, how to use it, and which errors it returns
  schema     the message schema in Kafka's own format, with descriptions in "about"
  versions   for each version, the releases that have it, what it changed, its KIPs and its header version
  past       older forms of the schema
  rules      what each side must do: { id, area, who, apis, text, effect, sources, testedOnKafka, page }
  formats    compression, logins and other formats without a schema. Each has its own rules

Examples:
  kwire catalog
  kwire catalog --text | grep -i 'fetch session'
  kwire catalog --text --for client --api Metadata,Produce > producer.txt
  kwire catalog --json > kafka.json
  kwire catalog --json | jq '.messages[] | select(.name == "FetchRequest").versions'
  kwire catalog --json --schemas kafka-clients-4.0.0.jar`;

/** Adds `kwire catalog`. */
export function addCatalog(program: Command, terminal: Terminal): void {
  program
    .command("catalog")
    .description("Summarize the catalogue, or print all of it as text or JSON.")
    .addOption(new Option("--text", "print the specification, one fact on each line").conflicts("json"))
    .addOption(new Option("--for <side>", "with --text: only that side's part").choices(["client", "broker"]))
    .option("--api <names>", "with --text: only what these APIs need: Metadata,Produce", addNames)
    .option("--json", "print the whole catalogue as JSON")
    .addOption(SCHEMAS_OPTION)
    .addOption(ADD_SCHEMAS_OPTION)
    .addOption(RELEASE_OPTION)
    .addHelpText("after", EXAMPLES)
    .action(async (options: CatalogCommandOptions) => {
      if (!options.text && (options.for || options.api))
        throw usage("catalog", `${options.for ? "--for" : "--api"} needs --text`);
      const catalog = await openCatalog(terminal, options);
      if (options.json) return terminal.writeJson(specificationObject(catalog));
      if (!options.text) return terminal.print(summary(catalog));
      const apis = options.api && [...new Set(options.api.map((name) => resolveApi(catalog, name)))];
      await terminal.write(renderSpecification(catalog, { side: options.for, apis }));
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
