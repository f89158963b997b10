import {
  type BrokerCause,
  type BrokerEntry,
  type CheckFailure,
  type CheckResult,
  listVersionSenders,
} from "../../../../conformance/broker/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { formatMistakes } from "../../../io/mistakes-text.ts";
import { formatSiteLink } from "../../../io/served-site.ts";
import { oneLine, style } from "../../../io/style.ts";
import { widest } from "../../../io/table.ts";
import { prose, wrap } from "../../../io/wrap.ts";
import { formatBytesAround } from "../bytes-around.ts";
import { formatToCopy, listSome } from "../report-parts.ts";
import { formatObstacle, LONGEST_COMMAND, listRequestLines } from "./obstacle-text.ts";
import { formatStory, listCheckOutput } from "./process-text.ts";

const ROWS_AROUND = 4;
const MAX_EARLIER_STEPS = 6;
const PIPE_WIDTH = 120;

type FailedField = Pick<CheckResult, "api" | "version" | "reason" | "failure">;

/** Returns the evidence for a cause. Checks with the same mistake are printed once. */
export function failureText(cause: BrokerCause<BrokerEntry>, columns: number | undefined): string {
  const { example, uses } = cause;
  if (!example.failure && (example.story || example.crashes || example.failedRestart))
    return formatStory(example, [...cause.checks, ...uses], columns);
  if (!example.failure) return formatObstacle(example, columns);
  const use = uses.find(({ result }) => result === "fail") ?? uses[0];
  return [formatFailure(cause, columns), ...(use ? [formatObstacle(use, columns)] : [])].join("\n\n");
}

function formatFailure(
  { example: first, checks: [, ...others] }: BrokerCause<BrokerEntry>,
  columns: number | undefined,
): string {
  const { id, kind, version, failure, mistakes, command, checkCommand } = first;
  const paragraph = (text: string): string => wrap(`  ${prose(text)}`, columns);
  const lines = [
    `${style("red", "FAIL")} ${style("bold", id)}`,
    ...(failure!.earlierSteps.length > 0 ? [paragraph(formatEarlierSteps(failure!))] : []),
    paragraph(ruleLine(failure!)),
    ...listRequestLines(first).map(paragraph),
    paragraph(failureLine(first)),
    // The table only has the values that a recording has.
    ...listOtherFailures(first, (other) => other !== failure && other.relation !== undefined).map(paragraph),
    ...failureDetails(failure!, (columns ?? PIPE_WIDTH) - 2).map((line) => `  ${line}`),
    ...(mistakes ? [wrap(formatMistakes(mistakes, "  "), columns)] : []),
    ...listCheckOutput(first).map((line) => `  ${line}`),
    // A behaviour needs the steps before it.
    formatToCopy(command!.length <= LONGEST_COMMAND && kind !== "behaviour" ? command! : checkCommand),
    formatToCopy(formatSiteLink("Guide", failure!.rule.page)),
  ];
  const { step } = failure!;
  const users = version === undefined ? [] : listVersionSenders(step.api, version);
  // What a broker advertises matters to all clients, whichever version of ApiVersions they send.
  const isAboutOffer = step.api === "ApiVersions" && step.skipToDecline !== undefined;
  if (users.length > 0 && step.connection?.kind !== "frames" && !isAboutOffer)
    lines.push(paragraph(`Clients that send ${step.api} v${version} include ${users.join(", ")}.`));
  if (others.length > 0) lines.push(paragraph(`Similar failures: ${listSome(others.map((other) => other.id))}`));
  return lines.join("\n");
}

/** Of a step that runs in each version, only the last one is named. */
function formatEarlierSteps({ earlierSteps }: CheckFailure): string {
  const names = earlierSteps.map(({ name }) => name.replace(/\/v\d+$/, ""));
  const steps = earlierSteps.filter((_, index) => names[index] !== names[index + 1]);
  const shown = steps.slice(-MAX_EARLIER_STEPS).map(({ name, sent }) => `${name} (${sent})`);
  const hidden = steps.length > shown.length ? [`${steps.length - shown.length} more`] : [];
  return `Earlier steps: ${[...hidden, ...shown].join(", ")}.`;
}

