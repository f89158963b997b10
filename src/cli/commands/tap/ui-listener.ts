import type { RequestListener } from "node:http";
import type { Faults } from "../../../live/faults/index.ts";
import type { DiagnosisReport } from "../../../traffic/diagnosis/index.ts";
import { hasOwnOrigin, hasToken } from "../../server/guards.ts";
import { refuse } from "../../server/local-server.ts";
import type { RecentExchanges } from "./recent-exchanges.ts";

/** The site has no folder of this name, so its service worker doesn't store the responses. */
const ROUTE = /^\/live-tap\/(rows-after|exchange)\/(\d{1,15})$/;

/** What the workbench shows of a running tap. */
export interface UiSource {
  to: string;
  recent: RecentExchanges;
  faults: Faults;
  findings: { readonly report: DiagnosisReport };
  showSecrets: boolean;
}

/** Gives the workbench the traffic of a tap when it asks, so a slow page costs nothing. Other requests go to the site. */
export function uiListener(source: UiSource, token: string, site: RequestListener): RequestListener {
  return (request, response) => {
    const [, what, number] = ROUTE.exec(request.url!) ?? [];
    if (!what) return site(request, response);
    response.setHeader("Cache-Control", "no-store");
    if (!hasOwnOrigin(request) || !hasToken(request, token))
      return refuse(response, 403, "This link has expired. Open the one that `kwire tap --ui` printed.");
    const body = what === "exchange" ? messagesOf(source, Number(number)) : newsOf(source, Number(number));
    if (!body) return refuse(response, 410, "The tap no longer has this exchange. To keep all, record with `--write`.");
    response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify(body));
  };
}

function newsOf({ to, recent, faults, findings }: UiSource, after: number): object {
  const rules = faults.list().map(({ rule, hits }) => ({ rule, hits }));
  return { to, last: recent.last, rows: recent.rowsAfter(after), rules, report: findings.report };
}

function messagesOf({ recent, showSecrets }: UiSource, number: number): object | undefined {
  return recent
    .messagesOf(number, showSecrets)
    ?.map(({ subject, bytes }) => ({ subject, base64: Buffer.from(bytes).toString("base64") }));
}
