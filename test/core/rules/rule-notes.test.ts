import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { decodeRequest } from "../../../src/core/protocol/index.ts";
import { findRuleNotes } from "../../../src/core/rules/index.ts";
import { VALUE_CHECKS } from "../../../src/core/rules/value-checks.ts";
import { openDoc, presetDoc } from "../../../src/inspect/edit/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";
import { acknowledging, BROKEN_ACKNOWLEDGEMENTS, listBrokenRequests } from "./broken-requests.ts";

const catalog = defaultCatalog();
const acknowledge = (batches: Parameters<typeof acknowledging>[1], isRenewAck = false) =>
  requests
    .ShareAcknowledge(2)
    .encodeFrame(
      { correlationId: 1 },
      { shareSessionEpoch: 1, isRenewAck, topics: acknowledging("5L6g3nShT-eMCtK--X86sw", batches) },
    );
const brokenRequests: [string, Uint8Array][] = [
  ...listBrokenRequests("orders"),
  ...BROKEN_ACKNOWLEDGEMENTS.map(([rule, batches]): [string, Uint8Array] => [rule, acknowledge(batches)]),
  [
    "share-acknowledgements-ascending",
    acknowledge([
      [0, 2, 1],
      [2, 4, 1],
    ]),
  ],
];
const nameRules = (frame: Uint8Array) => findRuleNotes(decodeRequest(catalog, frame).root).map(({ rule }) => rule);

test.each(brokenRequests)("a request that breaks %s is named (%#)", (rule, frame) => {
  expect(nameRules(frame)).toEqual([rule]);
});

test("each check of requests has a request that a real broker judges too", () => {
  const checked = VALUE_CHECKS.filter(({ direction }) => direction === "request").map(({ rule }) => rule);
  expect(new Set(brokenRequests.map(([rule]) => rule))).toEqual(new Set(checked));
});

test.each([
  ["commit-zero-id", [], /Breaks rule topic-ids: .*topicId.* is zero.*UNKNOWN_TOPIC_ID/],
  ["timestamp-too-new", [], /is -3, which needs v7.*UNSUPPORTED_VERSION/],
  ["null-records", ["--as", "Fetch 11 response"], /Breaks rule records-not-null: .* is null.*librdkafka/],
  ["empty-marker", ["--as", "Fetch 12 response"], /has 0 of a marker's 6 bytes/],
  ["partial-batch", ["--as", "Fetch 17 response"], /Note: .*middle of a batch. That is legal/],
])("explain names %s before the tree, and exits with 0", async (name, flags, sentence) => {
  const { stdout, code } = await kwire(["explain", join(import.meta.dirname, `data/${name}.hex`), ...flags]);
  expect(stdout.split("\n\n")[0]!.replace(/\s+/g, " ")).toMatch(sentence);
  expect(code).toBe(0);
});

test("explain names the rule in share requests that another client wrote", () => {
  const lines = readFileSync(join(import.meta.dirname, "data/share-requests.txt"), "utf8")
    .trim()
    .split("\n");
  const rules = lines.map((line) =>
    explain(catalog, line.split(" ")[1]!).verdicts[0]!.ruleNotes?.map(({ rule }) => rule),
  );
  expect(rules).toEqual(lines.map((line) => [line.split(" ")[0]]));
});

test("acknowledgements may have one type or one for each offset, and renew with the flag", () => {
  expect(
    nameRules(
      acknowledge(
        [
          [0, 3, 1],
          [4, 6, 1, 0, 4],
          [9, 9, 2],
        ],
        true,
      ),
    ),
  ).toEqual([]);
});

test("a body breaks no rule if one of its possible versions allows the value", () => {
  const topics = [{ name: "orders", partitions: [{ timestamp: -5n }] }];
  const body = requests.ListOffsets(9).encode({ replicaId: -1, topics });
  const explainAs = (version?: number) =>
    explain(catalog, body, { as: { name: "ListOffsets", direction: "request", version } }).verdicts[0]!.ruleNotes;
  expect(explainAs()).toBeUndefined();
  expect(explainAs(6)).toMatchObject([{ rule: "special-timestamps", broken: true }]);
});

test("a write with acks 0 isn't promised an error code", () => {
  const topicData = [{ name: "orders", partitionData: [{ records: new Uint8Array() }] }];
  const frame = requests.Produce(9).encodeFrame({ correlationId: 1 }, { acks: 0, topicData });
  expect(findRuleNotes(decodeRequest(catalog, frame).root)[0]!.text).toMatch(/request\. With acks 0, no response/);
});

test("a pre-vote may have the epoch of its log, and a forgotten topic a zero ID", () => {
  const partitions = [{ replicaEpoch: 5, lastOffsetEpoch: 5, preVote: true }];
  const topics = [{ topicName: "__cluster_metadata", partitions }];
  expect(nameRules(requests.Vote(2).encodeFrame({ correlationId: 1 }, { topics }))).toEqual([]);
  expect(nameRules(requests.Fetch(13).encodeFrame({ correlationId: 1 }, { forgottenTopicsData: [{}] }))).toEqual([]);
});

test.each(["request", "response"] as const)("no realistic %s breaks a rule", (direction) => {
  const broken = catalog.apis.flatMap(({ name, request }) =>
    catalog.versions(request.name).flatMap((version) => {
      const doc = presetDoc(catalog, { kind: "frame", api: name, direction, version, sizePrefix: true }, "realistic");
      return findRuleNotes(openDoc(catalog, doc).root).map(({ rule }) => `${name} v${version}: ${rule}`);
    }),
  );
  expect(broken).toEqual([]);
});

test("librdkafka's error for null records names them, under its released ID", () => {
  const [verdict] = explain(
    catalog,
    "Protocol parse failure for Fetch v11 at 62/62: invalid MessageSetSize -1",
  ).verdicts;
  expect(verdict!.situation).toMatchObject({ id: "null-records" });
});
