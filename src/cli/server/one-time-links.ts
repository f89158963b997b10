import type { IncomingMessage, ServerResponse } from "node:http";
import { createToken } from "./guards.ts";

/** The site has no folder of this name, so its service worker stays out. */
const FOLDER = "open/";

const USED = `This link only works once, and it was already used. Open the link that kwire printed in your terminal.
If you didn't open this link before, another user of this machine may have. In that case, start kwire again with --no-open.
`;

/** Links that lead to a page once. Other users can read a browser's command line, so it must not have a token. */
export class OneTimeLinks {
  readonly #pagesByPath = new Map<string, string>();

  /** Returns a link to a page. Both start at the site's root. */
  add(page: string): string {
    const link = FOLDER + createToken();
    this.#pagesByPath.set(`/${link}`, page);
    return link;
  }

  /** Whether a request opens such a link, even one of an earlier run. */
  handles({ method, url }: IncomingMessage): boolean {
    return method === "GET" && url!.startsWith(`/${FOLDER}`);
  }

  /** Redirects the first request. The browser then has the page's own address, for a reload or a second tab. */
  respond({ url }: IncomingMessage, response: ServerResponse): void {
    const page = this.#pagesByPath.get(url!);
    this.#pagesByPath.delete(url!);
    response.setHeader("Cache-Control", "no-store");
    if (page === undefined) response.writeHead(410, { "Content-Type": "text/plain; charset=utf-8" }).end(USED);
    else response.writeHead(303, { Location: `/${page}` }).end();
  }
}
