import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { KwireError } from "../../core/error/index.ts";
import { HIDDEN } from "../../core/protocol/index.ts";
import {
  type BrokerTarget,
  canReset,
  decodeResponse,
  effectOf,
  explainMissing,
  findResets,
  type Outgoing,
  openChannel,
  splitRequests,
} from "../../live/client/index.ts";
import { type ClusterAccess, DiagnosisRoute } from "./diagnosis-route.ts";
import { createToken, hasOwnOrigin, hasToken } from "./guards.ts";
import { refuse } from "./local-server.ts";
import { bodyOf } from "./request-body.ts";

const MAX_REQUEST_BYTES = 16 << 20;

/**
 * The link opens this page, which stores the token for all pages of the site and goes on. Browsers keep that storage
 * apart for each port, unlike cookies.
 */
const ENTRY_PAGE = `<!doctype html><title>kwire</title><script>
const [, token, page] = /^#(\\w*)\\/?(.*)/.exec(location.hash) ?? ["", "", ""];
if (token) localStorage.setItem("broker-token", token);
location.replace(location.origin + "/" + page);
</script>`;

/** Lets the site's pages send requests to one broker, and diagnose its cluster. */
export interface BrokerRelay {
  /** The start of the link, from the site's root. The page to open follows it. */
  entry: string;
  /** Whether a request is for this relay. The site has no folder of that name, so its service worker stays out. */
  handles(request: IncomingMessage): boolean;
  listener: RequestListener;
}

/**
 * Relays requests of those who have the link. Nothing in them can change the target, or permit writes.
 * @param access the options that the target was made from. A diagnosis tries all their addresses.
 */
export function relayTo(target: BrokerTarget, access: ClusterAccess): BrokerRelay {
  const token = createToken();
  const diagnosis = new DiagnosisRoute(access);
  const listener: RequestListener = (request, response) => {
    response.setHeader("Cache-Control", "no-store");
    const route = `${request.method} ${request.url}`;
    if (route === "GET /broker/open")
      return void response.writeHead(200, { "Content-Type": "text/html" }).end(ENTRY_PAGE);
    if (!hasOwnOrigin(request)) return refuse(response, 403, "Other sites may not send requests.");
    if (!hasToken(request, token)) return refuse(response, 401, "Open the link that kwire serve printed.");
    if (route === "GET /broker/address")
      return void response.writeHead(200, { "Content-Type": "text/plain; charset=utf-8" }).end(target.endpoint.text);
    if (route === "POST /broker/diagnose") return void diagnosis.run(request, response).catch(() => response.destroy());
    if (route === "DELETE /broker/diagnose") return diagnosis.stop(response);
    if (route !== "POST /broker/send" && route !== "POST /broker/send?confirmed")
      return refuse(response, 404, "Expected POST /broker/send or POST /broker/diagnose.");
    response.setHeader("Kwire-Broker", target.endpoint.text);
    relay(target, request, response).catch((error: Error) => refuse(response, 502, error.message));
  };
  return { entry: `broker/open#${token}/`, handles: ({ url }) => url!.startsWith("/broker/"), listener };
}

async function relay(target: BrokerTarget, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const bytes = await bodyOf(request, MAX_REQUEST_BYTES);
  if (!bytes?.length) return refuse(response, 400, "Expected a request of at most 16 MiB.");
  const frames = splitRequests(bytes);
  const effect = frames.map(effectOf).find(Boolean);
  if (effect && !target.write)
    return refuse(response, 403, `${effect}. To send it, start kwire serve with --allow-changes.`);
  const resets = await describeResets(target, frames);
  if (resets) return refuse(response, 403, resets);
  // The page asks first, because the bytes can come from a share link.
  if (effect && !request.url!.endsWith("?confirmed")) return refuse(response, 409, `${effect}.`);
  using channel = await openChannel(target);
  const first = frames.find(({ hasResponse }) => hasResponse);
  response.setHeader("Kwire-Sent", "true");
  try {
    await channel.write(bytes);
    if (!first) {
      await channel.flush();
      return void response.writeHead(204).end();
    }
    const reply = await channel.read();
    const frame = decodeResponse(first, reply);
    if (!frame)
      throw new KwireError("it responded, but kwire doesn't know this API or version", {
        code: "unknown-version",
        location: channel.address,
      });
    const message = { "Kwire-Api": frame.api.name, "Kwire-Version": frame.version };
    response.writeHead(200, { "Content-Type": "application/octet-stream", ...message }).end(reply);
  } catch (error) {
    throw await explainMissing(target, first, error);
  }
}

/** Names the settings that requests would reset, if there are any. */
async function describeResets(target: BrokerTarget, frames: readonly Outgoing[]): Promise<string | undefined> {
  if (!frames.some(canReset)) return undefined;
  using channel = await openChannel(target);
  for (const frame of frames) {
    const settings = (await findResets(channel, frame)).map(({ name, value }) => `${name}=${value ?? HIDDEN}`);
    const advice = "Add those settings to the request, or use IncrementalAlterConfigs.";
    if (settings.length > 0) return `AlterConfigs would reset what it doesn't list: ${settings.join(", ")}. ${advice}`;
  }
  return undefined;
}
