import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import { gzipSync } from "node:zlib";
import { lookup } from "mrmime";
import { refuse } from "./local-server.ts";

/** The page for an address that has no file. */
export const NOT_FOUND = "/404.html";

/** The files of a site by their paths: `/Vote/v2/index.html`. */
export type SiteFiles = Pick<ReadonlyMap<string, Uint8Array>, "get" | "has">;

/**
 * Serves files like a static host: it returns `index.html` for a folder, redirects to add a missing slash, returns
 * `404.html` for missing files, and compresses text.
 */
export function siteListener(files: SiteFiles): RequestListener {
  const send = (request: IncomingMessage, response: ServerResponse, status: number, name: string): void => {
    const type = lookup(name) ?? "application/octet-stream";
    const isText = /^text\/|json$|xml$/.test(type);
    const compresses = isText && /\bgzip\b/.test(request.headers["accept-encoding"] ?? "");
    const body = compresses ? gzipSync(files.get(name)!) : files.get(name)!;
    if (compresses) response.setHeader("Content-Encoding", "gzip");
    response.writeHead(status, {
      "Content-Type": isText ? `${type}; charset=utf-8` : type,
      "Content-Length": body.length,
      "Cache-Control": "no-cache",
    });
    response.end(body);
  };
  return (request, response) => {
    if (request.method !== "GET" && request.method !== "HEAD")
      return refuse(response.setHeader("Allow", "GET, HEAD"), 405, "Expected GET or HEAD.");
    const [path = "", query = ""] = request.url!.split(/(\?.*)/s);
    const name = fileName(path);
    if (name === undefined) refuse(response, 400, "The address has an invalid % escape.");
    else if (files.has(name)) send(request, response, 200, name);
    // Relative links of /Vote/v2/index.html would break at /Vote/v2.
    else if (files.has(`${name}/index.html`)) response.writeHead(301, { Location: `${path}/${query}` }).end();
    else if (files.has(NOT_FOUND)) send(request, response, 404, NOT_FOUND);
    else refuse(response, 404, "Not found.");
  };
}

/** Returns the file that the path of an address names, or undefined if it has an invalid escape. */
export function fileName(path: string): string | undefined {
  try {
    return decodeURIComponent(path.endsWith("/") ? `${path}index.html` : path);
  } catch {
    return undefined;
  }
}
