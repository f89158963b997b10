import { type Command, Option } from "commander";
import { type Catalog, defaultVersionOf } from "../../core/catalog/index.ts";
import { formatJson } from "../../core/codec/index.ts";
import type { Specimen } from "../../core/protocol/index.ts";
import { listApiRules } from "../../core/rules/index.ts";
import { isRecordedPreset, PAGE_PRESETS, type PagePreset } from "../../inspect/edit/index.ts";
import { gotchasOf } from "../../inspect/gotchas/index.ts";
import {
  type AbsentField,
  apiFacts,
  caption,
  gridTitle,
  kipText,
  listAbsentFields,
  messageFacts,
  openingParagraph,
  REGIONS,
  regionLeaves,
  renameText,
  renderFieldLists,
  renderFieldValues,
  renderHexGrid,
  renderSchemaJson,
  renderTree,
} from "../../inspect/render/index.ts";
import { paintRegion, style } from "../io/style.ts";
import { widest } from "../io/table.ts";
import type { Terminal } from "../io/terminal.ts";
import { prose } from "../io/wrap.ts";
import {
  ADD_SCHEMAS_OPTION,
  type CatalogFlags,
  isVersion,
  openCatalog,
  parseVersion,
  RELEASE_OPTION,
  SCHEMAS_OPTION,
  usage,
} from "./arguments.ts";
import { gotchaText } from "./gotchas.ts";
import { errorsText, formatRules, guideText } from "./guide.ts";
import { type DirectionOptions, findSubject, messageNames, type NamedSubject, specimensOf } from "./subject.ts";

interface ShowOptions extends CatalogFlags, DirectionOptions {
  fields?: boolean;
  tree?: boolean;
  hex?: boolean;
  json?: boolean;
  schema?: boolean;
  bytes?: boolean;
  gotchas?: boolean;
  rules?: boolean;
  verbose?: boolean;
  preset?: PagePreset;
}

/** The messages of a page, in one of its samples. */
interface Sample {
  preset: PagePreset;
  specimens: Specimen[];
  /** What happened, if they were recorded. */
  story?: string;
}

const PARTS = ["fields", "tree", "hex", "json", "schema", "bytes", "gotchas", "rules"] as const;

/** These lists only have commands, and another command prints them as a table. */
const TABLES: ReadonlyMap<string, string> = new Map([
  ["apis", "For a table with keys and versions, run: kwire list"],
  ["errors", "For a table with codes, run: kwire errors"],
]);

const EXAMPLES = `
The default is the newest version that Kafka writes, request and response, with the smallest valid values.
--preset recorded shows a successful exchange with a real Kafka, and refused shows one that Kafka refused.
With --fields, both print their values.
--preset realistic has made-up values in every field.

With the name of a client library or a wrapper, it prints how you can lose records with it, and what to change. kwire show clients lists those libraries.

The name can also be RecordBatch, Record, RecordHeader, ControlBatch, MessageSet, or a primitive type.
It can be a field, an error, a rule, a setting or a KIP too. For part of a name, you get a search of all names.
kwire show types prints all primitive types.
kwire show formats lists the pages on compression, logins, settings and more.

Examples:
  kwire show Vote 2
  kwire show Fetch 12 --fields
  kwire show Produce --preset recorded
  kwire show Fetch 18 --preset refused --fields
  kwire show JoinGroup --preset refused --json
  kwire show Vote 2 --request --tree
  kwire show Fetch --response --hex
  kwire show RegisterBrokerRecord 3 --json
  kwire show librdkafka
  kwire show spring-kafka --verbose
  kwire show Fetch --rules
  kwire show Fetch.maxWaitMs
  kwire show KIP-482
  kwire show RecordBatch
  kwire show COMPACT_STRING
  kwire show lz4
  kwire show ApiVersions 4 --gotchas
  kwire show ApiVersions 4 --request --bytes | xxd`;

