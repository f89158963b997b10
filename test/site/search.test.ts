import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { nameEntries, searchEntries } from "../../site/src/search/entries.ts";
import type { Entry } from "../../site/src/search/entry.ts";
import { compact, createFind, createNameFind, isToDecode } from "../../site/src/search/find.ts";
import { createSymptomSearch } from "../../site/src/search/symptoms.ts";
import { findResults } from "../../site/src/search/with-situations.ts";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { allSituations, findSituation, follows } from "../../src/troubleshoot/situations/index.ts";
import { longTest, sample } from "../long.ts";

const find = await createFind(searchEntries);
/** Searches as the dialog does, with the recognizer. */
const search = (text: string): Entry[] => findResults(searchEntries, find, text, recognize(text, {}).opinions).found;
const queries = readFileSync(new URL("queries.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .map((line) => line.split(" | ") as [query: string, url: string]);

test("every query finds what people mean first", () => {
  expect(queries.length).toBeGreaterThanOrEqual(200);
  expect(queries.map(([query]) => `${query} | ${search(query)[0]?.url}`)).toEqual(
    queries.map((query) => query.join(" | ")),
  );
});

test.each([
  ["lastOffsetDelta", "formats/record-batch/#v2.lastOffsetDelta"],
  ["last_offset_delta", "formats/record-batch/#v2.lastOffsetDelta"],
  ["RecordBatch producerId", "formats/record-batch/#v2.producerId"],
  ["timestampDelta", "formats/record/#v2.timestampDelta"],
  ["got error code 3 from produce", "errors/#UNKNOWN_TOPIC_OR_PARTITION"],
  ["why does my heartbeat return error 27?", "errors/#REBALANCE_IN_PROGRESS"],
  ["fetch has error_code=-1 again", "errors/#UNKNOWN_SERVER_ERROR"],
])("%s finds %s first", (query, url) => {
  expect(search(query)[0]?.url).toBe(url);
});

test.each(["same error 3.9 and later", "error 30s after the start", "3 errors from produce"])(
  "%s has no error code",
  (query) => {
    expect(find(query)[0]?.url).not.toMatch(/UNKNOWN_TOPIC_OR_PARTITION|GROUP_AUTHORIZATION_FAILED/);
  },
);

test("the names alone find every API, message, error and type first", () => {
  const findName = createNameFind(nameEntries);
  expect(nameEntries.length).toBeGreaterThan(300);
  const missed = nameEntries.filter(({ title }) => compact(findName(title)[0]?.title ?? "") !== compact(title));
  expect(missed).toEqual([]);
  const queries = ["VoteRequest", "fetch v13", "error 35", "not_leader_or", "slow consumer"];
  expect(queries.map((query) => findName(query)[0]?.title)).toEqual([
    "Vote",
    "Fetch v13",
    "UNSUPPORTED_VERSION",
    "NOT_LEADER_OR_FOLLOWER",
    undefined,
  ]);
});

longTest("the name of an API, an error or a field never finds a symptom first", () => {
  const named = searchEntries.filter(({ kind }) => ["APIs", "Errors", "Fields"].includes(kind));
  const names = [...new Set(named.map(({ title }) => title))];
  expect(names).toEqual(expect.arrayContaining(["Fetch", "DUPLICATE_VOTER", "Lag"]));
  expect(names.filter((name) => search(name)[0]?.kind === "Troubleshoot")).toEqual([]);
});

test("every symptom finds its own page first, or next to another page that has it too", () => {
  const symptoms = searchEntries.flatMap(({ symptoms = [], url }) => symptoms.map((text) => ({ text, url })));
  expect(symptoms.length).toBeGreaterThan(100);
  const symptomsIn = createSymptomSearch(searchEntries);
  const missed = symptoms.filter(({ text, url }) => {
    const { length } = symptomsIn(text).filter(({ isWhole }) => isWhole);
    return !find(text)
      .slice(0, length)
      .some((entry) => entry.url === url);
  });
  expect(missed).toEqual([]);
});

longTest("every message finds the page of its situation first, or of its cause", () => {
  const messages = allSituations().flatMap((own) =>
    Object.entries(own.messages ?? {}).flatMap(([program, texts]) =>
      program === "any" ? [] : texts.map((text) => ({ own, text })),
    ),
  );
  expect(messages.length).toBeGreaterThan(1000);
  const missed = sample(messages, messages.length / 12).flatMap(({ own, text }) => {
    const [first, second] = search(text);
    // The name of an error code finds that code first.
    const page = first?.kind === "Errors" && compact(first.title) === compact(text) ? second : first;
    const found = findSituation(page?.url.split("/")[1] ?? "");
    return found && (found.id === own.id || follows(own, found)) ? [] : [`${own.id}: ${text} | ${page?.url}`];
  });
  expect(missed).toEqual([]);
});

test("a guess is marked", () => {
  expect(search("connection refused")).toContainEqual(
    expect.objectContaining({ url: "troubleshoot/connection-refused/", fact: "guess" }),
  );
});

test("the guide of the same name follows a symptom's page", () => {
  expect(find("rebalance")[1]!.url).toBe("guides/consumer-groups/");
});

test.each([
  "00 00 00 29 00 00 00 07",
  "0000002900000007",
  "0x00, 0x00, 0x00, 0x29, 0x00",
  "\\x00\\x00\\x00\\x29\\x00\\x12",
  "AAAAKQAAAAcAAAAFAAAAAAAN",
  "Invalid receive (size = 1195725856 larger than 104857600)",
  "00000000  00 00 00 29\n00000010  00 07",
])("%s is for the workbench", (text) => {
  expect(isToDecode(text)).toBe(true);
});

test.each(["fetch v13", "UNSUPPORTED_VERSION", "0x12", "ConsumerGroupHeartbeat", "1195725856", "decade"])(
  "%s is a search",
  (text) => {
    expect(isToDecode(text)).toBe(false);
  },
);

test("a negative number isn't a version, but a hyphen can join two versions", () => {
  expect(find("OffsetFetch returns -1").map(({ url }) => url)).not.toContain("OffsetFetch/v1/");
  expect(find("fetch 12-13")[0]?.url).toBe("Fetch/diff/12-13/");
});

test.each([
  ["OffsetFetch returns -1", "-1"],
  ["offset commit metadata max size", "4,096"],
  ["session lifetime reauthentication", "connections.max.reauth.ms"],
])("the first five results for %s say %s", (query, answer) => {
  expect(
    find(query)
      .slice(0, 5)
      .map(({ about }) => about)
      .join("\n"),
  ).toContain(answer);
});

test.each([
  ["__consumer_offsets", ["OffsetCommitKey", "OffsetCommitValue", "GroupMetadataKey"]],
  ["__transaction_state", ["TransactionLogKey", "TransactionLogValue"]],
  ["__share_group_state", ["ShareSnapshotKey", "ShareSnapshotValue"]],
  ["__cluster_metadata", ["guides", "RegisterBrokerRecord"]],
])("%s finds the formats of its records first", (topic, folders) => {
  const found = search(topic).slice(0, folders.length);
  expect(found.map(({ url }) => url.split("/")[0])).toEqual(folders);
});
