import { listed, quoted } from "../../../../src/core/text/index.ts";
import { loadSchemas } from "../schemas/load-schemas.ts";
import { areSecretsShown } from "../shown-secrets.ts";
import { Status } from "../status.ts";
import { loadWords } from "../words.ts";
import { loadAvailableCodecs } from "./available-codecs.ts";
import { allKeys } from "./key-logs.ts";
import { loadListingStyles } from "./listing-styles.ts";
import { type ListingEvents, ListingView } from "./listing-view.ts";
import type { Reply, Request } from "./listing-worker.ts";
import { workerSearch } from "./search-worker.ts";

/** The page around a listing. */
export interface ListingHost
  extends Omit<ListingEvents, "load" | "search" | "searchBatches" | "emptyText" | "unlistedText"> {
  /** Stops reading and releases the file. */
  signal: AbortSignal;
  /** Files that came with this one, and aren't read. */
  skipped: readonly File[];
  /** Gets how much of the file was read, between 0 and 1. */
  progress(share?: number): void;
  /** Shows the element for the listing, and returns it. */
  show(): HTMLElement;
}

const COMMANDS_FOR_SEVERAL = {
  capture: "`kwire diagnose FILE…` or `kwire capture FILE…`",
  segment: "`kwire log FOLDER`",
};

/**
 * Reads a file in a worker and shows it. Returns undefined if it's neither a capture nor a segment.
 * @throws Error if the browser can't read the file
 */
export async function openListing(file: File, host: ListingHost): Promise<ListingView | undefined> {
  await Promise.all([loadWords(), loadSchemas(), loadAvailableCodecs(), loadListingStyles()]);
  host.signal.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<ListingView | undefined>();
  const worker = new Worker(new URL("./listing-worker.ts", import.meta.url), { type: "module" });
  const loading = new Status();
  let wanted: number | undefined;
  const load = (number: number): void => {
    wanted = number;
    loading.show("Loading the selected row");
    worker.postMessage({ number, showSecrets: areSecretsShown() } satisfies Request);
  };
  const fail = (reason: string): void => {
    loading.hide();
    view?.say(reason);
    reject(new Error(reason));
  };
  const emptyText = "This capture has no Kafka requests that can be read.";
  const events: ListingEvents = {
    ...host,
    load,
    search: workerSearch(worker),
    searchBatches: workerSearch(worker),
    emptyText,
    unlistedText: "The rest of the file isn't listed.",
  };
  let view: ListingView | undefined;
  worker.onerror = () => fail("Reload the page and try again.");
  worker.onmessage = ({ data: reply }: MessageEvent<Reply>) => {
    if ("messages" in reply) {
      if (reply.number === wanted) loading.hide();
      view?.showMessages(reply.number, reply.messages);
    } else if ("listing" in reply) {
      if (!reply.listing) worker.terminate();
      if (host.skipped.length > 0)
        reply.listing?.warnings.push(
          `Only this file was read. Skipped ${listed(host.skipped.map(({ name }) => quoted(name)))}. To read several as one, run ${COMMANDS_FOR_SEVERAL[reply.listing.kind]}.`,
        );
      view = reply.listing && new ListingView(host.show(), file.name, reply.listing, events);
      resolve(view);
    } else if ("error" in reply) fail(reply.error);
    else if (view) {
      // The pane still has the row that was selected before.
      view.say("");
      loading.show("Reading the file again for this row", reply.progress);
    } else host.progress(reply.progress);
  };
  host.signal.addEventListener("abort", () => {
    worker.onmessage = null;
    worker.terminate();
    loading.hide();
    view?.destroy();
    reject(host.signal.reason);
  });
  worker.postMessage({ file, keylog: allKeys() } satisfies Request);
  return promise;
}