/** Adds `kwire show`. */
export function addShow(program: Command, terminal: Terminal, programFor: (name: string) => Promise<Command>): void {
  const part = (flags: string, text: string, others: string[]): Option => new Option(flags, text).conflicts(others);
  const others = (chosen: string): string[] => PARTS.filter((name) => name !== chosen);
  program
    .command("show")
    .description(
      "Print the reference page of an API or message, or the defaults and known problems of a client library.",
    )
    .argument("<name>", "an API by name or key (Vote, 52), or a message (VoteRequest, RegisterBrokerRecord)")
    .argument("[version]", "its version: 2, v2 or latest")
    .allowExcessArguments()
    .addOption(part("--request", "only the request", ["response"]))
    .addOption(part("--response", "only the response", ["request"]))
    .addOption(new Option("--preset <preset>", "the sample to show").choices(PAGE_PRESETS))
    .addOption(part("--fields", "only the fields, of one version or of all", others("fields")))
    .addOption(part("--tree", "only the tree", others("tree")))
    .addOption(part("--hex", "only the bytes, in rows of hex", others("hex")))
    .addOption(part("--json", "only the value, as Kafka's JSON", others("json")))
    .addOption(part("--schema", "only the message schema", others("schema")))
    .addOption(part("--bytes", "only the bytes, raw", others("bytes")))
    .addOption(part("--gotchas", "only the common mistakes", others("gotchas")))
    .addOption(part("--rules", "only what each side must do, with effects and sources", others("rules")))
    .option("--verbose", "all problems of a client library, with their evidence")
    .addOption(SCHEMAS_OPTION)
    .addOption(ADD_SCHEMAS_OPTION)
    .addOption(RELEASE_OPTION)
    .addHelpText("after", EXAMPLES)
    .action(async (_name, _version, options: ShowOptions, { args }: Command) => {
      const catalog = await openCatalog(terminal, options);
      if (await showPage(terminal, catalog, args, options)) return;
      const { lookUp } = await import("../guess/index.ts");
      const found = lookUp(catalog, args, { ...options, part: PARTS.find((part) => options[part]) });
      if (
        typeof found !== "string" &&
        found[0] === "show" &&
        (await showPage(terminal, catalog, found.slice(1), options))
      )
        return;
      if (options.preset) throw usage("show", `--preset needs an API or a message, got "${args.join(" ")}"`);
      if (typeof found === "string") await terminal.print(found);
      else if (found[0] !== "show") await (await programFor(found[0]!)).parseAsync(found, { from: "user" });
      const table = TABLES.get(args.join(" ").toLowerCase());
      if (table) terminal.noteOnScreen(table);
    });
}

/** Prints a page. Returns false if the arguments aren't the name of one, with or without a version. */
async function showPage(
  terminal: Terminal,
  catalog: Catalog,
  [name = "", ...rest]: readonly string[],
  options: ShowOptions,
): Promise<boolean> {
  const part = PARTS.find((flag) => options[flag]);
  const tryLibrary = async (): Promise<boolean> =>
    !options.preset &&
    (await import("./show-library.ts")).showLibrary(terminal, name, rest, part, options.verbose === true);
  if (rest.length > 1 || !rest.every(isVersion)) return tryLibrary();
  const [version] = rest.map(parseVersion);
  if (catalog.findApi(name) ?? catalog.findMessage(name)) {
    await showMessage(terminal, catalog, name, version, options);
    return true;
  }
  if (options.preset) return false;
  const { renderEncoding } = await import("./show-encoding.ts");
  const page = renderEncoding(name, version, part);
  if (page === undefined) return tryLibrary();
  await (typeof page === "string" ? terminal.print(page) : terminal.write(page));
  return true;
}

async function showMessage(
  terminal: Terminal,
  catalog: Catalog,
  name: string,
  version: number | undefined,
  options: ShowOptions,
): Promise<void> {
  const subject = findSubject(catalog, name, options);
  const { api } = subject;
  const at = version ?? (await chooseVersion(catalog, messageNames(subject)[0]!, options.preset));
  const { specimens, story } = await loadSample(subject, at, options.preset);
  if (options.fields && story) return terminal.print(`${prose(story)}\n\n${renderFieldValues(catalog, specimens)}`);
  if (options.fields) return terminal.print(renderFieldLists(catalog, messageNames(subject), version));
  if (options.bytes) {
    for (const { bytes } of specimens) await terminal.write(bytes);
    return;
  }
  const rules = api ? listApiRules(api.name, at) : [];
  if (options.rules)
    return terminal.print(formatRules(rules, true, subject.name) || `No rules are listed for ${subject.name} alone.\n`);
  const part = partOf(catalog, specimens, options);
  if (part !== undefined) return options.json || options.schema ? terminal.write(part) : terminal.print(part);
  const { renderBytesFields } = await import("./show-format.ts");
  const wholeSample = await loadSample({ ...subject, directions: ["request", "response"] }, at, options.preset);
  await terminal.print(openingOf(subject, wholeSample, at, terminal.columns));
  for (const specimen of specimens) {
    const legend = [...new Set(leavesOf(specimen).map(({ region }) => region))];
    const names = legend.map((region) => paintRegion(REGIONS[region].name, region)).join(" · ");
    await terminal.print(`\n${style("bold", caption(specimen))}\n\n${gridTitle(specimen.bytes.length)}   ${names}\n\n`);
    await terminal.print(`${hexOf(specimen)}\n${treeOf(catalog, specimen, options)}${renderAbsentFields(specimen)}`);
    await terminal.print(renderBytesFields(specimen.layout));
  }
  if (rules.length > 0)
    await terminal.print(`\n${style("bold", "Rules")}\n\n${formatRules(rules, false, subject.name)}`);
  const errors = api ? catalog.errorsOf(api.name, at) : [];
  if (errors.length > 0) await terminal.print(`\n${style("bold", "Errors")}\n\n${errorsText(errors)}`);
  if (terminal.columns !== undefined) await terminal.print("\nTo see only the fields, add --fields.\n");
}

