import { stripVTControlCharacters } from "node:util";
import { getRule } from "../../../core/rules/index.ts";
import { escapeCharacter, HIDDEN_CHARACTER } from "../../../core/text/index.ts";
import type { ClientHarm } from "../check-state.ts";
import type { ClientEntry } from "../report.ts";

const HARM_TITLES: Readonly<Record<ClientHarm, string>> = {
  lost: "loses records",
  duplicated: "duplicates records",
  reordered: "reorders records",
  stalled: "stalls after a temporary fault",
  stopped: "stops after a temporary fault",
  other: "breaks a rule of the protocol",
};
/** An exchange as a transcript has it, with either a fault or a request and its result. */
const EXCHANGE = /^(?<api>.+?) to node (?<nodeId>\d+):?(?: \[(?<fault>.+)\].*|(?<request>.*?) → (?<response>.*))?$/;

/** Writes a failure as Markdown that a maintainer can paste into an issue on GitHub. */
export function formatBugReport({
  check,
  harm = "other",
  reason = "",
  ruleId,
  exchanges = [],
  stderr = [],
  command = "",
  explored,
}: ClientEntry): string {
  const { replays, tapRules } = explored!;
  const parts = [
    `# The ${check.action === "produce" ? "producer" : "consumer"} ${HARM_TITLES[harm]}`,
    fence("text", [reason]),
    `The rule \`${ruleId}\`: ${getRule(ruleId).text}`,
    "## What happened",
    fence("mermaid", ["sequenceDiagram", "  participant Client", ...drawExchanges(exchanges)]),
    ...(stderr.length > 0 ? ["The adapter's standard error ends with:", fence("text", stderr)] : []),
    "## Repeat it",
    `This case runs on kwire's scripted cluster.${replays ? ` It failed again in ${replays.failed} of ${replays.total} runs.` : ""}`,
    fence("text", [check.caseFile!.trim()]),
    fence("sh", [command]),
    ...(tapRules
      ? [
          "On a real Kafka with the case's release and leaders, these rules make `kwire tap` cause the same faults:",
          fence("text", tapRules),
        ]
      : []),
  ];
  return `${parts.join("\n\n")}\n`;
}

function drawExchanges(exchanges: readonly string[]): string[] {
  const parts = exchanges.map((exchange) => EXCHANGE.exec(exchange)?.groups);
  const nodeIds = [...new Set(parts.flatMap((part) => part?.nodeId ?? []))].sort();
  const steps = parts.flatMap((part) => {
    if (!part) return "Note over Client: more requests";
    const { api, nodeId, fault, request = "", response } = part;
    if (fault) return `Note over Client,N${nodeId}: ${escapeLabel(`Fault at ${api} - ${fault}`)}`;
    if (response === "the connection closes") return `N${nodeId}--xClient: ${response}`;
    const sent = `Client->>N${nodeId}: ${escapeLabel(api + request)}`;
    return response ? [sent, `N${nodeId}-->>Client: ${escapeLabel(response)}`] : sent;
  });
  return [...nodeIds.map((nodeId) => `participant N${nodeId} as Node ${nodeId}`), ...steps].map((line) => `  ${line}`);
}

function escapeLabel(text: string): string {
  return text.replaceAll(/[^\w ,./()-]/gu, (character) => `#${character.codePointAt(0)};`);
}

/** The text can come from the library, so this removes its colours and uses a longer fence than any in it. */
function fence(language: string, lines: readonly string[]): string {
  const text = stripVTControlCharacters(lines.join("\n")).replace(new RegExp(HIDDEN_CHARACTER, "g"), escapeCharacter);
  let marks = "```";
  while (text.includes(marks)) marks += "`";
  return `${marks}${language}\n${text}\n${marks}`;
}
