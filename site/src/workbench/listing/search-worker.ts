import { pageSchemas } from "../schemas/page-schemas.ts";
import { areSecretsShown } from "../shown-secrets.ts";
import type { Request, SearchRequest } from "./listing-worker.ts";
import type { Search, SearchReply } from "./search.ts";

/** Returns a search that runs in the worker of a file. */
export function workerSearch<Query extends SearchRequest["query"], Found>(worker: Worker): Search<Query, Found> {
  return (query, onProgress, signal) => {
    const { promise, resolve, reject } = Promise.withResolvers<Found>();
    const { port1: port, port2 } = new MessageChannel();
    port.onmessage = ({ data: reply }: MessageEvent<SearchReply<Found>>) => {
      if ("share" in reply) return onProgress(reply);
      port.close();
      if ("error" in reply) reject(new Error(reply.error));
      else resolve(reply.found);
    };
    signal.addEventListener("abort", () => port.postMessage("stop"));
    worker.postMessage({ query, schemas: pageSchemas.files, showSecrets: areSecretsShown() } satisfies Request, [
      port2,
    ]);
    return promise;
  };
}
