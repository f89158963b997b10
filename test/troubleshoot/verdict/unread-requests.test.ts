import { expect, test } from "vitest";
import { apiKeys } from "../../../src/core/messages/index.ts";
import type { TapReport } from "../../../src/troubleshoot/verdict/index.ts";
import { scene } from "./scene.ts";

const UNKNOWN_KEY = 999;

/** A healthy producer runs next to a client that sends one request as v99. */
function reportWithNewer(apiKey: number, rules: string[] = [], clientId = "billing"): TapReport {
  const { connect, report } = scene(rules);
  connect().send(["a"]);
  connect(clientId).sendNewer(apiKey);
  return report();
}

function reasonFor(request: string, client = "client `billing`"): string {
  return `The tap can't read ${request} from ${client}, so its rules and checks missed those requests. Upgrade kwire, or use an older client.`;
}

test.each([
  ...["Metadata", "FindCoordinator", "Produce", "InitProducerId", "AddPartitionsToTxn", "AddOffsetsToTxn", "EndTxn"],
  ...["ListOffsets", "Fetch", "ShareFetch", "ShareAcknowledge", "OffsetFetch", "OffsetCommit", "TxnOffsetCommit"],
  ...["JoinGroup", "SyncGroup", "LeaveGroup", "Heartbeat", "ConsumerGroupHeartbeat", "StreamsGroupHeartbeat"],
])("the verdict needs %s", (name) => {
  const report = reportWithNewer(apiKeys[name as keyof typeof apiKeys]);
  expect(report).toMatchObject({ verdict: "unknown", reasons: [reasonFor(`${name} v99`)] });
});

test.each([apiKeys.DescribeConfigs, apiKeys.PushTelemetry, apiKeys.BrokerHeartbeat, UNKNOWN_KEY])(
  "API key %i causes no alarm if no rule needs it",
  (apiKey) => {
    expect(reportWithNewer(apiKey, ["Produce delay=1ms"]).verdict).toBe("passed");
  },
);

test.each([
  ["Heartbeat error=REBALANCE_IN_PROGRESS", apiKeys.Heartbeat, "Heartbeat v99"],
  ["Heartbeat error=REBALANCE_IN_PROGRESS optional", apiKeys.Heartbeat, "Heartbeat v99"],
  ["CreateTopics topic=orders client-id=billing silence", apiKeys.CreateTopics, "CreateTopics v99"],
  ["delay=1ms", apiKeys.CreateTopics, "CreateTopics v99"],
  ["Heartbeat silence working", apiKeys.Fetch, "Fetch v99"],
  ["OffsetCommit silence protocol=classic", apiKeys.Heartbeat, "Heartbeat v99"],
])("the rule `%s` isn't blamed for an unread request", (rule, apiKey, request) => {
  expect(reportWithNewer(apiKey, [rule])).toMatchObject({ verdict: "unknown", reasons: [reasonFor(request)] });
});

test("a rule for all APIs doesn't need a fork's own API", () => {
  expect(reportWithNewer(UNKNOWN_KEY, ["delay=1ms"]).verdict).toBe("passed");
});

test("the requests aren't called too few if one optional rule couldn't read them", () => {
  const { reasons } = reportWithNewer(apiKeys.Heartbeat, ["Heartbeat silence optional", "Fetch silence optional"]);
  expect(reasons).toEqual([reasonFor("Heartbeat v99")]);
});

test.each([
  ["CreateTopics silence", apiKeys.DescribeConfigs],
  ["CreateTopics silence client-id=shop", apiKeys.CreateTopics],
  ["CreateTopics silence address=10.0.0.1", apiKeys.CreateTopics],
  ["CreateTopics silence since=+60s", apiKeys.CreateTopics],
  ["Heartbeat silence working", apiKeys.CreateTopics],
])("the rule `%s` fails, because it couldn't have hit API key %i", (rule, apiKey) => {
  const reasons = [`The rule \`${rule}\` never hit: no request matched it.`];
  expect(reportWithNewer(apiKey, [rule])).toMatchObject({ verdict: "failed", reasons });
});

test("a rule that has used up its hits needs no more requests", () => {
  expect(reportWithNewer(apiKeys.CreateTopics, ["delay=1ms times=1"]).verdict).toBe("passed");
});

test("a client may have no ID", () => {
  const { reasons } = reportWithNewer(apiKeys.Heartbeat, [], "");
  expect(reasons).toEqual([reasonFor("Heartbeat v99", "a client without an ID")]);
});

test.each([
  ["CreateTopics", "failed"],
  ["Produce", "unknown"],
] as const)("with an unread %s, a record without a retry gives %s", (name, verdict) => {
  const { connect, report } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER", "CreateTopics silence optional"]);
  connect().send(["a"]).sendNewer(apiKeys[name]);
  expect(report()).toMatchObject({ verdict, records: { givenUp: 1 } });
});

test("a topic that only unread requests name isn't called unused", () => {
  const { connect, report, startTest } = scene();
  startTest({ onlyTopics: ["invoices"] });
  connect().send(["a"]).sendNewer(apiKeys.Fetch);
  expect(report().verdict).toBe("unknown");
});

test("the next test forgets an unread request", () => {
  const { connect, report, startTest } = scene(["Heartbeat silence"]);
  connect("billing").sendNewer(apiKeys.Heartbeat);
  startTest({});
  connect().send(["a"]);
  expect(report().verdict).toBe("untested");
});

test("no producer is called spared if no rule has hit", () => {
  const { notChecked } = reportWithNewer(apiKeys.Produce, ["Produce silence client-id=billing"]);
  expect(notChecked.join()).not.toContain("no rule hit");
});
