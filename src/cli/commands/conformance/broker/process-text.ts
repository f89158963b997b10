/** What a report says of a broker that kwire has started, stopped or seen crash. @module */

import {
  type BrokerCrash,
  type BrokerEntry,
  type BrokerReport,
  DURABILITY_CHECKS,
  describeCrash,
  describeEnding,
  listSuspects,
} from "../../../../conformance/broker/index.ts";
import { isErrorLine } from "../../../../conformance/shared/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { requestName } from "../../../../live/client/index.ts";
import { formatSiteLink } from "../../../io/served-site.ts";
import { oneLine, style } from "../../../io/style.ts";
import { createParagraph, formatToCopy, listSome } from "../report-parts.ts";
import { formatBody } from "./obstacle-text.ts";

const SHOWN_REQUESTS = 3;

/** Joins words with commas and "and". */
export const joinWords = (words: readonly string[]): string => new Intl.ListFormat("en-GB").format(words);

/** Returns the skipped durability checks that no entry accounts for. */
export function listUnplayed({ checks, error }: BrokerReport): BrokerEntry[] {
  const isAccountedFor = ({ isIntended, needsConsent, blockedBy, preparation }: BrokerEntry): boolean =>
    Boolean(isIntended || needsConsent || blockedBy || preparation || error);
  return checks.filter((check) => check.kind === "durability" && check.result === "skipped" && !isAccountedFor(check));
}

/** Says which APIs may hang, if the run hasn't ended for that. */
export function describeStall({ stalledApis, error }: BrokerReport): string | undefined {
  if (stalledApis.length === 0 || error) return undefined;
  return `Your broker may hang: ${joinWords(stalledApis)} worked at first, but then got no response.`;
}

/** Returns the sentences on restarts, and on durability checks that couldn't run. */
export function listProcessCaveats(report: BrokerReport): string[] {
  const { checks, crashCount, ignoresSigterm, hasFailedRestart, shownCommand } = report;
  const hasCommands = checks.some(({ isProblem, needsConsent }) => isProblem || needsConsent);
  const unplayed = listUnplayed(report);
  const refusal = checks.find(({ kind, result, reason }) => kind === "durability" && result === "pass" && reason);
  const caveats = [
    refusal !== undefined && `${refusal.reason}.`,
    crashCount > 0 &&
      `Your broker crashed ${crashCount === 1 ? "once" : `${crashCount} times`}.${report.error ? "" : " After each crash, kwire repeated the checks to find its cause."}`,
    ignoresSigterm && "Your broker didn't exit after SIGTERM, so kwire sent SIGKILL.",
    unplayed.length > 0 &&
      `kwire had to skip ${counted(unplayed.length, "durability check")}, such as ${unplayed[0]!.id}.`,
    hasCommands &&
      shownCommand.secrets.size > 0 &&
      `kwire hides the secrets in your command. To run a command from this report, set ${joinWords([...shownCommand.secrets.keys()])}.`,
    hasFailedRestart &&
      "Before you run kwire again, move your broker's data aside, so that it starts with an empty folder.",
  ];
  return caveats.filter((caveat) => caveat !== false);
}

/** Says how a broker has ended, with the line of its output that most likely says why. */
export function summarizeCrash(crash: BrokerCrash): string {
  return `It ${describeEnding(crash)}.${quoteOutput(crash.output)}`;
}

/** Returns a space and a sentence with the line that most likely names an error, or nothing. */
export function quoteOutput(output: readonly string[]): string {
  const line = output.findLast(isErrorLine) ?? output.at(-1);
  return line ? ` From its output: ${line.trim()}` : "";
}

/** Returns the lines that show the end of a broker's output. */
export function listOutputLines(output: readonly string[]): string[] {
  if (output.length === 0) return ["Your broker printed nothing."];
  return ["Your broker's output ends with:", ...output.map((line) => `  ${oneLine(line.replaceAll("\t", "  "))}`)];
}

/** Returns the sentences of a failure that has a story or a crash, and no compared response. */
export function listStoryLines({ story, crashes: [crash] = [] }: BrokerEntry): string[] {
  if (story) return [...story.steps.map((step, index) => `${index + 1}. ${step}`), `${story.found} ${story.expected}`];
  if (!crash) return [];
  const requests = listSuspects(crash).slice(0, SHOWN_REQUESTS);
  const { lastAnswered } = crash;
  const during = crash.during ?? "kwire's preparation or clean-up";
  return [
    `During ${during}, ${describeCrash(crash)}.`,
    ...requests.map(
      (request) => `Request: ${requestName(request)}${request.frame ? ` ${formatBody(request.frame.body)}` : ""}`,
    ),
    ...(lastAnswered && !requests.includes(lastAnswered)
      ? [`Its last response was to ${requestName(lastAnswered)}.`]
      : []),
  ];
}

/** Returns the broker's output for a failed check, if it has any. */
export function listCheckOutput({ story, crashes: [crash] = [], failedRestart }: BrokerEntry): string[] {
  return [
    ...(crash ? listOutputLines(crash.output) : []),
    ...(failedRestart && !story ? [`At the restart, ${failedRestart.reason}.`] : []),
    ...(failedRestart ? listOutputLines(failedRestart.output) : []),
  ];
}

/** Returns the evidence for a failure with a story or a crash. */
export function formatStory(check: BrokerEntry, similar: readonly BrokerEntry[], columns: number | undefined): string {
  const { id, story, checkCommand } = check;
  const paragraph = createParagraph(columns);
  const rule = DURABILITY_CHECKS.find((candidate) => candidate.id === id)?.rule;
  const similarIds = similar.map((other) => other.id).filter((otherId) => otherId !== id);
  const topics = Object.values(story?.topics ?? {});
  return [
    `${style("red", "FAIL")} ${style("bold", id)}`,
    ...listStoryLines(check).map((line) => paragraph(line, "  ")),
    ...listCheckOutput(check).map((line) => `  ${line}`),
    ...(topics.length > 0
      ? [
          paragraph(
            `kwire sent the API versions of ${story!.client}, and used ${joinWords(topics)}. To look at the data afterwards, add --keep.`,
            "  ",
          ),
        ]
      : []),
    formatToCopy(checkCommand),
    ...(rule ? [formatToCopy(formatSiteLink("Rule", rule.page))] : []),
    ...(similarIds.length > 0 ? [paragraph(`Similar failures: ${listSome(similarIds)}`, "  ")] : []),
  ].join("\n");
}
