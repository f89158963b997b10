// Each tested rule says which programs need it, and a failure's class follows from that.
import { expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import recorded from "../../../src/conformance/broker/model/recorded.json" with { type: "json" };
import { listChecks } from "../../../src/conformance/broker/run/list-checks.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { findSourceUrl, getProtections, listRules } from "../../../src/core/rules/index.ts";
import { edit, editPartitions, editRequest, hide, offerUpTo, respond } from "./applications/faults.ts";
import { type RoughFault, testRoughBroker } from "./rough-broker.ts";

const WITH_ADMIN_APIS = { hasAdminApis: true };
const protections = Object.entries(getProtections());

test("each tested rule has a decision, and each decision has a rule", () => {
  const testedIds = new Set(listChecks().map(({ rule }) => rule.ruleId));
  const ruleIds = listRules().map(({ id }) => id);
  expect([...testedIds].filter((id) => !(id in getProtections()))).toEqual([]);
  expect(protections.filter(([id]) => !ruleIds.includes(id))).toEqual([]);
});

test("a rule that protects a program names its code", () => {
  const hasPlace = (source?: string) => source !== undefined && findSourceUrl(source) !== undefined;
  expect(protections.filter(([, { failure, source }]) => (failure !== null) !== hasPlace(source))).toEqual([]);
});

test("a sign has one owner, and names something that a check can see", () => {
  const owned = protections.flatMap(([, { owns = [] }]) => owns);
  expect(new Set(owned).size).toBe(owned.length);
  // The recordings leave these out, and relations compare them.
  const recordings = `${JSON.stringify(recorded)} unserved result host port lastOffsetDelta`;
  const signs = [...owned, ...protections.flatMap(([, { about = [] }]) => about)];
  const names = signs.map((sign) =>
    sign.replace(/^[A-Z][a-z]\w+ /, "").replace(/:(?:low|high|missing|other|fatal)$|=\w+$/, ""),
  );
  expect(names.filter((name) => !recordings.includes(name))).toEqual([]);
  const checkIds = listChecks().map(({ id }) => id);
  expect(protections.flatMap(([, { rareChecks = [] }]) => rareChecks).filter((id) => !checkIds.includes(id))).toEqual(
    [],
  );
});

/** Replaces an error at any level of an API's responses. */
function replaceError(api: ApiName, from: number, to: number): RoughFault {
  const replace = (value: Body): void => {
    if (value.errorCode === from) value.errorCode = to;
    for (const list of Object.values(value).filter(Array.isArray)) for (const entry of list) replace(entry);
  };
  return edit(api, replace);
}

const setInPartitions = (api: ApiName, fields: Body) => editPartitions(api, (entry) => Object.assign(entry, fields));
const refuseDeletion = (errorCode: number): RoughFault => ({
  ...offerUpTo("DeleteTopics", 5),
  ...respond("DeleteTopics", ({ topicNames }) => ({ responses: [{ name: topicNames[0], errorCode }] })),
});
const refuseSettings = respond("DescribeConfigs", ({ resources }) => ({
  results: [{ ...resources[0], errorCode: 42 }],
}));
const refuseTransactionalId = respond(
  "InitProducerId",
  ({ transactionalId }) => !!transactionalId && { errorCode: 42 },
);

/** Returns the rule of each cause that the faults add to those of the scripted cluster. */
async function findRules(ids: string, ...faults: RoughFault[]) {
  const { titles } = await testRoughBroker(ids, [], WITH_ADMIN_APIS);
  const { causes } = await testRoughBroker(ids, faults, WITH_ADMIN_APIS);
  return causes.filter(({ title }) => !titles.includes(title)).map((cause) => cause.brokenRule?.id ?? cause.class);
}

// biome-ignore format: a table
test.each<[string, string, string, ...RoughFault[]]>([
  ["no error after the log's end", "offset-out-of-range", "records/fetch-after-end", replaceError("Fetch", 1, 0)],
  ["a gap in the sequence", "check-sequence", "idempotence/gap-in-sequence", replaceError("Produce", 45, 0)],
  ["a fenced producer's write", "check-producer-epoch", "idempotence/old-epoch", replaceError("Produce", 47, 0)],
  ["another error for a fenced producer", "difference", "idempotence/old-epoch", replaceError("Produce", 47, 90)],
  ["another missing refusal", "difference", "classic-group-errors/other-protocol", replaceError("JoinGroup", 23, 0)],
  ["a fatal error for an old generation", "check-generation", "classic-group/wrong-generation", replaceError("Heartbeat", 22, 42)],
  ["another error that makes a member join", "difference", "classic-group/wrong-generation", replaceError("Heartbeat", 22, 25)],
  ["another error that clients retry", "difference", "classic-group/wrong-generation", replaceError("Heartbeat", 22, 14)],
  ["another error for an existing topic", "create-topic-once", "topics/create-again", replaceError("CreateTopics", 36, 42)],
  ["no error for an existing topic", "difference", "topics/create-again", replaceError("CreateTopics", 36, 0)],
  ["a wrong offset in its own check", "earliest-offset", "records/earliest-offset", setInPartitions("ListOffsets", { offset: 1n })],
  ["a wrong offset that only a tool asks for", "offset-of-max-timestamp", "records/offset-of-max-timestamp", setInPartitions("ListOffsets", { offset: 9n })],
  ["a field of another rule", "latest-offset", "records/fetch-all", setInPartitions("Fetch", { highWatermark: 9n })],
  ["a field of no rule", "difference", "records/earliest-offset", setInPartitions("ListOffsets", { timestamp: -2n })],
  ["a Fetch without its partition", "each-entry", "records/fetch-empty", edit("Fetch", ({ responses }) => responses[0].partitions.pop())],
  ["a wrong assignment", "pass-assignment", "classic-group/sync", edit("SyncGroup", (body) => { body.assignment = Buffer.of(1); })],
  ["a leader without members", "new-generation", "classic-group/join", edit("JoinGroup", (body) => { body.members = []; })],
  ["another leader in a group of one", "new-generation", "classic-group/join", edit("JoinGroup", (body) => { body.leader &&= "other"; })],
  ["no leader in a group of two", "new-generation", "rebalance", edit("JoinGroup", (body) => { if (body.members.length > 1) body.leader = ""; })],
  ["another name of the same host", "difference", "classic-group/find-coordinator", edit("FindCoordinator", (body) => { (body.coordinators?.[0] ?? body).host = "localhost"; })],
  ["a group that is never empty", "describe-groups", "classic-group/describe-empty", edit("DescribeGroups", ({ groups }) => { groups[0].groupState = "Stable"; })],
  ["a refusal that its rule is about", "commit-without-member", "offsets/commit", replaceError("OffsetCommit", 0, 25)],
  ["disabled deletion", "difference", "topics/delete", refuseDeletion(73)],
  ["a policy", "difference", "topics/delete", refuseDeletion(44)],
  ["disabled deletion before v3", "difference", "delete-topic-v1/delete-topic", refuseDeletion(42)],
  ["that error in a later version", "serve-advertised-versions", "topics/delete", refuseDeletion(42)],
  ["refused loggers", "difference", "clients-cluster-tools/settings/loggers", refuseSettings],
  ["refused settings of the broker", "describe-settings", "broker-settings/num.partitions", refuseSettings],
  ["a refused transactional ID", "serve-advertised-versions", "new-epoch/init", refuseTransactionalId],
  ["that refusal without transactions", "difference", "new-epoch/init", refuseTransactionalId, hide("EndTxn")],
])("%s: %s", async (_what, expected, ids, ...faults) => {
  expect(await findRules(ids, ...faults)).toEqual([expected]);
});

// The scripted cluster lets no session expire.
test("an entry says what breaks", async () => {
  const { causes } = await testRoughBroker("session-timeout", [], WITH_ADMIN_APIS);
  expect(causes).toMatchObject([
    { class: "must-fix", effect: "If a consumer dies, nobody takes over its partitions." },
  ]);
});

test.each(["offset-details", "offset-details/leader-epoch"])(
  "an offset that follows from a difference is a difference in a run of %s",
  async (ids) => {
    const shortenMetadata = editRequest("OffsetCommit", ({ topics: [{ partitions }] }) => {
      partitions[0].committedMetadata = partitions[0].committedMetadata?.slice(0, 100);
    });
    const { failed, causes } = await testRoughBroker(ids, [shortenMetadata], WITH_ADMIN_APIS);
    expect(failed).toContain("offset-details/leader-epoch");
    expect(causes.map((cause) => cause.class)).toEqual(["difference"]);
  },
);

/** The first member of each group needs no ID, but later ones do. */
function admitFirstMember(): RoughFault {
  const groupIds = new Set<string>();
  return editRequest("JoinGroup", (request) => {
    if (!groupIds.has(request.groupId)) request.groupInstanceId ??= "first";
    groupIds.add(request.groupId);
  });
}

test.each(["rebalance-timeout", "rebalance"])("%s doesn't demand a second join without an ID", async (ids) => {
  const { checks, causes } = await testRoughBroker(ids, [admitFirstMember()], WITH_ADMIN_APIS);
  expect(causes.filter((cause) => cause.class === "must-fix")).toEqual([]);
  expect(checks.at(-1)).toMatchObject({ result: "skipped", blockedBy: `behaviour/${ids}/member-id-required` });
});

test.each(["rebalance-follower", "rebalance-follower/*sync*"])(
  "in %s, a follower needn't get what a leader gets",
  async (ids) => {
    const electOther = edit("JoinGroup", (body) => {
      const other = body.members.find(({ memberId }: Body) => memberId !== body.memberId);
      if (other) Object.assign(body, { leader: other.memberId, members: [] });
    });
    const forgetFollower = edit("SyncGroup", (body, { generationId }) => {
      if (generationId > 1) body.errorCode = 25;
    });
    const { failed, causes } = await testRoughBroker(ids, [electOther, forgetFollower], WITH_ADMIN_APIS);
    expect([failed, causes.map((cause) => cause.class)]).toEqual([["rebalance-follower/rejoin"], ["difference"]]);
  },
);

test("a request without the missing ID still fails", async () => {
  const ids = "clients-start/init";
  expect((await testRoughBroker(ids, [replaceError("InitProducerId", 0, 42)], WITH_ADMIN_APIS)).failed).toHaveLength(2);
});
