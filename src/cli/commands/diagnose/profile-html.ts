import { escapeMarkup } from "../../../core/error/index.ts";
import { amountOf, duration } from "../../../core/text/index.ts";
import { type DiagnosisReport, eventText, type ShownProfile } from "../../../troubleshoot/diagnosis/index.ts";

const MAX_PROFILES = 20;

/**
 * Writes the first profiles of a report.
 * @param withCode escapes a text, and shows its names as code
 */
export function profilesHtml(
  { clients = [], omittedClients = 0 }: DiagnosisReport,
  withCode: (text: string) => string,
  isOpen: boolean,
): string {
  const shown = clients.slice(0, MAX_PROFILES).map((profile) => profileHtml(profile, withCode, isOpen));
  const more = clients.length - shown.length + omittedClients;
  const rest =
    more > 0 ? `<p class="soft">Not shown: ${amountOf(more, "more client")}. Choose with --client-id.</p>` : "";
  return shown.length > 0 ? `<section><h2>Clients</h2>\n${shown.join("\n")}${rest}</section>` : "";
}

function profileHtml(
  { title, facts, events, omittedEvents }: ShownProfile,
  withCode: (text: string) => string,
  isOpen: boolean,
): string {
  const lines = facts.map(([label, text]) => `<p><b>${escapeMarkup(label)}:</b> ${withCode(text)}</p>`);
  const items = events.map(
    (event) => `<li>${duration(event.first)}, exchange ${event.exchange}: ${withCode(eventText(event))}</li>`,
  );
  if (omittedEvents > 0) items.push(`<li>The timeline is full, and lacks ${amountOf(omittedEvents, "event")}.</li>`);
  const list = items.length > 0 ? `<ul>${items.join("")}</ul>` : "";
  return `<details${isOpen ? " open" : ""}><summary>${withCode(title)}</summary>${lines.join("")}${list}</details>`;
}
