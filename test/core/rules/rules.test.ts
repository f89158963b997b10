import { expect, test } from "vitest";
import { listChecks } from "../../../src/conformance/broker/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { listApiRules, listRules } from "../../../src/core/rules/index.ts";
import { allGotchas } from "../../../src/inspect/gotchas/index.ts";
import { kwire } from "../../cli/run.ts";

const catalog = defaultCatalog();
const rules = listRules();
const ids = new Set(rules.map(({ id }) => id));

test("each rule has its own ID", () => {
  expect(ids.size).toBe(rules.length);
});

test.each(rules)("$id is one sentence about things that exist", ({ id, who, apis, text, effect, sources }) => {
  expect(id).toMatch(/^[a-z\d-]+$/);
  expect(["sender", "receiver", "both"]).toContain(who);
  expect(text).toMatch(/\b(must|should|may only)\b.*\.$/);
  expect(text).not.toMatch(/\. [A-Z]/);
  expect(sources.length).toBeGreaterThan(0);
  for (const source of sources) expect(source).toMatch(/^(KIP-\d+|[\w-]+\/[\w-]+@[\w./]+|[A-Z]\w+(\.\w+)+)$/);
  for (const { name, versions } of apis) {
    const known = catalog.versions(catalog.api(name).request.name);
    if (versions) expect(known).toContain(versions.lowest);
  }
  const errors = `${text} ${effect}`.match(/(?<!`)\b[A-Z]+_[A-Z_]+\b/g) ?? [];
  expect(errors.filter((name) => !catalog.errors.some((error) => error.name === name))).toEqual([]);
});

test("each check of a broker tests a rule that receivers must follow", () => {
  const forReceivers = rules.filter(({ who }) => who !== "sender").map(({ id }) => id);
  expect(listChecks().filter(({ rule }) => !forReceivers.includes(rule.ruleId))).toEqual([]);
});

test("a sender's rule is also for brokers if its effect is an error code, and no other role has that key", () => {
  const refused = rules.filter(({ who, effect = "" }) => who === "sender" && /[A-Z]_[A-Z]/.test(effect));
  expect(refused.filter(({ alsoForBrokers }) => !alsoForBrokers)).toEqual([]);
  expect(rules.filter(({ who, alsoForBrokers }) => alsoForBrokers && who !== "sender")).toEqual([]);
});

test("each gotcha explains a rule, unless it asks nothing of a peer", () => {
  const others = allGotchas().filter(({ id, group }) => group !== "foreign" && !ids.has(id));
  expect(others.map(({ id }) => id).join(" ")).toBe(
    "fields-without-versions json-null-default tag-leniency uuid-forms int64-json throttle-place throttle-report",
  );
});

test("a version only has its own rules", () => {
  const listIds = (version: number) => listApiRules("Vote", version).map(({ id }) => id);
  expect(listIds(2)).toContain("pre-vote-not-binding");
  expect(listIds(1)).not.toContain("pre-vote-not-binding");
});

test("each API has its ACL, and all but the oldest their first KIP", () => {
  expect(catalog.apis.filter(({ name }) => !catalog.guideOf(name)?.acl)).toEqual([]);
  expect(catalog.apis.filter(({ name, apiKey }) => apiKey > 14 && !catalog.guideOf(name)!.firstKip)).toEqual([]);
});

test("show prints the ACL, the first KIP and the rules of both sides", async () => {
  const { stdout } = await kwire(["show", "Vote", "2"]);
  expect(stdout).toMatch(
    /ClusterAction on the cluster.*KIP-595.*For the sender.*For the receiver.*vote-once-per-epoch/s,
  );
  expect((await kwire(["show", "Vote", "2", "--rules"])).stdout).toContain("Source: KafkaRaftClient.handleVoteRequest");
});

test.each(["valid-acks", "empty batch"])("explain prints the rule %s", async (words) => {
  expect((await kwire(["explain", words])).stdout).toContain(`\n${words.replace(" ", "-")}\n`);
});

test("Fetch's rules start with those for consumers, and end with KRaft's", async () => {
  const { stdout } = await kwire(["show", "Fetch", "18", "--rules"]);
  expect(stdout).toMatch(/^For consumers\n.*partial-batch.*For brokers\n.*whole-batches.*For KRaft's metadata log\n/s);
  expect(stdout.split("For KRaft's")[0]).not.toContain("quorum-");
});
