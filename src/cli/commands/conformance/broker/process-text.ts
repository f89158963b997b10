/** What a report says of a broker that kwire has started, stopped or seen crash. @module */

import {
  type BrokerCrash,
  type BrokerEntry,
  type BrokerReport,
  DURABILITY_CHECKS,
  describeCrash,
  describeEnding,
  IGNORES_SIGTERM,
  listSuspects,
} from "../../../../conformance/broker/index.ts";
import { isErrorLine } from "../../../../conformance/shared/index.ts";
import { groupsByKey } from "../../../../core/collections/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { requestName } from "../../../../live/client/index.ts";
import { SERVED_SITE } from "../../../io/served-site.ts";
import { oneLine, style } from "../../../io/style.ts";
import { createParagraph, formatToCopy, listSome } from "../report-parts.ts";
import { formatBody } from "./obstacle-text.ts";

const SHOWN_REQUESTS = 3;
const joinWords = (words: readonly string[]): string => new Intl.ListFormat("en-GB").format(words);

/** Says what survived which signal, or else how to find that out. */
export function describeSurvival({ checks, options }: BrokerReport): string | undefined {
  const results = new Map(checks.map((check) => [check.id, check]));
  const chosen = DURABILITY_CHECKS.flatMap(({ id, signals, script: { data } }) => {
    const check = results.get(id);
    // A check with two signals can fail after the first.
    return check && signals.length > 0
      ? { data, check, signal: (check.story?.signals.length ? check.story.signals : signals).at(-1)! }
      : [];
  });
  if (chosen.length === 0 || checks.some(({ needsConsent }) => needsConsent)) return undefined;
  if (!options.command?.length) return "To test restarts too, add -- and the command that starts your broker.";
  const judged = chosen.filter(
    ({ check }) => check.result !== "skipped" && check.result !== "absent" && check.story?.key !== IGNORES_SIGTERM,
  );
  const verdicts = [...groupsByKey(judged, ({ signal }) => signal)].map(([signal, ofSignal]) => {
    const lost = [...new Set(ofSignal.filter(({ check }) => check.result !== "pass").map(({ data }) => data))];
    const kept = [...new Set(ofSignal.map(({ data }) => data))].filter((data) => !lost.includes(data));
    return { signal, text: describeKept(kept, lost) };
  });
  const sentences = [...groupsByKey(verdicts, ({ text }) => text)].map(
    ([text, sharing]) => `${joinWords(sharing.map(({ signal }) => signal))}: ${text}.`,
  );
  return sentences.length > 0 ? `${sentences.join(" ")} This tests neither fsync nor replication.` : undefined;
}

function describeKept(kept: readonly string[], lost: readonly string[]): string {
  if (lost.length === 0) return `${joinWords(kept)} survived`;
  if (kept.length === 0) return "no kind of data survived whole";
  return lost.length < kept.length
    ? `all survived, apart from ${joinWords(lost)}`
    : `only ${joinWords(kept)} survived whole`;
}

/** Returns the sentences on restarts, and on durability checks that couldn't run. */
export function listProcessCaveats({ checks, crashCount, ignoresSigterm, error }: BrokerReport): string[] {
  const unplayed = checks.filter(
    ({ id, result, isIntended, needsConsent, blockedBy, preparation }) =>
      id.startsWith("durability/") &&
      result === "skipped" &&
      !(isIntended || needsConsent || blockedBy || preparation || error),
  );
  const noted = checks.find(({ id, result }) => id.startsWith("durability/") && result === "note");
  const caveats = [
    noted !== undefined && `Unlike Kafka, your broker refuses some producers after a restart, as in ${noted.id}.`,
    crashCount > 0 &&
      `Your broker crashed ${crashCount === 1 ? "once" : `${crashCount} times`}. kwire repeated the checks that a crash interrupted.`,
    ignoresSigterm && "Your broker didn't exit after SIGTERM, so kwire sent SIGKILL.",
    unplayed.length > 0 &&
      `kwire skipped ${counted(unplayed.length, "durability check")}, such as ${unplayed[0]!.id}: ${unplayed[0]!.reason}`,
  ];
  return caveats.filter((caveat) => caveat !== false);
}

/** Says how a broker has ended, with the line of its output that most likely says why. */
export function summarizeCrash(crash: BrokerCrash): string {
  const line = crash.output.findLast(isErrorLine) ?? crash.output.at(-1);
  const repeats = crash.blamedId ? "" : " No single check repeats that.";
  return `It ${describeEnding(crash)}.${repeats}${line ? ` From its output: ${line.trim()}` : ""}`;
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
  const during = crash.during ?? "kwire's preparation or clean-up";
  return [
    `During ${during}, ${describeCrash(crash)}.`,
    ...requests.map((request) => `Request: ${requestName(request)} ${formatBody(request.frame?.body)}`),
  ];
}

/** Returns the broker's output for a failed check, if it has any. */
export function listCheckOutput({ story, crashes }: BrokerEntry): string[] {
  const output = crashes?.[0]?.output ?? story?.output;
  return output ? listOutputLines(output) : [];
}

/** Returns the evidence for a failure with a story or a crash. */
export function formatStory(
  check: BrokerEntry,
  similar: readonly BrokerEntry[],
  label: string,
  columns: number | undefined,
): string {
  const { id, story, checkCommand } = check;
  const paragraph = createParagraph(columns);
  const rule = DURABILITY_CHECKS.find((candidate) => candidate.id === id)?.rule;
  const similarIds = similar.map((other) => other.id).filter((otherId) => otherId !== id);
  const topics = Object.values(story?.topics ?? {});
  return [
    `${style("red", "FAIL")} ${style("bold", id)}${label}`,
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
    ...(rule ? [formatToCopy(`Rule (run kwire serve): ${SERVED_SITE}${rule.page}`)] : []),
    ...(similarIds.length > 0 ? [paragraph(`Similar failures: ${listSome(similarIds)}`, "  ")] : []),
  ].join("\n");
}
