// The filters of the workbench find what the commands find.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { EntryFinder } from "../../site/src/workbench/listing/entry-finder.ts";
import { ListedFile } from "../../site/src/workbench/listing/listed-file.ts";
import type { Entry } from "../../site/src/workbench/listing/listing.ts";
import { recordQueryOf } from "../../site/src/workbench/listing/records/record-search.ts";
import { fileSearch } from "../../site/src/workbench/listing/records/search-file.ts";
import type { Scope } from "../../site/src/workbench/listing/scope.ts";
import { segmentSearch } from "../../site/src/workbench/listing/search-segment.ts";
import { clausesOf, quoteAdviceOn, termsIn } from "../../site/src/workbench/listing/typed-filter.ts";
import { kwire } from "../cli/run.ts";

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const ORDERS = pathOf("data/orders.log");
const GZIP = pathOf("../cli/logdir/java-gzip-0/00000000000000000000.log");
const TRANSACTIONS = pathOf("../cli/logdir/java-txn-0/00000000000000000002.log");
const OFFSETS = pathOf("../cli/logdir/__consumer_offsets-0/00000000000000000000.log");
const PEOPLE = pathOf("data/people.pcap");
const REBALANCES = pathOf("../../examples/rebalances.pcap.gz");
const SHARES = pathOf("../traffic/dissect/data/java-share.pcap.gz");
const UNKNOWN_API = pathOf("../traffic/dissect/data/raw-unknown.pcap.gz");
/** kcat writes and reads topic `wide`. */
const WIDE = pathOf("data/60-partitions.pcapng.gz");
/** Three writes, with the client IDs null, "" and "shop". */
const NO_CLIENT_ID = pathOf("data/no-client-id.pcapng");
const { signal } = new AbortController();

const fileOf = (path: string): File => new File([readFileSync(path)], "file");

async function entriesFound(path: string, text: string, scope: Scope = {}): Promise<Entry[]> {
  const file = fileOf(path);
  const listing = (await new ListedFile(file, () => {}).list())!;
  const isSegment = listing.kind === "segment";
  const clauses = clausesOf(termsIn(text), isSegment ? "batches" : "exchanges");
  const query = { clauses, batchCount: listing.entries.length };
  const inRecords = isSegment ? await segmentSearch(file, undefined)(query, () => {}, signal) : undefined;
  const finder = new EntryFinder(listing);
  const chosen = finder.find(clauses, finder.inScope(scope), inRecords?.matches);
  return listing.entries.filter((_, i) => chosen[i]);
}

async function recordsFound(path: string, text: string, scope: Scope): Promise<unknown[]> {
  const search = fileSearch(fileOf(path), undefined, undefined);
  const { stories } = await search(recordQueryOf(text, scope), () => {}, signal);
  return stories.map(placeOf);
}

const placeOf = ({ topic, partition, offsets }: Record<"topic" | "partition" | "offsets", unknown>): unknown => [
  topic,
  partition,
  offsets,
];

async function printedValues(args: string[], key: string): Promise<number[]> {
  const { stdout } = await kwire([...args, "--ndjson"]);
  const lines = stdout.split("\n").filter(Boolean);
  expect(lines).not.toEqual([]);
  return lines.map((line) => JSON.parse(line)[key]);
}

test.each([
  ["refunded", ["--contains", "refunded"], ORDERS],
  ["order-14", ["--contains", "order-14"], ORDERS],
  ["trace-id", ["--contains", "trace-id"], ORDERS],
  ["t23x", ["--contains", "t23x"], ORDERS],
  ['"customer":"c15"', ["--contains", '"customer":"c15"'], ORDERS],
  [`'"customer": "c15"'`, ["--contains", '"customer": "c15"'], ORDERS],
  ["key=order-1", ["--key", "order-1"], ORDERS],
  ["key=order-7 key=order-23", ["--key", "order-7", "--key", "order-23"], ORDERS],
  ["offset=8", ["--offset", "8"], ORDERS],
  ["offset=10- t1", ["--offset", "10-", "--contains", "t1"], ORDERS],
  ["since=22:40:16", ["--since", "22:40:16"], ORDERS],
  ['"value 9"', ["--contains", "value 9"], GZIP],
  ["value 9", ["--contains", "value 9"], GZIP],
  ["producer=8", ["--producer", "8"], TRANSACTIONS],
  ["key=java-txn", ["--key", "java-txn"], OFFSETS],
])("in a segment, %s finds the batches of kwire log %j", async (text, flags, path) => {
  const found = await entriesFound(path, text);
  expect(found.map(({ batch }) => batch!.position)).toEqual(await printedValues(["log", path, ...flags], "position"));
});

