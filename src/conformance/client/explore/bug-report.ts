import { homedir } from "node:os";
import { basename, delimiter, dirname, isAbsolute, sep } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { getRule } from "../../../core/rules/index.ts";
import {
  escapeCharacter,
  escapeHidden,
  formatInstallCommand,
  HIDDEN_CHARACTER,
  type ProjectAddresses,
  parseAddresses,
} from "../../../core/text/index.ts";
import type { PackageManifest } from "../../../live/package/index.ts";
import { joinShellWords } from "../../shared/index.ts";
import { HARM_TITLES } from "../causes.ts";
import { type ClientResult, nameRole } from "../check.ts";
import type { AdapterLibrary } from "../contract.ts";
import { JUDGED_PROPERTIES } from "../properties.ts";
import { describeCount, type ShownExchange, type TranscriptStep } from "../transcript.ts";
import { findShippedAdapter } from "./shipped-adapter.ts";

/** A failed check, with what `--explore` has found out about it. */
interface Failure extends ClientResult {
  explored?: { replays: { failed: number; total: number } | undefined; tapRules: string[] | undefined };
}

/** What a bug report needs from the run that failed. */
export interface RunFacts {
  /** kwire's own version and addresses. */
  manifest: PackageManifest;
  library: AdapterLibrary | undefined;
  adapterCommand: readonly string[];
  timeoutMs: number;
  steps: readonly TranscriptStep[];
}

