import { type Command, Option } from "commander";
import { type Catalog, defaultCatalog, releaseCatalog } from "../../../core/catalog/index.ts";
import { listNewRules, type ProtocolRule, summarizeRule } from "../../../core/rules/index.ts";
import {
  describeReleases,
  diffMessages,
  kipText,
  type MessageDiff,
  messageDiffJson,
  renderByteDiff,
  renderChanges,
  sizeChange,
  stepLines,
  type VersionStep,
  versionSteps,
} from "../../../inspect/render/index.ts";
import { paintMark, style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { prose } from "../../io/wrap.ts";
import {
  ADD_SCHEMAS_OPTION,
  addNames,
  type CatalogFlags,
  isVersion,
  openCatalog,
  RELEASE_OPTION,
  SCHEMAS_OPTION,
  spellName,
  usage,
  versionOf,
} from "../arguments.ts";
import { type DirectionOptions, findSubject, messageNames, type NamedSubject, specimensOf } from "../subject.ts";
import { diffOfBytes } from "./diff-bytes.ts";

interface DiffOptions extends CatalogFlags, DirectionOptions {
  toRelease?: string;
  fields?: boolean;
  json?: boolean;
  bytes?: boolean;
  as?: string;
  api?: string[];
}

const EXAMPLES = `
Two versions   the fields that changed, then the bytes of a sample of each: - only in the first, + only in the second
One version    compares it with the version before it
No version     lists what each version changed
Two releases   new and removed APIs, versions, fields and error codes. Reverse them to see what a downgrade loses
One release    compares it with the release before it
--to-release   compares a message in two releases, by default their newest versions
--bytes        compares two messages field by field; the exit code is 1 if they differ

Examples:
  kwire diff Fetch 12 13
  kwire diff 4.3 4.4
  kwire diff 3.9 4.4 --api Produce,Fetch
  kwire diff Vote 1 2 --request
  kwire diff Fetch 4 18 --fields
  kwire diff Fetch
  kwire diff RegisterBrokerRecord 0 3 --json
  kwire diff --bytes ours.bin theirs.bin --as "Produce 9 request"
  kwire diff ConsumerGroupHeartbeat 0 --release 3.6 --to-release 3.7`;

/** Adds `kwire diff`. */
export function addDiff(program: Command, terminal: Terminal): void {
  program
    .command("diff")
    .description("Compare two versions of an API, two Kafka releases, or two messages' bytes.")
    .argument("<name>", "an API by name or key (Fetch, 1), a message (FetchRequest), or a Kafka release (4.3)")
    .argument("[versions...]", "one or two versions (12, v12), or the second release")
    .addOption(new Option("--request", "only the request").conflicts("response"))
    .addOption(new Option("--response", "only the response").conflicts("request"))
    .option("--fields", "only the fields, not the bytes")
    .option("--api <names>", "with releases: only these APIs: Produce,Fetch", addNames)
    .option("--json", "as JSON")
    .addOption(
      new Option("--bytes", "compare two messages: files, or bytes as text").conflicts([
        "request",
        "response",
        "fields",
        "api",
        "toRelease",
      ]),
    )
    .option("--as <message>", 'with --bytes: the message in both, "Fetch 12 response" or "records"')
    .addOption(SCHEMAS_OPTION)
    .addOption(ADD_SCHEMAS_OPTION)
    .addOption(RELEASE_OPTION)
    .option("--to-release <release>", "take the second version from that Kafka release: 3.7")
    .addHelpText("after", EXAMPLES)
    .action((name, versions, options) => diff(terminal, name, versions, options));
}

async function diff(terminal: Terminal, text: string, texts: readonly string[], options: DiffOptions): Promise<void> {
  if (options.bytes) return diffOfBytes(terminal, text, texts, options);
  if (options.as !== undefined) throw usage("diff", "--as needs --bytes");
  const hasReleases = isReleaseNumber(text) || (texts.some(isReleaseNumber) && !texts.some(isVersion));
  if (hasReleases) return diffOfReleases(terminal, [text, ...texts], options);
  if (options.api !== undefined) throw usage("diff", "--api needs releases, as in kwire diff 4.3 4.4 --api Fetch");
  const catalog = await openCatalog(terminal, options);
  const names = options.release ? defaultCatalog() : catalog;
  const [name = "", ...versionTexts] = spellName(names, [text, ...texts]);
  const versions = versionTexts.map((word) => {
    const [otherName, otherVersion] = spellName(names, isVersion(word) ? [] : [word]);
    return versionOf("diff", (otherName === name && otherVersion) || word);
  });
  const [version, other, ...more] = versions;
  if (more.length > 0) throw usage("diff", `expected at most 2 versions, got ${versions.length}`);
  const isRelease = options.toRelease !== undefined;
  const [from, to] = isRelease
    ? inBoth(catalog, releaseCatalog(options.toRelease!), name, options)
    : twice(findSubject(catalog, name, options));
  if (!isRelease && version === undefined) return printSteps(terminal, from, options);
  const [older, newer] = isRelease ? twoReleases(from, to, version, other) : twoVersions(from, version!, other);
  const newerSpecimens = specimensOf(to, newer);
  const diffs = specimensOf(from, older).map((specimen, i) => diffMessages(specimen, newerSpecimens[i]!));
  if (options.json) {
    const rules = listStepsBetween(from, older, newer)
      .flatMap(({ version }) => listRulesOf(from, version, older < newer))
      .map(summarizeRule);
    return terminal.writeJson(diffs.map((each) => ({ ...messageDiffJson(catalog, each), rules })));
  }
  const labels: Labels = isRelease ? [inRelease(from, older), inRelease(to, newer)] : [`v${older}`, `v${newer}`];
  await terminal.print(`${style("bold", `${to.name} ${labels.join(" → ")}`)}\n`);
  if (!isRelease) await terminal.print(formatReleasesOf(from, [older, newer]) + reasons(from, older, newer));
  for (const each of diffs) await terminal.print(`\n${printed(catalog, each, labels, options)}`);
}

function isReleaseNumber(text: string): boolean {
  return /^v?\d+(?:\.\d+)+$/.test(text);
}

async function diffOfReleases(terminal: Terminal, words: readonly string[], options: DiffOptions): Promise<void> {
  const { request, response, schemas, addSchemas, release, toRelease } = options;
  const flags = { request, response, schemas, "add-schemas": addSchemas, release, "to-release": toRelease };
  const [flag] = Object.entries(flags).find(([, value]) => value !== undefined) ?? [];
  if (flag) throw usage("diff", `--${flag} doesn't apply to a list of changes between releases: leave it out`);
  const { printReleaseDiff } = await import("./diff-releases.ts");
  return printReleaseDiff(terminal, words, options);
}

type Labels = readonly [older: string, newer: string];

function twice<T>(item: T): [T, T] {
  return [item, item];
}

/** Returns a subject in two releases. If an API was renamed between them, it is found by its key. */
function inBoth(
  older: Catalog,
  newer: Catalog,
  name: string,
  options: DiffOptions,
): [older: NamedSubject, newer: NamedSubject] {
  const api = older.findApi(name) ?? newer.findApi(name);
  const nameIn = (catalog: Catalog): string => (api && !catalog.findApi(name) ? String(api.apiKey) : name);
  return [findSubject(older, nameIn(older), options), findSubject(newer, nameIn(newer), options)];
}

function twoVersions(
  subject: NamedSubject,
  version: number,
  other: number | undefined,
): [older: number, newer: number] {
  if (other !== undefined) return [version, other];
  const versions = subject.catalog.versions(messageNames(subject)[0]!);
  const before = versions[versions.indexOf(version) - 1];
  if (before !== undefined) return [before, version];
  // An unknown version has its own error.
  if (!versions.includes(version)) specimensOf(subject, version);
  throw usage("diff", `v${version} is the oldest version of ${subject.name}: name the version to compare it with`);
}

function twoReleases(
  from: NamedSubject,
  to: NamedSubject,
  version: number | undefined,
  other: number | undefined,
): [older: number, newer: number] {
  const newest = (subject: NamedSubject): number => subject.catalog.newestVersion(messageNames(subject)[0]!);
  return [version ?? newest(from), other ?? version ?? newest(to)];
}

function inRelease({ catalog }: NamedSubject, version: number): string {
  return `v${version} in ${catalog.release ?? "your schemas"}`;
}

/** Returns a line with the releases that have each version; empty if the catalogue has no history. */
function formatReleasesOf(subject: NamedSubject, versions: readonly number[]): string {
  const sentences = [...new Set(versions)].flatMap((version) => {
    const releases = describeReleases(subject.catalog, messageNames(subject)[0]!, version);
    return releases ? `v${version} is in Kafka ${releases}.` : [];
  });
  return sentences.length > 0 ? `${prose(sentences.join(" "))}\n` : "";
}

/** Lists the versions after the lower of two, up to the higher one. */
function listStepsBetween(subject: NamedSubject, older: number, newer: number): VersionStep[] {
  const low = Math.min(older, newer);
  const high = Math.max(older, newer);
  return versionSteps(subject.catalog, messageNames(subject)).filter(({ version }) => version > low && version <= high);
}

/** Lists the rules that begin with a version. A downgrade has none. */
function listRulesOf(subject: NamedSubject, version: number, isUpgrade: boolean): ProtocolRule[] {
  const api = subject.catalog.apiOf(subject.catalog.message(messageNames(subject)[0]!));
  return api && isUpgrade ? listNewRules(api.name, version) : [];
}

/** Returns the notes, KIPs and new rules of each version after the older one, up to the newer one. */
function reasons(subject: NamedSubject, older: number, newer: number): string {
  return listStepsBetween(subject, older, newer)
    .flatMap(({ version, note = "", kips }) => {
      const rules = listRulesOf(subject, version, older < newer).map(({ text }) => `* ${prose(text)}`);
      const lines = [...[note, ...kips.map(kipText)].filter(Boolean).map(prose), ...rules];
      return lines.map((line, i) => `${(i === 0 ? `v${version}` : "").padEnd(5)} ${line}\n`);
    })
    .join("");
}

function printed(catalog: Catalog, diff: MessageDiff, labels: Labels, { fields }: DiffOptions): string {
  const title = style("bold", diff.newer.layout.name);
  const changes = `${title}\n${renderChanges(diff.changes, paintMark)}`;
  if (fields) return changes;
  return `${changes}\n  ${sizeChange(diff)}\n${renderByteDiff(diff.bytes, labels, catalog, paintMark)}`;
}

async function printSteps(terminal: Terminal, subject: NamedSubject, { json }: DiffOptions): Promise<void> {
  const names = messageNames(subject);
  const steps = versionSteps(subject.catalog, names);
  if (json) return terminal.writeJson(steps);
  const paragraphs = steps.map((step) => {
    const releases = describeReleases(subject.catalog, names[0]!, step.version);
    const head = `${style("bold", `v${step.version}`)}${releases ? `, Kafka ${releases}` : ""}`;
    const lines = [...stepLines(step), ...step.kips.map(kipText)].map(prose);
    return `${head}\n${lines.map((line) => `  ${line}\n`).join("")}`;
  });
  await terminal.print(`${style("bold", subject.name)}\n\n${paragraphs.join("\n")}`);
}
