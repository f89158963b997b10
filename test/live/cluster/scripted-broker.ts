import type { RequestFrame } from "../../../src/core/messages/index.ts";
import { codecOf } from "../../../src/live/tap/frames.ts";
import { startScripted } from "../client/brokers.ts";

/** The bodies of the next responses to each API. After those, the broker responds normally. */
export type Script = Record<string, (object | "close" | "silence")[]>;

/** The highest version by API key: Fetch, ListOffsets, Metadata, OffsetFetch, ListGroups, the login and ApiVersions. */
const VERSIONS = { 1: 16, 2: 5, 3: 9, 9: 10, 16: 4, 17: 1, 36: 2, 18: 4 };

/** Starts a cluster of one broker without topics, which follows a script. */
export async function startBroker(script: Script = {}, versions: Record<number, number> = {}) {
  const seen: RequestFrame[] = [];
  const apiKeys = Object.entries({ ...VERSIONS, ...versions }).map(([key, maxVersion]) => ({
    apiKey: Number(key),
    maxVersion,
  }));
  const normal: Record<string, object> = { ApiVersions: { apiKeys } };
  const broker = await startScripted((request) => {
    seen.push(request);
    const body = script[request.api]?.shift() ?? normal[request.api] ?? {};
    if (body === "close") return undefined;
    if (body === "silence") return new Uint8Array(0);
    return codecOf(request.apiKey, "response", request.apiVersion).encodeFrame(request, body as never);
  });
  normal.Metadata = { brokers: [{ nodeId: 1, host: "127.0.0.1", port: Number(broker.to.split(":")[1]) }] };
  return { ...broker, seen, count: (name: string) => seen.filter(({ api }) => api === name).length };
}
