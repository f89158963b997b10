import { apiHistory, defaultCatalog, formatVersions } from "../../../core/catalog/index.ts";
import { counted } from "../../../core/text/index.ts";
import {
  type Blindspot,
  type CheckedClient,
  UpgradeCheck,
  type UpgradeReport,
} from "../../../traffic/analysis/index.ts";
import type { Exchange, TrafficEvent } from "../../../traffic/dissect/index.ts";
import { BAD_INPUT, CHECK_FAILED } from "../../io/report.ts";
import { oneLine, style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { CaptureOutput } from "./capture-output.ts";

const SECTIONS = [
  ["breaks", "Breaks", "Upgrade these clients first."],
  [
    "cant-tell",
    "Can't tell",
    "The capture doesn't show whether these clients know other versions.\nCheck their libraries, or try them with a test broker.",
  ],
  ["will-negotiate", "Will negotiate", "These clients ask the broker, and will use older versions."],
] as const;

/** Lists the clients that brokers of another release wouldn't understand. */
export class UpgradeOutput implements CaptureOutput {
  readonly #terminal: Terminal;
  readonly #check: UpgradeCheck;
  readonly #options: { json?: boolean };

  /** @throws KwireError `unknown-release` */
  constructor(terminal: Terminal, release: string, options: { json?: boolean }) {
    this.#terminal = terminal;
    this.#check = new UpgradeCheck(apiHistory(defaultCatalog().history!), release);
    this.#options = options;
  }

  observe(event: TrafficEvent): void {
    if (event.kind === "exchange") this.#check.observe(event.exchange);
  }

  add(exchange: Exchange): void {
    this.#check.add(exchange);
  }

  end(notRead: readonly Blindspot[]): Promise<void> {
    const { report } = this.#check;
    const { json } = this.#options;
    const verdicts = new Set(report.clients.map(({ verdict }) => verdict));
    const isIncomplete =
      verdicts.size === 0 || verdicts.has("cant-tell") || report.isShortened || mayLackClients(notRead);
    if (verdicts.has("breaks")) this.#terminal.exitCode = CHECK_FAILED;
    else if (isIncomplete) this.#terminal.exitCode = BAD_INPUT;
    return json ? this.#terminal.writeJson({ ...report, notRead }) : this.#terminal.print(reportText(report, notRead));
  }
}

function reportText({ release, clients, isShortened }: UpgradeReport, notRead: readonly Blindspot[]): string {
  const those = (wanted: string): CheckedClient[] => clients.filter(({ verdict }) => verdict === wanted);
  const unsure = those("cant-tell").length;
  const title =
    clients.length === 0
      ? "No clients were checked: no Kafka requests were found"
      : `${those("breaks").length} of ${counted(clients.length, "client")} would break with Kafka ${release}${unsure > 0 ? `. Can't tell for ${unsure}` : ""}${mayLackClients(notRead) ? ". Some traffic wasn't read" : ""}`;
  const parts = [style("bold", title)];
  for (const [verdict, heading, advice] of SECTIONS) {
    if (those(verdict).length > 0) parts.push(`${style("bold", heading)}: ${advice}`);
    for (const client of those(verdict)) parts.push(clientText(client, release));
  }
  if (isShortened) parts.push("Further clients weren't checked, because there were too many. Add a filter.");
  if (notRead.some(({ kind }) => kind === "tls"))
    parts.push("Some connections with TLS weren't checked. They need their keys in --keylog.");
  return `${parts.join("\n\n")}\n`;
}

function mayLackClients(notRead: readonly Blindspot[]): boolean {
  // A client whose handshake fails never shows its versions.
  return notRead.some(({ kind, mayHideClient }) => mayHideClient || kind === "tls-refused");
}

function clientText({ clientId, software, hosts, apis, skipsSaslHandshake }: CheckedClient, release: string): string {
  const lines = apis.map(
    ({ api, versions, supported }) =>
      `  ${api} v${formatVersions(versions)}: Kafka ${release} ${supported ? `has v${supported}` : "doesn't have it"}`,
  );
  if (skipsSaslHandshake)
    lines.unshift(`  Kerberos login without SaslHandshake: Kafka ${release} closes the connection`);
  return [
    oneLine(`${style("bold", clientId || "no client ID")}, ${software ?? "unknown software"}, ${hosts.join(", ")}`),
    ...lines,
  ].join("\n");
}
