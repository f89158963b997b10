import { existsSync, readFileSync } from "node:fs";
import { createServer, type RequestListener, type Server, type ServerResponse, STATUS_CODES } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import compression from "compression";
import send from "send";

/** Options for the server. */
export interface ServeOptions {
  /** Port. 0 means any free port. */
  port: number;
  /** Whether to try the next port if this one is in use. By default, that's an error. */
  nextFree?: boolean;
}

/** A running server. */
export interface ServedDirectory {
  /** Its address, with a slash at the end. */
  url: string;
  /** Stops the server and closes its connections. */
  close: () => Promise<void>;
}

/** Its types ask for Express, but it only needs Node's server. */
const compress = compression() as (...args: [...Parameters<RequestListener>, next: () => void]) => void;

const HOST = "127.0.0.1";
const PORTS_TRIED = 20;
/** The names of this machine in a `Host` header. Any port is fine, because a tunnel can have another one. */
const OWN_NAMES = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/i;

/**
 * Serves the files of a directory to this machine only. Like a static host, it returns `index.html` for a directory,
 * redirects to add a missing slash, returns `404.html` for missing files, and sends text compressed, as UTF-8.
 * @throws Error if the port is in use or not allowed
 */
export async function serveDirectory(directory: string, options: ServeOptions): Promise<ServedDirectory> {
  const sendFile = fileListener(directory);
  const server = createServer((request, response) => compress(request, response, () => sendFile(request, response)));
  const attempts = options.nextFree ? PORTS_TRIED : 1;
  for (let attempt = 0; attempt < attempts; attempt++) {
    const port = options.port + attempt;
    const code = await listen(server, port);
    if (code === undefined) return served(server);
    if (code !== "EADDRINUSE") throw new Error(`can't listen on ${HOST}:${port}: ${code}`);
    if (attempt + 1 < attempts) console.error(`  port ${port} is in use, trying ${port + 1}`);
  }
  throw new Error(`port ${options.port} is in use: choose another one with --port N, or any free one with --port 0`);
}

function served(server: Server): ServedDirectory {
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  return { url: `http://${HOST}:${(server.address() as AddressInfo).port}/`, close };
}

function listen(server: Server, port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const fail = (error: NodeJS.ErrnoException): void => resolve(error.code ?? error.message);
    server.once("error", fail);
    server.listen(port, HOST, () => {
      server.off("error", fail);
      resolve(undefined);
    });
  });
}

function fileListener(root: string): RequestListener {
  return (request, response) => {
    // A meta element can't set this part of the policy.
    response.setHeader("Content-Security-Policy", "frame-ancestors 'none'");
    // Otherwise another site could point its own name at this machine and read the files.
    if (!OWN_NAMES.test(request.headers.host ?? "")) {
      response.writeHead(421, { "Content-Type": "text/plain; charset=utf-8" });
      response.end("This server answers to localhost and 127.0.0.1 only.\n");
      return;
    }
    if (request.method !== "GET" && request.method !== "HEAD") {
      response.writeHead(405, { Allow: "GET, HEAD" }).end();
      return;
    }
    const [path = "/", query] = (request.url ?? "/").split(/\?(.*)/s);
    send(request, path, { root, cacheControl: false })
      .on("headers", (headed: ServerResponse) => {
        headed.setHeader("Cache-Control", "no-cache");
        headed.setHeader("X-Content-Type-Options", "nosniff");
      })
      // Relative links of /Vote/v2/index.html would break at /Vote/v2.
      .on("directory", () => {
        const location = `${path.replace(/^\/+/, "/")}/${query === undefined ? "" : `?${query}`}`;
        response.writeHead(301, { Location: location }).end();
      })
      .on("error", (error: { statusCode?: number }) => refuse(root, response, error.statusCode))
      .pipe(response);
  };
}

function refuse(root: string, response: ServerResponse, status = 500): void {
  // Reading the file failed while it was being sent.
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const page = join(root, "404.html");
  const hasPage = status === 404 && existsSync(page);
  response.writeHead(status, { "Content-Type": `text/${hasPage ? "html" : "plain"}; charset=utf-8` });
  response.end(hasPage ? readFileSync(page) : `${status} ${STATUS_CODES[status]}\n`);
}
