import { once } from "node:events";
import { createServer, type RequestListener, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { KwireError } from "../../core/error/index.ts";
import { hasOwnHost } from "./guards.ts";
import { OneTimeLinks } from "./one-time-links.ts";

const HOST = "127.0.0.1";
const PORTS_TRIED = 20;

/** Where a server listens. */
export interface PortOptions {
  /** 0 means any free port. */
  port: number;
  /** Whether to try the next ports if this one is in use. By default, that's an error. */
  nextFree?: boolean;
  /** The flag that chooses the port: `--port` by default. */
  flag?: string;
}

/** A running server. */
export interface LocalServer {
  /** Its address, with a slash at the end. */
  url: string;
  /** Returns an address that leads to a page once, for a browser's command line. The page starts at the site's root. */
  oneTimeLinkTo: (page: string) => string;
  /** Stops the server and closes its connections. */
  close: () => Promise<void>;
}

/**
 * Starts an HTTP server for this machine only.
 * @throws KwireError `invalid-value` if the port is in use or not allowed
 */
export async function startLocalServer(listener: RequestListener, options: PortOptions): Promise<LocalServer> {
  const links = new OneTimeLinks();
  const server = createServer((request, response) => {
    // A meta element can't set this part of the policy.
    response.setHeader("Content-Security-Policy", "frame-ancestors 'none'");
    response.setHeader("X-Content-Type-Options", "nosniff");
    if (!hasOwnHost(request)) refuse(response, 421, "This server only responds to localhost and 127.0.0.1.");
    else if (links.handles(request)) links.respond(request, response);
    else listener(request, response);
  });
  await listen(server, options);
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  const url = `http://${HOST}:${(server.address() as AddressInfo).port}/`;
  return { url, oneTimeLinkTo: (page) => url + links.add(page), close };
}

/** Responds with an error status and its reason as plain text. */
export function refuse(response: ServerResponse, status: number, reason: string): void {
  response.writeHead(status, { "Content-Type": "text/plain; charset=utf-8" }).end(`${reason}\n`);
}

async function listen(server: Server, { port: first, nextFree, flag = "--port" }: PortOptions): Promise<void> {
  const last = nextFree ? first + PORTS_TRIED - 1 : first;
  for (let port = first; ; port++) {
    try {
      await once(server.listen(port, HOST), "listening");
      return;
    } catch (cause) {
      if (port < last) continue;
      const { code } = cause as NodeJS.ErrnoException;
      const problem = code === "EADDRINUSE" ? "is in use" : `isn't allowed (${code})`;
      const reason = `port ${port} ${problem}. Choose another with ${flag} N, or any free one with ${flag} 0.`;
      throw new KwireError(reason, { code: "invalid-value", cause });
    }
  }
}
