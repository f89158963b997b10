import type { IncomingMessage, RequestListener } from "node:http";
import type { ObservedTap, RecentExchanges } from "../../../live/tap/index.ts";
import type { TapWatch } from "../../../live/verdict/index.ts";
import { hasOwnOrigin, hasToken } from "../../server/guards.ts";
import { exchangesJson } from "./exchange-route.ts";
import { replyToFaults } from "./fault-routes.ts";
import { type JsonReply, sendReply } from "./json-reply.ts";

/** What a test can change and see of a running tap. */
export interface ControlSource {
  tap: ObservedTap;
  watch: TapWatch;
  recent: RecentExchanges;
  showSecrets: boolean;
}

/** Lets tests in any language change the rules and see the traffic over HTTP. The server must check the Host header. */
export function controlListener(source: ControlSource, token: string): RequestListener {
  return (request, response) => sendReply(response, replyTo(request, source, token));
}

async function replyTo(request: IncomingMessage, source: ControlSource, token: string): Promise<JsonReply> {
  if (!hasOwnOrigin(request)) return [403, { error: "other sites may not control the tap" }];
  if (!hasToken(request, token)) return [401, { error: "expected the header Authorization: Bearer TOKEN" }];
  const { tap, watch, recent, showSecrets } = source;
  const url = new URL(request.url!, "http://localhost");
  if (url.pathname.startsWith("/faults")) return replyToFaults(request, url, tap.faults);
  switch (`${request.method} ${url.pathname}`) {
    case "GET /report":
      return [200, watch.report(tap)];
    case "GET /exchanges":
      return [200, exchangesJson(recent, url.searchParams, showSecrets)];
    default:
      return [404, { error: "expected /faults, GET /report or GET /exchanges" }];
  }
}
