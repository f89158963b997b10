import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { searchEntries } from "../../site/src/search/entries.ts";
import { createFind, isToDecode } from "../../site/src/search/find.ts";
import { incidents } from "../../site/src/troubleshoot/incidents.ts";

const find = createFind(searchEntries);
const queries = readFileSync(new URL("queries.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .map((line) => line.split(" | ") as [query: string, url: string]);

test("every query finds what people mean first", () => {
  expect(queries.length).toBeGreaterThanOrEqual(200);
  expect(queries.map(([query]) => `${query} | ${find(query)[0]?.url}`)).toEqual(
    queries.map((query) => query.join(" | ")),
  );
});

test("the name of an API, an error or a field never finds a symptom first", () => {
  const named = searchEntries.filter(({ kind }) => ["APIs", "Errors", "Fields"].includes(kind));
  const names = [...new Set(named.map(({ title }) => title))];
  expect(names).toEqual(expect.arrayContaining(["Fetch", "DUPLICATE_VOTER", "Lag"]));
  expect(names.filter((name) => find(name)[0]!.kind === "Troubleshoot")).toEqual([]);
});

test("every symptom finds its own page first", () => {
  const symptoms = searchEntries.flatMap(({ symptoms = [], url }) => symptoms.map((text) => ({ text, url })));
  expect(new Set(symptoms.map(({ url }) => url)).size).toBe(incidents.length);
  expect(symptoms.map(({ text }) => ({ text, url: find(text)[0]?.url }))).toEqual(symptoms);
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