/** The folders of a path that begins at the root, the home folder or a parent folder. */
const FOLDERS = /(?<![\w/.…@-])(?:(?:file:\/\/|~|\.\.)?\/|[A-Z]:\\+)(?:[^\s/\\"'`():]+[/\\]+)+/g;

/** Writes a failure as Markdown that a stranger can repeat, for an issue on GitHub. */
export function formatBugReport(entry: Failure, facts: RunFacts): string {
  const { library, steps } = facts;
  const { check, result, harm = "other", reason = "", ruleId, stderr = [], explored, judgement } = entry;
  const client = `${library ? `${nameLibrary(library)}: the` : "The"} ${nameRole(check)}`;
  const isAfterFault = (harm === "stalled" || harm === "stopped") && check.faults?.length && !judgement?.isBeforeFaults;
  const symptom = judgement?.flaw ? JUDGED_PROPERTIES[judgement.flaw.property].title : HARM_TITLES[harm];
  const { homepage } = parseAddresses(facts.manifest);
  const rule = getRule(ruleId);
  const ruleName = homepage ? `[\`${ruleId}\`](${homepage}${rule.page})` : `\`${ruleId}\``;
  const parts = [
    `# ${client} ${symptom}${isAfterFault ? " after a temporary fault" : ""}`,
    fence("text", [hideFolders(reason)]),
    harm === "stalled" &&
      judgement?.hasLibraryError &&
      "That error wasn't fatal, as far as the application could tell: it kept running, and waited for the client.",
    `The rule ${ruleName}: ${rule.text}`,
    result === "timeout" && !explored?.replays && "This is a single timeout, which a slow machine can also cause.",
    "## Settings",
    library
      ? fence("text", listSettings(library))
      : "**Before you send this, fill in the library's name, its version and its settings.** The adapter didn't print them.",
    "## What happened",
    fence("mermaid", ["sequenceDiagram", "  participant Client", ...drawSteps(steps)]),
    ...(stderr.length > 0 ? ["The adapter's standard error ends with:", fence("text", stderr.map(hideFolders))] : []),
    "## Repeat it",
    ...explainRepeat(entry, facts),
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

function explainRepeat(
  { check, result, explored }: Failure,
  { adapterCommand, library, manifest, timeoutMs }: RunFacts,
): string[] {
  const adapter = findShippedAdapter(adapterCommand);
  const shownCommand = adapter?.command ?? formatOwnCommand(adapterCommand);
  const timeout = result === "timeout" ? ` --timeout ${timeoutMs / 1000}` : "";
  const { replays, tapRules = [] } = explored ?? {};
  const parts = [
    `kwire ${manifest.version} found this on a simulated cluster, so you need no broker.${replays ? ` The case failed again in ${replays.failed} of ${replays.total} runs.` : " A failure can depend on timing, so run the case a few times."}`,
    ...explainInstall(parseAddresses(manifest)),
    "In an empty folder, save this as `bug.case`:",
    fence("text", [check.caseFile!.trim()]),
    adapter
      ? "Then get the adapter, a small program that uses the library, and run the case:"
      : "**Before you send this, attach the adapter, and remove any secret from its command.** With the adapter in the same folder, this runs the case:",
    fence("sh", [...(adapter?.setup ?? []), `kwire test client --case bug.case${timeout} -- ${shownCommand}`]),
  ];
  if (!adapter && shownCommand !== joinShellWords(adapterCommand))
    parts.push("**kwire has removed your folders from that command, so check its paths before you send this.**");
  if (adapter?.command.includes("KAFKA_HOME")) parts.push("`KAFKA_HOME` is the folder of Kafka's download.");
  if (adapter && library && !adapter.versions.includes(library.version))
    parts.push(`Install ${nameLibrary(library)} instead of the version that the adapter names.`);
  if (tapRules.length > 0)
    parts.push(
      "On a real Kafka with the case's release and leaders, these rules make `kwire tap` cause the same faults:",
      fence("text", tapRules),
    );
  return parts;
}

function explainInstall(addresses: ProjectAddresses): string[] {
  const { repository, isPublished } = addresses;
  const needs = `${repository ? `[kwire](${repository})` : "kwire"} needs Node 26 or later.`;
  return [
    isPublished
      ? `${needs} Its package is \`kafka-wire\`:`
      : `${needs} Its package \`kafka-wire\` isn't on npm yet, and the npm package \`kwire\` is a different project. Install it from git:`,
    fence("sh", [formatInstallCommand(addresses)]),
    ...(repository ? [] : ["**Before you send this, replace `URL` with the address of kwire's repository.**"]),
  ];
}

/** Writes the command of the user's adapter for `sh`, as if its files were in the reader's folder. */
function formatOwnCommand(command: readonly string[]): string {
  const programFolders = process.env.PATH?.split(delimiter) ?? [];
  const words = command.map((word, i) => {
    if (i === 0 && isAbsolute(word) && programFolders.includes(dirname(word))) return basename(word);
    return word.split(delimiter).every(isAbsolute)
      ? word.split(delimiter).map(toLocalPath).join(delimiter)
      : hideFolders(word).replaceAll("…/", "./");
  });
  return joinShellWords(words);
}

function toLocalPath(path: string): string {
  const folder = process.cwd() + sep;
  return `./${(path + sep).startsWith(folder) ? path.slice(folder.length) : basename(path)}`;
}

/** A code span keeps the adapter's text from becoming a link or a mention. */
function nameLibrary({ name, version }: AdapterLibrary): string {
  return `\`${hideFolders(`${name} ${version}`).replace(new RegExp(`[\`\n]|${HIDDEN_CHARACTER}`, "g"), escapeCharacter)}\``;
}

function listSettings({ settings }: AdapterLibrary): string[] {
  return Object.entries(settings).map(([name, value]) =>
    hideFolders(`${name} = ${typeof value === "string" ? value : JSON.stringify(value)}`),
  );
}

/** Keeps only the file's name of each path. The two folders that are known may have spaces in their names. */
function hideFolders(text: string): string {
  let hidden = stripVTControlCharacters(text);
  for (const folder of [process.cwd(), homedir()])
    if (folder.split(/[/\\]/).length > 2) hidden = hidden.replaceAll(folder, "/…");
  return hidden.replace(FOLDERS, "…/");
}

function drawSteps(steps: readonly TranscriptStep[]): string[] {
  const nodeIds = [...new Set(steps.flatMap(({ exchange }) => exchange?.nodeId ?? []))].sort((a, b) => a - b);
  const lines = steps.flatMap(({ text, mark, exchange, count }) => {
    const times = describeCount(count);
    const note = text === "…" ? "more requests" : text + times;
    const drawn = exchange ? drawExchange(exchange, times) : [`Note over Client: ${escapeLabel(note)}`];
    if (!mark) return drawn;
    const place = exchange ? `Client,N${exchange.nodeId}` : "Client";
    return ["rect rgba(255, 0, 0, 0.15)", ...drawn, `Note over ${place}: ${escapeLabel(mark)}`, "end"];
  });
  return [...nodeIds.map((nodeId) => `participant N${nodeId} as Node ${nodeId}`), ...lines].map((line) => `  ${line}`);
}

function drawExchange(exchange: ShownExchange, times: string): string[] {
  const { message, nodeId, fault, request, response, closesConnection } = exchange;
  if (fault) return [`Note over Client,N${nodeId}: ${escapeLabel(`Fault at ${message} - ${fault}`)}`];
  if (closesConnection) return [`N${nodeId}--xClient: ${response}${times}`];
  const sent = `Client->>N${nodeId}: ${escapeLabel(request ? `${message} ${request}` : message)}`;
  return response ? [sent, `N${nodeId}-->>Client: ${escapeLabel(response + times)}`] : [sent];
}

function escapeLabel(text: string): string {
  return text.replaceAll(/[^\w ,./()-]/gu, (character) => `#${character.codePointAt(0)};`);
}

/** The text can come from the library, so this removes its colours and uses a longer fence than any in it. */
function fence(language: string, lines: readonly string[]): string {
  const text = escapeHidden(stripVTControlCharacters(lines.join("\n")));
  let marks = "```";
  while (text.includes(marks)) marks += "`";
  return `${marks}${language}\n${text}\n${marks}`;
}