test("the records of Kafka's own topics lack no schema", async () => {
  const query = { clauses: clausesOf(termsIn("absent"), "batches"), batchCount: 100 };
  const { hasUndecoded } = await segmentSearch(fileOf(OFFSETS), undefined)(query, () => {}, signal);
  expect(hasUndecoded).toBeUndefined();
});

test.each([
  ["trace-id -order-14", [0, 16]],
  ["-key=order-0 -offset=23", [8]],
  ["key=order-8 t9x", []],
])("in a segment, %s finds the batches at %j", async (text, offsets) => {
  expect((await entriesFound(ORDERS, text)).map(({ start }) => start)).toEqual(offsets);
});

test("the search of a segment counts the batches that it can't read", async () => {
  const bytes = readFileSync(GZIP).fill(0xff, 80, 100);
  const query = { clauses: clausesOf(termsIn("value"), "batches"), batchCount: 1 };
  const found = await segmentSearch(new File([bytes], "00000000000000000000.log"), undefined)(query, () => {}, signal);
  expect(found.unreadCount).toBe(1);
});

test.each([
  ['api=Produce topic="shipments"', {}, ["--api", "Produce", "--topic", "shipments"]],
  ["api=JoinGroupRequest api=sync-group", {}, ["--api", "JoinGroupRequest", "--api", "sync-group"]],
  ["api=Fetch slow=100", { topic: "shipments" }, ["--api", "Fetch", "--slow", "100", "--topic", "shipments"]],
])("in the exchanges, %s in the scope %j finds those of kwire capture %j", async (text, scope, flags) => {
  const found = await entriesFound(REBALANCES, text, scope);
  const printed = await printedValues(["capture", REBALANCES, ...flags], "number");
  expect(new Set(found.map(({ number }) => number))).toEqual(new Set(printed));
});

test.each(["error=MEMBER_ID_REQUIRED", "error=member_id_required", "error=MemberIdRequiredException", "error=79"])(
  "%s finds the exchanges with that error",
  async (text) => {
    expect(await entriesFound(REBALANCES, text)).toHaveLength(11);
  },
);

test("a misspelled API is refused, but an unknown key isn't", async () => {
  await expect(entriesFound(REBALANCES, "api=Prodcue")).rejects.toThrow('unknown API "Prodcue"');
  const [unknown] = (await entriesFound(UNKNOWN_API, "")).filter(({ row }) => !row!.apiName);
  expect(await entriesFound(UNKNOWN_API, `api=${unknown!.row!.apiKey}`)).toContainEqual(unknown);
});

test("a client without an ID is found by the name that it's shown with", async () => {
  const scope = { clientId: "127.0.0.1" };
  const search = fileSearch(fileOf(NO_CLIENT_ID), undefined, undefined);
  const { stories, unsearched } = await search(recordQueryOf("", scope), () => {}, signal);
  expect(stories.map(({ key }) => new TextDecoder().decode(key!))).toEqual(["null", "empty"]);
  expect(unsearched!.reasons).toEqual([]);
  expect(await entriesFound(NO_CLIENT_ID, "", scope)).toHaveLength(2);
  expect(await entriesFound(NO_CLIENT_ID, "client-id=127.0.0.1")).toHaveLength(2);
  expect(await printedValues(["capture", NO_CLIENT_ID, "--client-id", "127.0.0.1"], "number")).toEqual([1, 2]);
  expect(await printedValues(["capture", NO_CLIENT_ID, "--client-id", ""], "number")).toEqual([2]);
});

