// What `kwire test broker` says about its checks, and which ones a first broker gets.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import recorded from "../../../src/conformance/broker/model/recorded.json" with { type: "json" };
import { describeUncheckedRules, groupChecksByRule } from "../../../src/conformance/rule-checks.ts";
import { type RequestFrame, responses } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { listRules } from "../../../src/core/rules/index.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted } from "../../live/client/brokers.ts";

interface Listed {
  id: string;
  page: string;
}

const listed = async (): Promise<Listed[]> => JSON.parse((await kwire(["test", "broker", "--list", "--json"])).stdout);

test("--list has every check that was recorded, once", async () => {
  const ids = (await listed()).map(({ id }) => id);
  expect(recorded.map(({ id }) => id).filter((id) => !ids.includes(id))).toEqual([]);
  expect(new Set(ids).size).toBe(ids.length);
  expect((await kwire(["test", "broker", "--list", "--only", "manners/null*"])).stdout).toBe(
    "manners/null-client-id  Kafka accepts a client ID that is null.\n",
  );
});

test.each(["", "manners,"])("--list refuses the empty pattern in --only %j", async (only) => {
  const { stdout, stderr } = await kwire(["test", "broker", "--list", "--only", only]);
  expect(stdout).toBe("");
  expect(stderr).toContain('no check matches ""');
});

test("the count of unchecked rules agrees with the rules' pages, whose commands allow changes", () => {
  const checks = groupChecksByRule();
  const findChecks = (id: string) => checks.get(id)?.find(({ subject }) => subject === "broker");
  const unchecked = listRules().filter(({ id, who }) => who !== "sender" && !findChecks(id));
  expect(describeUncheckedRules()).toMatch(new RegExp(`^${unchecked.length} of `));
  expect(findChecks("group-error-place")!.command).toMatch(
    /^kwire test broker \S+ --allow-changes \\\s+--only \S+\/offset-fetch$/,
  );
  expect(findChecks("valid-acks")!.command).toMatch(/^kwire test broker \S+ --allow-changes \\/);
});

test("each rule links to a chapter of a guide, or to its place among the rules of durability", async () => {
  for (const page of new Set((await listed()).map((check) => check.page))) {
    if (listRules().some((rule) => page === rule.page)) continue;
    const [, slug, chapter] = /^guides\/([\w-]+)\/(?:#(.+))?$/.exec(page)!;
    const guide = readFileSync(new URL(`../../../site/src/guides/texts/${slug}.ts`, import.meta.url), "utf8");
    expect(guide, page).toContain(`chapter("${chapter ?? ""}`);
  }
});

/** A broker with only ApiVersions v0 to v4 and Fetch v16, which gives each partition this result. */
function startFirstBroker(partition: { errorCode: number; records?: Uint8Array }) {
  const apiKeys = [
    { apiKey: 18, maxVersion: 4 },
    { apiKey: 1, minVersion: 16, maxVersion: 16 },
  ];
  return startScripted((request: RequestFrame) => {
    if (request.is("Fetch", 16)) {
      const topics = request.decode().topics.map(({ topicId }) => ({ topicId, partitions: [partition] }));
      return responses.Fetch(16).encodeFrame(request, { responses: topics });
    }
    if (request.api !== "ApiVersions") return undefined;
    if (request.apiVersion > 4) return responses.ApiVersions(0).encodeFrame(request, { errorCode: 35, apiKeys });
    return responses.ApiVersions(request.apiVersion as 0).encodeFrame(request, { apiKeys });
  });
}

async function checksOf(to: string, only: string): Promise<Record<string, string>[]> {
  return JSON.parse((await kwire(["test", "broker", to, "--allow-changes", "--json", "--only", only])).stdout).checks;
}

test("a broker without Metadata or topics gets the checks that don't need them", async () => {
  using broker = await startFirstBroker({ errorCode: 100, records: new Uint8Array(0) });
  const checks = await checksOf(broker.to, "manners,behaviour");
  const idsWith = (result: string) => checks.filter((check) => check.result === result).map(({ id }) => id);
  // These only fail for what it doesn't advertise.
  expect(idsWith("fail")).toEqual([
    "behaviour/common-apis/DeleteTopics",
    "behaviour/common-apis/DeleteGroups",
    "behaviour/common-apis/CreatePartitions",
    "behaviour/common-apis/DeleteRecords",
    "behaviour/batch-versions/advertised",
    "behaviour/common-versions/advertised",
  ]);
  expect(idsWith("absent").filter((id) => id!.startsWith("manners/"))).toEqual([
    "manners/acks-0-has-no-response",
    "manners/acks-0-error-closes",
    "manners/stays-up",
  ]);
  expect(idsWith("pass")).toHaveLength(15);
  expect(idsWith("pass").at(-1)).toBe("behaviour/record-errors/fetch-unknown-topic-id");
});

test("a missing error code comes before a fault in the records", async () => {
  const records = encodeBatch({ baseTimestamp: -1, records: [{ key: null, value: Uint8Array.of(1) }] });
  records[records.length - 2]! ^= 1;
  using broker = await startFirstBroker({ errorCode: 0, records });
  expect(await checksOf(broker.to, "*/fetch-unknown-topic-id")).toMatchObject([
    {
      sent: "Fetch v16",
      rule: "Kafka returns an error for each partition of an unknown topic ID.",
      field: "responses[0].partitions[0].errorCode",
      reason: "expected UNKNOWN_TOPIC_ID (100), got NONE (0)",
    },
  ]);
});
