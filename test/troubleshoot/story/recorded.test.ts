import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { RecordStory } from "../../../src/troubleshoot/story/index.ts";
import { search } from "./find-stories.ts";

const read = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));
const capture = (name: string): Buffer => read(`../diagnosis/data/${name}.pcap.gz`);
const kindsOf = ({ steps }: RecordStory): string[] => steps.map(({ kind }) => kind);
const recordings = String(read("../ledger/truth.jsonl"))
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

test.each(recordings)("the stories of $file agree with the counts of its applications", async ({ file, truth }) => {
  const { stories } = await search(read(`../diagnosis/data/${file}`), { topic: [truth.topic] });
  expect(stories.filter((story) => kindsOf(story).includes("confirmed"))).toHaveLength(truth.confirmed);
  expect(stories.filter(({ offsets }) => offsets.length > 1)).toEqual([]);
  for (const [group, { delivered }] of Object.entries<{ delivered: number }>(truth.groups)) {
    const fetches = stories.flatMap(({ steps }) =>
      steps.filter((step) => step.kind === "fetched" && step.group === group),
    );
    // A consumer drops what it has fetched ahead when it seeks or closes.
    expect(fetches.length - delivered).toBe(
      { "healthy-seek-back-kafka-python": 10, "healthy-static-restart-confluent-kafka": 6 }[
        file.split(".")[0] as string
      ] ?? 0,
    );
  }
});

test("a duplicate is one story with both tries, offsets, fetches and commits", async () => {
  const { stories } = await search(capture("duplicates-java"), { key: ["k60"], topic: ["refunds"] });
  expect(stories.map(({ verdict }) => verdict)).toEqual([
    "Written twice, at offsets 60 and 88. Fetched and committed by group `payouts`.",
  ]);
  expect(stories[0]!.steps.map(({ kind, exchange, offset }) => [kind, exchange, offset])).toEqual([
    ["sent", 82, undefined],
    ["confirmed", 82, 60],
    ["sent", 97, undefined],
    ["fetched", 91, 60],
    ["committed", 96, 60],
    ["confirmed", 97, 88],
    ["fetched", 101, 88],
    ["committed", 102, 88],
  ]);
});

test.each([
  ["lost-writes-confluent-kafka", /^Lost\./, 70],
  ["duplicates-franz", /^Written twice/, 20],
  ["invalid-record-confluent-kafka", /^Not written. The broker rejected it with INVALID_RECORD/, 30],
  ["healthy-transactions", /its transaction was aborted/, 20],
  ["skipped-records-kafkajs", /no fetch of it, but group `shipping` committed past it/, 250],
  ["acks-0-java", /^Sent with acks=0/, 25],
])("%s has the verdict %s", async (name, verdict, count) => {
  const { stories } = await search(capture(name));
  expect(stories.filter((story) => verdict.test(story.verdict))).toHaveLength(count);
});

test("a share group acquires and accepts", async () => {
  const { stories } = await search(capture("share-consumer"), { group: ["jobs-pool"] });
  const texts = stories.find((story) => kindsOf(story).includes("acknowledged"))!.steps.map(({ text }) => text);
  expect(texts.slice(2)).toEqual([
    expect.stringMatching(/ of share group `jobs-pool` fetched it\.$/),
    expect.stringMatching(/ of share group `jobs-pool` accepted it\.$/),
  ]);
});

test("a filter chooses records, and their stories stay whole", async () => {
  const { stories } = await search(capture("duplicates-java"), { key: ["k60"], clientId: ["bank"] });
  expect(stories.map((story) => [story.topic, kindsOf(story)[0]])).toEqual([["refunds", "sent"]]);
});

test("at its limit, a search says so, and finishes the stories that it has begun", async () => {
  const all = await search(capture("duplicates-java"));
  const { stories, finder } = await search(capture("duplicates-java"), {}, { limit: 30 });
  expect([all.finder.isFull, finder.isFull]).toEqual([false, true]);
  expect(stories).toEqual(all.stories.slice(0, 30));
});

test("a record in another cluster is neither lost nor committed", async () => {
  const { stories } = await search(capture("two-clusters-sarama"), { topic: ["stock-moves"] });
  const isElsewhere = (story: RecordStory) => story.steps[0]!.text.includes(":27225");
  const [elsewhere, here] = [stories.filter(isElsewhere), stories.filter((story) => !isElsewhere(story))];
  expect(
    new Set(
      elsewhere.map((story) =>
        story.steps
          .slice(2)
          .map(({ text }) => text)
          .join(),
      ),
    ),
  ).toEqual(new Set(["The capture has no fetch of it by group `stock`, which reads another cluster."]));
  expect(new Set(here.map((story) => kindsOf(story).join()))).toEqual(new Set(["sent,confirmed,fetched,committed"]));
});
