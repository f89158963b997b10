import { readFileSync } from "node:fs";
import { type LocalServer, type PortOptions, startLocalServer } from "../../src/cli/server/local-server.ts";
import { sitePaths } from "../../src/cli/server/site-folder.ts";
import { siteListener } from "../../src/cli/server/site-listener.ts";

/**
 * Serves a folder with the server of `kwire serve`, for tests and benchmarks.
 * With `compresses: false`, it saves the time of gzip, which adds up over hundreds of pages.
 */
export function serveDirectory(
  directory: string,
  { compresses = true, ...options }: PortOptions & { compresses?: boolean },
): Promise<LocalServer> {
  const paths = new Set(sitePaths(directory));
  const listener = siteListener({ has: (path) => paths.has(path), get: (path) => readFileSync(directory + path) });
  return startLocalServer((request, response) => {
    if (!compresses) request.headers["accept-encoding"] = "identity";
    listener(request, response);
  }, options);
}