/** Says what was sent, and which rule is broken. */
export function ruleLine({ sent, rule }: CheckFailure): string {
  return `Sent ${sent}. ${rule.text}`;
}

/** Says in one line where a check failed, and why. */
export function failureLine({ api, version, reason, failure }: FailedField): string {
  const { byteOffset, field } = failure!;
  const place = [api && `${api} v${version}`, byteOffset !== undefined && `byte 0x${byteOffset.toString(16)}`, field];
  return oneLine([place.filter(Boolean).join(", "), reason].filter(Boolean).join(": "));
}

/** Says what else is wrong in a check's response, with a line for each field. */
export function listOtherFailures(check: CheckResult, isWanted = (_: CheckFailure): boolean => true): string[] {
  return (check.otherFailures ?? [])
    .filter(isWanted)
    .map((failure) => failureLine({ ...check, failure, reason: failure.reason }));
}

/** Returns the lines that show a failure: its bytes, and Kafka's response next to the broker's. */
export function failureDetails(failure: CheckFailure, width: number): string[] {
  return [...bytesAround(failure), ...sideBySide(failure, width)];
}

function bytesAround({ response, byteOffset }: CheckFailure): string[] {
  if (!response || byteOffset === undefined) return [];
  return [formatBytesAround(response, byteOffset)];
}

function sideBySide({ kafka, rows, row, field, differingRows = [], fault }: CheckFailure, width: number): string[] {
  // The values of a response to another request mean nothing, and neither do misread ones.
  if (!kafka || fault) return [];
  const keys = [...new Set([...Object.keys(kafka.rows), ...Object.keys(rows)])];
  const first = Math.max(0, keys.indexOf(row!) - ROWS_AROUND);
  const shown = keys.slice(first, first + 2 * ROWS_AROUND + 1);
  const valueWidth = Math.max(12, Math.floor(width * 0.35));
  const cell = (text = "-"): string => {
    // An error's name says more than the first digit of its code.
    const line = oneLine(text.length > valueWidth ? text.replace(/^([A-Z_]+) \(-?\d+\)$/, "$1") : text);
    return line.length > valueWidth ? `${line.slice(0, valueWidth - 1)}…` : line;
  };
  // The recordings have null as empty.
  const kafkaValue = (key: string): string | undefined =>
    rows[key] === "null" && /^(?:""|0)$/.test(kafka.rows[key] ?? "") ? `${kafka.rows[key]} or null` : kafka.rows[key];
  const lines = [
    ["", `Kafka ${kafka.release}`, "yours"],
    ...shown.map((key) => [key, cell(kafkaValue(key)), cell(rows[key])]),
  ];
  const [keyWidth = 0, left = 0, right = 0] = [0, 1, 2].map((i) => widest(lines.map((line) => line[i]!)));
  const room = Math.max(12, Math.min(keyWidth, width - left - right - 6));
  const table = lines.map(([key = "", theirs = "", ours], i) => {
    const isIt = i > 0 && (key === row || differingRows.includes(key));
    const name = key.length > room ? `…${key.slice(1 - room)}` : key;
    const text = `${isIt ? ">" : " "} ${name.padEnd(room)}  ${theirs.padEnd(left)}  ${ours}`;
    return isIt ? style("red", text) : i === 0 ? style("bold", text) : text;
  });
  const hidden = differingRows.filter((key) => !shown.includes(key));
  if (hidden.length > 0) table.push(`  … and ${counted(hidden.length, "more difference")}, which --json has`);
  if (field && field !== row) table.push("The table sorts entries and joins batches, so its paths differ.");
  return table;
}
