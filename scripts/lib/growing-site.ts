import type { ChildProcess } from "node:child_process";
import { EventEmitter, once } from "node:events";
import type { RequestListener } from "node:http";
import { fileName, siteListener } from "../../src/cli/server/site-listener.ts";

/** Files that a running build has made, by their paths. The first message has the scripts, styles and fonts. */
export interface BuildMessage {
  files: Map<string, Uint8Array>;
}

/** A site that is served while it is built. A request for a missing file waits for that file, or for the whole site. */
export class GrowingSite {
  readonly #events = new EventEmitter().setMaxListeners(0);
  #files = new Map<string, Uint8Array>();
  #build: ChildProcess | undefined;
  #isComplete = false;
  /** Resolves when the build can render pages. */
  readonly started: Promise<unknown> = once(this.#events, "files");

  get isComplete(): boolean {
    return this.#isComplete;
  }

  /** Takes files from a running `astro build`. */
  connect(build: ChildProcess): void {
    this.#build = build.on("message", ({ files }: BuildMessage) => {
      for (const [name, bytes] of files) this.#files.set(name, bytes);
      this.#events.emit("files");
    });
  }

  /** Replaces all files with those of the finished site. */
  complete(files: Map<string, Uint8Array>): void {
    this.#files = files;
    this.#isComplete = true;
    this.#events.emit("files");
  }

  readonly listener: RequestListener = async (request, response) => {
    const name = fileName(request.url!.split("?")[0]!);
    // A folder without its slash gets a redirect, once its page is known.
    const names = name === undefined ? [] : [name, `${name}/index.html`];
    const isMissing = (): boolean =>
      name !== undefined && !this.#isComplete && !names.some((file) => this.#files.has(file));
    await this.started;
    // Sending fails once Astro has ended. The request then waits for the whole site.
    if (isMissing()) for (const file of names) this.#build?.send(file, () => {});
    while (isMissing()) await once(this.#events, "files");
    siteListener(this.#files)(request, response);
  };
}
