import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { pipeline } from "node:stream";
import { defaultCatalog } from "../../../core/catalog/index.ts";
import type { SchemaSource } from "../../../core/payload/index.ts";
import { RULE_WORDS, scenarioNames } from "../../../live/faults/index.ts";
import type { DiagnosisReport } from "../../../troubleshoot/diagnosis/index.ts";
import type { FlowOverview } from "../../../troubleshoot/ledger/index.ts";
import { RecordFinder, type RecordQuery } from "../../../troubleshoot/story/index.ts";
import type { ObservedTap, RecentExchanges } from "../../../troubleshoot/tap/index.ts";
import { readPlan, type TapWatch } from "../../../troubleshoot/verdict/index.ts";
import { hasOwnOrigin, hasToken } from "../../server/guards.ts";
import { refuse } from "../../server/local-server.ts";
import type { Payloads } from "../payloads/payload-options.ts";
import { jsonWithBytes } from "./bytes-json.ts";
import { replyToFaults } from "./fault-routes.ts";
import { sendReply } from "./json-reply.ts";
import { framesOf, rowsAfter } from "./listed-exchanges.ts";
import { replyWithVerdict } from "./page-verdict.ts";
import { searchLines } from "./record-search.ts";
import { seenValues } from "./seen-values.ts";
import type { ServedVerdicts } from "./served-verdicts.ts";

/** The site has no folder of this name, so its service worker doesn't store the responses. */
const ROUTE =
  /^\/live-tap\/(rows-after|exchange|records|schema-files|schema|setup|seen|faults|verdict)(?:\/([\da-f-]{1,36}))?(?:\?(.*))?$/;
/** A search shares the memory of the tap, so it keeps less than one in a file. */
const SEARCH_LIMITS = { limit: 2000, maxBytes: 16 << 20 };

/** What the workbench shows of a running tap. */
export interface UiSource {
  to: string;
  /** The address to give a client. */
  address: string;
  recent: RecentExchanges;
  tap: ObservedTap;
  watch: TapWatch;
  verdicts: ServedVerdicts;
  findings: { readonly report: DiagnosisReport; readonly overview: FlowOverview };
  payloads: Payloads;
  showSecrets: boolean;
}

/**
 * Gives the workbench the traffic of a tap when it asks, so a slow page costs nothing, and lets it change the rules.
 * Other requests go to the site.
 */
export function uiListener(source: UiSource, token: string, site: RequestListener): RequestListener {
  const setup = JSON.stringify(setupOf(source));
  /** Only one search runs at a time, which bounds their memory. */
  let searching: ServerResponse | undefined;
  return (request, response) => {
    const [, what, name = "", query] = ROUTE.exec(request.url!) ?? [];
    if (!what) return site(request, response);
    response.setHeader("Cache-Control", "no-store");
    if (!hasOwnOrigin(request) || !hasToken(request, token))
      return refuse(response, 403, "This link has expired. Open the one that `kwire tap --ui` printed.");
    const parameters = new URLSearchParams(query);
    const send = (json: string): void => void response.writeHead(200, { "Content-Type": "application/json" }).end(json);
    switch (what) {
      case "rows-after":
        return send(JSON.stringify(newsOf(source, Number(name), Number(parameters.get("figures-after") ?? -1))));
      case "setup":
        return send(setup);
      case "seen":
        return send(JSON.stringify(seenBy(source)));
      case "faults":
        return void serveRules(source, request, response);
      case "verdict":
        return void sendReply(response, replyWithVerdict(source, request.method!, parameters));
      case "schema-files":
        return send(jsonWithBytes(source.payloads.schemas.files));
      case "schema":
        return void schemaOf(source, name, parameters.get("subject") ?? undefined).then((schema) =>
          send(jsonWithBytes(schema)),
        );
      case "records":
        if (!searching?.writableEnded) searching?.destroy();
        searching = response;
        return search(source, parameters.get("query") ?? "{}", response);
    }
    const messages = messagesOf(source, Number(name));
    if (messages) send(JSON.stringify(messages));
    else refuse(response, 410, "The tap no longer has this exchange. To keep all, record with `--write`.");
  };
}

/** @param figuresAfter the end of the report that came with the page's figures */
function newsOf({ to, recent, watch, findings }: UiSource, after: number, figuresAfter: number): object {
  const { report } = findings;
  const figures =
    report.end > figuresAfter ? { ...findings.overview, clients: watch.summarizer.summary.clients } : undefined;
  return { to, last: recent.last, rows: rowsAfter(recent, after), report, figures };
}

/** The page gets the rules of each scenario and adds them one by one, so it never names a file. */
function setupOf({ address, tap: { seed } }: UiSource): object {
  const scenarios = scenarioNames().map((name) => ({
    name,
    rules: readPlan({ scenario: name }).rules,
  }));
  return { address, seed, words: RULE_WORDS, scenarios };
}

function seenBy({ tap, watch, findings }: UiSource): object {
  return seenValues(watch.summarizer.summary, findings.report.flows, tap.nodeIds);
}

/** Lists, adds and removes rules, as `--control` does. */
async function serveRules({ tap }: UiSource, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const url = new URL(request.url!.slice("/live-tap".length), "http://localhost");
  await sendReply(response, replyToFaults(request, url, tap.faults));
}

function messagesOf({ recent, showSecrets }: UiSource, number: number): object | undefined {
  return framesOf(recent, number, showSecrets)?.map(({ bytes, ...rest }) => ({
    ...rest,
    base64: bytes.toBase64(),
  }));
}

/** Returns a schema of the tap's registry, or null if it can't give it. */
async function schemaOf(
  { payloads: { registry } }: UiSource,
  name: string,
  subject: string | undefined,
): Promise<SchemaSource | null> {
  const key = { id: /^\d+$/.test(name) ? Number(name) : name, subject };
  try {
    await registry?.load(key);
    return registry?.find(key) ?? null;
  } catch {
    // The page says that it's missing.
    return null;
  }
}

/** @param json a `RecordQuery` */
function search({ recent, payloads, showSecrets }: UiSource, json: string, response: ServerResponse): void {
  try {
    const query: RecordQuery = JSON.parse(json);
    const options = { ...SEARCH_LIMITS, payloads: payloads.named, showSecrets };
    const finder = new RecordFinder(defaultCatalog(), recent.names, query, options);
    const decodes = query.key !== undefined || query.contains !== undefined;
    response.writeHead(200, { "Content-Type": "application/x-ndjson" });
    // To stop a search, the page closes the connection.
    pipeline(searchLines(recent, finder, decodes ? payloads.registry : undefined), response, () => {});
  } catch (error) {
    refuse(response, 400, (error as Error).message);
  }
}