test("an offset finds the request in which a share group acknowledges it", async () => {
  const found = await entriesFound(SHARES, "api=ShareAcknowledge partition=0 offset=1");
  expect(found.map(({ number }) => number)).toEqual([35]);
  // Three responses have this record, and the last request acknowledges it.
  const fetches = await entriesFound(SHARES, "api=ShareFetch partition=0 offset=8");
  expect(fetches.map(({ number }) => number)).toEqual([32, 36, 53, 56]);
});

test.each([
  ["partition=0", ["--partition", "0"]],
  ["partition=59", ["--partition", "59"]],
  ["topic=wide partition=41 offset=0", ["--topic", "wide", "--partition", "41", "--offset", "0"]],
])("in exchanges with many partitions, %s finds those of kwire capture %j", async (text, flags) => {
  const found = await entriesFound(WIDE, text);
  const printed = await printedValues(["capture", WIDE, ...flags], "number");
  expect(new Set(found.map(({ number }) => number))).toEqual(new Set(printed));
});

test.each(["partition=60", "partition=30 offset=900"])("%s finds no exchange with 60 partitions", async (text) => {
  expect(await entriesFound(WIDE, text)).toEqual([]);
});

test.each([
  ['key="Jane Doe"', {}, ["--key", "Jane Doe"], PEOPLE],
  ["key=Jane", {}, ["--key", "Jane"], PEOPLE],
  ["Jane Doe", {}, ["--contains", "Jane Doe"], PEOPLE],
  ["key=k3", { topic: "shipments" }, ["--key", "k3", "--topic", "shipments"], REBALANCES],
  [
    "key=k3 topic=shipments topic=pageviews-6",
    { topic: "shipments" },
    ["--key", "k3", "--topic", "shipments"],
    REBALANCES,
  ],
])("in the records, %s in the scope %j finds those of kwire capture %j", async (text, scope, flags, path) => {
  const { records } = JSON.parse((await kwire(["capture", path, ...flags, "--json"])).stdout);
  expect(records).not.toEqual([]);
  expect(await recordsFound(path, text, scope)).toEqual(records.map(placeOf));
});

test.each([
  ["topic=other", { topic: "people" }],
  ["topic=people", { topic: "other" }],
  ["partition=1", { topic: "people", partition: 2 }],
  ["partition=2", { topic: "people", partition: 1 }],
  ["client-id=other", { clientId: "billing" }],
  ["client-id=billing", { clientId: "other" }],
  ["", { group: "other" }],
])("%s finds no record in the scope %j", async (text, scope) => {
  expect(await recordsFound(PEOPLE, text, scope)).toEqual([]);
});

test.each([
  ["exchanges", "key=k1", 'Unknown filter "key".'],
  ["records", "-topik=orders", 'Unknown filter "topik".'],
  [
    "batches",
    "topic=orders",
    'Unknown filter "topic". You can filter batches by key, offset, since, until, producer. To search for topic=orders as text, put it in quotes.',
  ],
  ["exchanges", "slow=soon", "Expected a duration such as 100 or 2s, got slow=soon."],
] as const)("the list of %s refuses %s", (list, text, message) => {
  expect(() => clausesOf(termsIn(text), list)).toThrow(message);
});

test("a word after a key without quotes gets advice", () => {
  expect(quoteAdviceOn(termsIn("key=Jane Doe"))).toEqual([expect.stringContaining('type key="Jane Doe"')]);
  expect(quoteAdviceOn(termsIn('key={"id": 1}'))).toEqual([expect.stringContaining(`type key='{"id": 1}'`)]);
  expect(quoteAdviceOn(termsIn(`key=it's  x"`))).toEqual([expect.stringContaining(`type key="it's  x\\""`)]);
  expect(quoteAdviceOn(termsIn('key="Jane" Doe key=k1 topic=a b'))).toEqual([]);
});
