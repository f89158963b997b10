import { sumOf } from "../../../core/collections/index.ts";
import { amountOf, duration, listed, quoted } from "../../../core/text/index.ts";
import type { Filter } from "../../../traffic/analysis/index.ts";
import {
  type DiagnosisReport,
  eventText,
  mostTelling,
  type ShownProfile,
} from "../../../troubleshoot/diagnosis/index.ts";
import { shellFlag } from "../../io/shell-word.ts";
import { oneLine, PROSE, style, UNBROKEN } from "../../io/style.ts";
import { widest } from "../../io/table.ts";
import { wrap } from "../../io/wrap.ts";

const MAX_PROFILES = 4;
const COLUMNS = 80;
/** A client that both writes and reads gets more. */
const LINES = { oneRole: 24, twoRoles: 36 };
/** A client with many settings still gets this many events. */
const MIN_EVENTS = 3;

/** Whether a filter asks about certain clients. */
export function asksForProfiles({ clientId, group, topic }: Filter): boolean {
  return (clientId ?? group ?? topic) !== undefined;
}

/** Points to the profiles if there is no problem, after an empty line. */
export function profileHint({ findings, clients = [] }: DiagnosisReport): string {
  // A client without an ID is named after its host.
  const example = clients.find(({ name, host }) => name !== host);
  if (!example || findings.some(({ severity }) => severity === "problem")) return "";
  return `\n${UNBROKEN}To see what a client waits for, add ${oneLine(shellFlag("--client-id", example.name))}\n`;
}

/** Writes the first profiles of a report, each after an empty line. */
export function profilesText({ clients = [], omittedClients = 0 }: DiagnosisReport): string {
  const parts = clients.slice(0, MAX_PROFILES).map(profileText);
  const rest = clients.slice(MAX_PROFILES).map(({ name }) => name);
  const names = [...new Set(rest)];
  // Many hosts can share a client ID.
  const canChoose = names.every((name) => clients.filter((client) => client.name === name).length <= MAX_PROFILES);
  const hint = canChoose ? "Choose one with --client-id, or add --json." : "Add --json to see them.";
  if (rest.length > 0)
    parts.push(oneLine(`Not shown: ${amountOf(rest.length, "more client")} (${listed(names.map(quoted))}). ${hint}`));
  if (omittedClients > 0)
    parts.push(`There are too many clients, so ${amountOf(omittedClients, "client")} got no profile.`);
  return parts.map((part) => `\n${part}\n`).join("");
}

/** Leaves out events until the profile fits on a screen. */
function profileText(profile: ShownProfile): string {
  const lines = profile.work.length > 1 ? LINES.twoRoles : LINES.oneRole;
  for (let limit = Math.min(profile.events.length, lines); ; limit--) {
    const text = linesOf(profile, limit).map(oneLine).join("\n  ");
    if (limit <= MIN_EVENTS || wrap(text, COLUMNS).split("\n").length <= lines) return text;
  }
}

function linesOf({ title, facts, events, omittedEvents }: ShownProfile, limit: number): string[] {
  const shown = mostTelling(events, limit);
  const hidden = sumOf(events, (event) => (shown.includes(event) ? 0 : event.count));
  const [timeWidth, numberWidth] = [
    widest(shown.map(({ first }) => duration(first))),
    widest(shown.map(({ exchange }) => `#${exchange}`)),
  ];
  const lines = [style("bold", title), ...facts.map(([label, text]) => `${label.padEnd(8)}  ${PROSE}${text}`)];
  lines.push(`Events    ${events.length + omittedEvents === 0 ? "None." : "By time, each with its exchange:"}`);
  for (const event of shown) {
    const place = `${duration(event.first).padStart(Math.max(timeWidth, 8))}  ${`#${event.exchange}`.padEnd(numberWidth)}`;
    lines.push(`${style("gray", place)}  ${PROSE}${eventText(event)}`);
  }
  if (hidden > 0) lines.push(`Add --json for ${amountOf(hidden, "more event")}.`);
  if (omittedEvents > 0) lines.push(`Its timeline is full, and lacks ${amountOf(omittedEvents, "event")}.`);
  return lines;
}
