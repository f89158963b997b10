import { expect, test } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { encodeUtf8, fromHex } from "../../../src/core/wire/index.ts";
import { recordMatcher } from "../../../src/traffic/analysis/index.ts";
import { batch, range, Script, seal, type Write } from "../diagnosis/script.ts";
import { acknowledge, acquire } from "../ledger/reads/share-member.ts";
import { search } from "./find-stories.ts";

/** A batch without a producer ID. */
const write = (keys: string[], more: Write = {}): Write => ({ keys, content: 0, ...more });

async function verdicts(script: Script): Promise<string[]> {
  return (await search(script.bytes(), { key: ["a"] })).stories.map(({ verdict }) => verdict);
}

test("equal records that are sent on purpose are separate stories", async () => {
  const script = new Script();
  script
    .connect("p")
    .produce(1, write(["a", "a"]))
    .produce(2, write(["a", "a"]));
  expect((await verdicts(script)).map((text) => text.split(".")[0])).toEqual(
    range(4).map((i) => `Written at offset ${i}`),
  );
});

test("a rejected batch that is split is retried in both parts", async () => {
  const script = new Script();
  const producer = script.connect("p").produce(1, write(["b", "a"], { errorCode: errorCodes.MESSAGE_TOO_LARGE }));
  producer.produce(2, write(["b"])).produce(3, write(["a"]));
  const { stories } = await search(script.bytes(), { key: ["a"] });
  expect(stories.map(({ steps }) => steps.map(({ kind }) => kind))).toEqual([
    ["sent", "rejected", "sent", "confirmed"],
  ]);
});

test("a fetch shows the offset of a record that got no response", async () => {
  const script = new Script();
  script.connect("p").produce(1, write(["a"], { acks: 0, latency: null }));
  script.connect("c").fetch(2, { offset: 7, end: 8, records: batch(write(["a"], { offset: 7 })) });
  expect(await verdicts(script)).toEqual(["Written at offset 7. Fetched by client `c`."]);
});

test("a record before the requested offset is found, but wasn't fetched", async () => {
  const script = new Script();
  script.connect("c").fetch(2, { offset: 1, end: 2, records: batch(write(["a", "b"])) });
  expect(await verdicts(script)).toEqual(["Found at offset 0. The capture has no fetch of it by a consumer."]);
});

test("a commit of the record's own offset doesn't cover it, nor does one that is rejected", async () => {
  const script = new Script();
  const consumer = script
    .connect("c")
    .join(0, "m", 1)
    .fetch(1, { offset: 0, end: 2, records: batch(write(["b", "a"])) });
  consumer.commit(2, 1).commit(3, 2, { errorCode: errorCodes.REBALANCE_IN_PROGRESS });
  const { stories } = await search(script.bytes(), { key: ["a"] });
  expect(stories[0]!.steps.at(-1)!.text).toBe(
    "The capture has no commit of group `g` that covers it. Its last offset is 1.",
  );
});

test("the first commit that covers a record is found among thousands", async () => {
  const script = new Script();
  const consumer = script.connect("c").join(0, "m", 1);
  for (const i of range(3000))
    consumer
      .fetch(i + 1, { offset: i, end: i + 1, records: batch(write([i === 1234 ? "a" : "b"], { offset: i })) })
      .commit(i + 1.5, i + 1);
  const { stories } = await search(script.bytes(), { key: ["a"] });
  expect(stories[0]!.steps.at(-1)!.text).toBe("Group `g` committed offset 1,235, which covers it.");
});

test("a retry with idempotence keeps its offset", async () => {
  const script = new Script();
  script.connect("p").produce(1, { keys: ["a"], offset: 5 });
  script.connect("p", { at: 2 }).produce(2, { keys: ["a"], offset: 5 });
  const { stories } = await search(script.bytes(), { key: ["a"] });
  expect(stories.map(({ offsets, steps }) => [offsets, steps.at(-1)!.text])).toEqual([
    [[5], "The broker knew the retry, and confirmed offset 5 again."],
  ]);
});

test("one batch of acknowledgements can accept one record and reject the next", async () => {
  const script = new Script();
  acknowledge(acquire(script.connect("c"), 1, [[0, 2]], batch(write(["a", "a", "a"]))), 2, [[0, 2, 1, 3, 2]]);
  const { stories } = await search(script.bytes(), { key: ["a"] });
  expect(stories.map(({ steps }) => steps.at(-1)!.text)).toEqual(
    ["accepted", "rejected", "released"].map((kind) => expect.stringContaining(kind)),
  );
  expect(stories.map(({ verdict }) => verdict)).toEqual([
    "Found at offset 0. Fetched and accepted by share group `s`.",
    "Found at offset 1. Fetched and rejected by share group `s`.",
    "Found at offset 2. Fetched by group `s`.",
  ]);
});

