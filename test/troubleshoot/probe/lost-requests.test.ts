// Spoils each request of a probe in turn, with its retries. The seed chooses how.
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import type { NodeCall } from "../../../src/conformance/cluster/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { SEED } from "../../random.ts";
import { startShop } from "./shop.ts";

const WAYS = ["error", "close", "half"] as const;
const AT_ONCE = 10;

/** Equal for a request and its retries. Any broker can get a retry of Metadata. */
function identify({ api, nodeId, decoded }: NodeCall): string {
  const body = JSON.stringify(decoded!.body, (_, value) => (typeof value === "bigint" ? String(value) : value));
  return `${api} at ${api === "Metadata" ? "any" : nodeId}: ${body}`;
}

/** Puts an error in the place of a response's content. */
function fail(api: string, response: Record<string, unknown>): void {
  const errorCode = errorCodes.UNKNOWN_SERVER_ERROR;
  const entries = (response.topics ?? response.groups ?? response.results ?? []) as { partitions: object[] }[];
  if (api === "ListGroups" || api === "DescribeLogDirs" || api === "DescribeCluster")
    Object.assign(response, { errorCode, groups: [], results: [] });
  else
    for (const entry of api === "ListOffsets" ? entries.flatMap(({ partitions }) => partitions) : entries)
      Object.assign(entry, { errorCode, offset: -1n, partitions: [], members: [], topics: [] });
}

test.for([{}, { groups: ["billing", "shipping"] }, { topics: ["orders"] }])(
  "a probe of %j doesn't claim what a lost request would have shown",
  { timeout: 120_000 },
  async (scope) => {
    using healthy = await startShop();
    expect((await healthy.probe(scope)).headline).toMatch(/^No problems found/);
    // The tests of the dialer cover the requests with which a connection begins.
    const requests = [...new Set(healthy.calls.map(identify))].filter(
      (id) => !/^ApiVersions|^Metadata.*"topics":\[\]/.test(id),
    );
    expect(requests.length).toBeGreaterThan(20);

    const spoil = async (request: string): Promise<void> => {
      const way = WAYS[createHash("sha256").update(`${SEED}${request}`).digest()[0]! % WAYS.length]!;
      using shop = await startShop();
      shop.script.after("any", "each", (response, call) => {
        if (identify(call) !== request) return;
        if (way === "error") fail(call.api, response);
        else call.delivery = way;
      });
      const { headline, findings, brokers, gaps, flows } = await shop.probe(scope);
      const check = (value: unknown) => expect.soft(value, `${way} for ${request}`);
      check(findings).toEqual([]);
      check(gaps).not.toMatch(/needs|visible to this user|nothing has been committed/);
      const isAboutOffsetsTopic = /^Metadata.*__consumer_offsets/.test(request);
      const isAboutPartitions = /^(?:ListOffsets|Metadata)/.test(request) && !isAboutOffsetsTopic;
      const isAboutGroups =
        /^(?:OffsetFetch|ConsumerGroupDescribe|ListGroups at 2)/.test(request) ||
        (!scope.groups && /^\w+Groups/.test(request));
      if (isAboutPartitions || isAboutGroups) {
        check(headline).not.toMatch(/No problems found/);
        check(gaps).toContain(way === "error" ? "UNKNOWN_SERVER_ERROR" : request.split(" ")[0]);
      }
      if (isAboutPartitions) check(brokers?.result).not.toBe("ok");
      if (isAboutPartitions && request.startsWith("Metadata")) check(brokers?.text ?? "").not.toContain("in sync");
      if (isAboutOffsetsTopic) check(gaps).toContain("__consumer_offsets");
      if (request.startsWith("OffsetFetch")) check(flows.filter(({ lag }) => typeof lag === "number")).toEqual([]);
      if (request.startsWith("DescribeLogDirs")) check(gaps).toContain("Log directories of broker");
    };
    for (let i = 0; i < requests.length; i += AT_ONCE) await Promise.all(requests.slice(i, i + AT_ONCE).map(spoil));
  },
);