/** The newest version may have no recording, because brokers don't offer it yet. */
async function chooseVersion(catalog: Catalog, message: string, preset: PagePreset | undefined): Promise<number> {
  const defaultVersion = defaultVersionOf(catalog, message);
  if (!isRecordedPreset(preset)) return defaultVersion;
  const { listRecordedVersions } = await import("../../inspect/samples/index.ts");
  return listRecordedVersions(catalog, catalog.message(message), preset).at(-1) ?? defaultVersion;
}

async function loadSample(subject: NamedSubject, version: number, preset: PagePreset = "smallest"): Promise<Sample> {
  const { catalog } = subject;
  const smallest = specimensOf(subject, version);
  if (preset === "smallest") return { preset, specimens: smallest };
  const { describeExchange, fillSpecimen, requireExchange } = await import("../../inspect/samples/index.ts");
  const specimens = smallest.map((specimen) => fillSpecimen(catalog, specimen, preset));
  if (!isRecordedPreset(preset)) return { preset, specimens };
  return { preset, specimens, story: describeExchange(requireExchange(catalog, smallest[0]!.layout, preset)) };
}

function openingOf(
  subject: NamedSubject,
  { preset, specimens, story }: Sample,
  version: number,
  columns: number | undefined,
): string {
  const { catalog, api, message } = subject;
  const { flexible } = specimens[0]!.layout;
  const guide = api && catalog.guideOf(api.name);
  const about = guide?.purpose ?? (api?.request ?? message!).about ?? "";
  const facts = api ? apiFacts(catalog, api, specimens[0]!, specimens[1]!) : messageFacts(catalog, specimens[0]!);
  if (guide?.firstKip) facts.push({ label: "Added by", value: kipText(catalog.kip(guide.firstKip)) });
  const width = widest(facts.map(({ label }) => label));
  const opening = [
    style("bold", subject.name),
    api && renameText(catalog, api),
    about && prose(about),
    story && prose(story),
    guide ? guideText(guide, columns).trimEnd() : "",
    prose(openingParagraph(flexible, version, api !== undefined, preset)),
    facts.map(({ label, value }) => `${label.padEnd(width)}  ${value}`).join("\n"),
  ];
  return `${opening.filter(Boolean).join("\n\n")}\n`;
}

/** Returns the one part of the page that the options ask for, as text. */
function partOf(catalog: Catalog, specimens: readonly Specimen[], options: ShowOptions): string | undefined {
  const joined = (textOf: (specimen: Specimen) => string): string => specimens.map(textOf).join("\n");
  if (options.gotchas) return gotchasOf(specimens).map(gotchaText).join("\n");
  // One document, as a broker's request log has it: requestHeader, request, responseHeader, response.
  if (options.json)
    return `${formatJson(Object.fromEntries(specimens.flatMap(({ json }) => Object.entries(json as object))), 2)}\n`;
  if (options.tree) return joined((specimen) => treeOf(catalog, specimen, options));
  if (options.hex) return joined(hexOf);
  if (options.schema) return joined(({ layout: { schema } }) => schema.source.text || renderSchemaJson(schema));
  return undefined;
}

function treeOf(catalog: Catalog, { root }: Specimen, { preset = "smallest" }: ShowOptions): string {
  return renderTree(root, { catalog, isSample: preset === "smallest" });
}

function renderAbsentFields({ layout, root }: Specimen): string {
  const absent = listAbsentFields(layout, root);
  const kind = absent.every(({ field }) => field.tag !== undefined) ? "Tagged fields" : "Fields";
  const rows = renderFieldRows(absent, "");
  return rows && `\n${style("bold", `${kind} that this sample leaves out`)}\n${rows}`;
}

function renderFieldRows(siblings: readonly AbsentField[], indent: string): string {
  const rows = siblings.map(({ field, path, facts, fields }, i) => {
    const row = `${indent}+-- ${indent ? field.name : path} (${facts}) ${field.schema.about.replaceAll("`", "")}`;
    return `${row.trimEnd()}\n${renderFieldRows(fields, indent + (i === siblings.length - 1 ? "    " : "|   "))}`;
  });
  return rows.join("");
}

function leavesOf({ root, direction }: Specimen) {
  return regionLeaves(root, direction ?? "body");
}

function hexOf(specimen: Specimen): string {
  return renderHexGrid(specimen.bytes, leavesOf(specimen), paintRegion);
}