test("an acknowledgement without a response is a step, but doesn't finish the record", async () => {
  const script = new Script();
  acknowledge(acquire(script.connect("c"), 1, [[0, 0]], batch(write(["a"]))), 2, [[0, 0, 1]], null);
  const [story] = (await search(script.bytes(), { key: ["a"] })).stories;
  expect(story!.verdict).toBe("Found at offset 0. Fetched by group `s`.");
  expect(story!.steps.at(-1)).toMatchObject({
    kind: "unconfirmed",
    tone: "unknown",
    text: "Client `c` of share group `s` accepted it. No response confirms that.",
  });
});

test.each([
  [0, "The producer committed the transaction."],
  [1, "The capture doesn't show whether the producer committed the transaction."],
])("an EndTxn only ends a transaction of its own epoch: %i after 0", async (producerEpoch, text) => {
  const script = new Script();
  const producer = script.connect("p").produce(1, { keys: ["a"], transactionalId: "t" });
  producer.ask(2, "EndTxn", { transactionalId: "t", producerId: 7n, producerEpoch, committed: true }, {});
  const { stories } = await search(script.bytes(), { key: ["a"] });
  expect(stories[0]!.steps.at(-1)!.text).toBe(text);
});

test("records that can't be read are counted", async () => {
  const script = new Script();
  script.connect("p").produce(1, { count: 3, content: 1, spoil: (bytes) => seal(bytes.fill(2, 61, 62)) });
  const { stories, finder } = await search(script.bytes(), { key: ["a"] });
  expect([stories.length, finder.unreadCount]).toEqual([0, 1]);
});

test.each([
  ["42", "3432", true],
  ["42", "0000002a", true],
  ["42", "000000000000002a", true],
  ["-1", "ffffffff", true],
  ["042", "0000002a", false],
  ["0xCAFE", "cafe", true],
  ["k1", "226b3122", true],
  ["k1", "6b3130", false],
  ["", "", true],
])("the key %j matches the bytes %s: %s", (key, hex, isMatch) => {
  expect(recordMatcher({ key: [key] })!({ key: fromHex(hex)!, value: null, headers: [] })).toBe(isMatch);
});

test("text is found in values, in headers, and in JSON with escapes", () => {
  const matches = recordMatcher({ contains: ["Zürich"] })!;
  const record = { key: null, value: null, headers: [] };
  expect(matches({ ...record, value: encodeUtf8('{"city":"Z\\u00fcrich"}') })).toBe(true);
  expect(matches({ ...record, headers: [{ key: "city", value: encodeUtf8("in Zürich") }] })).toBe(true);
  expect(matches({ ...record, value: encodeUtf8("Zurich") })).toBe(false);
});

test.each([
  ["Zürich", "Z\\u00FCrich"],
  ["+4179", "\\u002B4179"],
  ["AT&T", "AT\\u0026T"],
  ["a/b", "a\\/b"],
])("%s is found in JSON as %s", (contains, escaped) => {
  expect(
    recordMatcher({ contains: [contains] })!({ key: null, value: encodeUtf8(`{"a":"${escaped}"}`), headers: [] }),
  ).toBe(true);
});

test("a member is found as it is shown, whatever spaces the JSON has", () => {
  const matches = recordMatcher({ contains: ['"n": 60, "from": "web"'] })!;
  for (const json of ['{"n":60,"from":"web"}', '{ "n" : 60,\n"from" : "web" }'])
    expect(matches({ key: null, value: encodeUtf8(json), headers: [] })).toBe(true);
});

test("a commit from before a record doesn't cover it", async () => {
  const script = new Script();
  script.connect("p").produce(1, write(["a"], { offset: 5 }));
  const consumer = script.connect("c").join(0.1, "m", 1).commit(0.5, 900);
  consumer.fetch(2, { offset: 5, end: 6, records: batch(write(["a"], { offset: 5 })) });
  expect(await verdicts(script)).toEqual(["Written at offset 5. Fetched by group `g`."]);
});

test("a search says if a key lacks its schema", async () => {
  const script = new Script();
  script.connect("p").produce(1, write(["\0\0\0\0\x01\x02a"]));
  const { stories, finder } = await search(script.bytes(), { key: ["a"] });
  expect([stories.length, finder.hasUndecoded]).toEqual([0, true]);
});
