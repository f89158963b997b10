import type { BrokerEntry } from "../../../../conformance/broker/index.ts";
import { defaultCatalog } from "../../../../core/catalog/index.ts";
import { readConsumerMember } from "../../../../core/protocol/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { decodeResponse, outgoingOf, requestName } from "../../../../live/client/index.ts";
import { formatMistakes } from "../../../io/mistakes-text.ts";
import { oneLine, style } from "../../../io/style.ts";
import { prose, wrap } from "../../../io/wrap.ts";
import { formatBytesAround } from "../bytes-around.ts";
import { formatToCopy } from "../report-parts.ts";

const SERIES_NAME = /kwire-conformance-\w{8}-\w+/g;
const SHOWN_ENTRIES = 3;
const LONGEST_MESSAGE = 600;
/** A longer `kwire send` command is only in the JSON and in the JUnit file. */
export const LONGEST_COMMAND = 160;
/** The fields that hold the consumer protocol. */
const MEMBER_ROLES: Readonly<Record<string, "Assignment" | "Subscription">> = {
  assignment: "Assignment",
  memberAssignment: "Assignment",
  metadata: "Subscription",
  memberMetadata: "Subscription",
};
const HEADINGS: Partial<Record<BrokerEntry["result"], string>> = { fail: "FAIL", note: "UNCLEAR", skipped: "SKIPPED" };

/** Returns the evidence for a use that didn't pass, or for a check that got no topic. */
export function formatObstacle(check: BrokerEntry, columns: number | undefined): string {
  const { id, result, reason, mistakes, command, checkCommand } = check;
  return [
    `${style(result === "fail" ? "red" : "yellow", HEADINGS[result]!)} ${style("bold", id)}`,
    ...[oneLine(`${reason}.`), ...listExchangeLines(check)].map((line) => wrap(`  ${prose(line)}`, columns)),
    ...(mistakes ? [wrap(formatMistakes(mistakes, "  "), columns)] : []),
    ...(command && command !== checkCommand && command.length <= LONGEST_COMMAND ? [formatToCopy(command)] : []),
    formatToCopy(checkCommand),
  ].join("\n");
}

/** Returns a line for the request that is to blame, and one for its response. */
export function listExchangeLines({ obstacle }: BrokerEntry): string[] {
  if (!obstacle?.exchange) return [];
  const request = outgoingOf(obstacle.exchange.request);
  const sent = `Request: ${requestName(request)} ${formatBody(request.frame?.body)}`;
  const { response: bytes } = obstacle.exchange;
  if (!bytes) return [sent, "Response: none"];
  const response = decodeResponse(request, bytes);
  const isReadable = response && (!response.error || response.error.code === "leftover");
  return [
    sent,
    `Response: ${isReadable ? formatBody(response.body) : formatBytesAround(bytes, response?.error?.byteOffset)}`,
  ];
}

/** Returns the values of a check's request, with its name as the table has it, and the broker's own error message. */
export function listRequestLines({ request, failure }: BrokerEntry): string[] {
  if (!request || failure!.step.connection?.kind === "frames") return [];
  const response =
    failure!.response && !failure!.fault && decodeResponse(outgoingOf(failure!.request), failure!.response);
  const message = response && findErrorMessage(response.body);
  const lines = [
    `Request: ${formatBody(request.body)}`,
    ...(message ? [`Your error message: ${formatBody(message)}`] : []),
  ];
  return lines.map((line) => line.replaceAll(SERIES_NAME, "<name>"));
}

function findErrorMessage(value: unknown): unknown {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return undefined;
  return ("errorMessage" in value && value.errorMessage) || Object.values(value).map(findErrorMessage).find(Boolean);
}

/** Returns a message's values on one line. */
export function formatBody(body: unknown): string {
  const text = formatValue(body);
  return oneLine(text.length > LONGEST_MESSAGE ? `${text.slice(0, LONGEST_MESSAGE)}…` : text);
}

function formatValue(value: unknown, key = ""): string {
  if (value instanceof Uint8Array) {
    const role = MEMBER_ROLES[key];
    const member = role && readConsumerMember(defaultCatalog(), role, value)?.value;
    return member ? formatValue(member) : `<${counted(value.length, "byte")}>`;
  }
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return String(value);
  if (!Array.isArray(value))
    return `{${Object.entries(value)
      .map(([name, field]) => `${name}: ${formatValue(field, name)}`)
      .join(", ")}}`;
  // A single further entry may be the one that matters.
  const shown = value.length > SHOWN_ENTRIES + 1 ? value.slice(0, SHOWN_ENTRIES) : value;
  const more = value.length > shown.length ? [`${value.length - shown.length} more`] : [];
  return `[${[...shown.map((entry) => formatValue(entry)), ...more].join(", ")}]`;
}
