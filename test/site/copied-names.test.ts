// The search finds APIs and errors by the names that people copy.
import { expect, test } from "vitest";
import { nameEntries, searchEntries } from "../../site/src/search/entries.ts";
import { createFind, createNameFind } from "../../site/src/search/find.ts";
import { findResults } from "../../site/src/search/with-situations.ts";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { API_FORMS, fillForm, LIBRARY_NAMES } from "../core/names/forms.ts";
import { longTest, sample } from "../long.ts";

const catalog = defaultCatalog();
/** Without its key, Wireshark's `Offsets` is a field. Java's client also throws its TimeoutException by itself. */
const AMBIGUOUS = /^Offsets$|\.TimeoutException$|IncompatibleBrokerVersion$/;
const libraryNames = sample(
  LIBRARY_NAMES.filter(({ text }) => !AMBIGUOUS.test(text)),
  800,
);
const find = await createFind(searchEntries);
const findName = createNameFind(nameEntries);
const search = (text: string) => findResults(searchEntries, find, text, recognize(text, {}).opinions);

test.each(API_FORMS)("%s opens each API's page, also before the index has loaded", (form) => {
  const misses = sample(fillForm(form), 12).filter(({ text, name, version, isResponse }) => {
    const url = `${name}/v${version ?? catalog.newestVersion(`${name}Request`)}/${isResponse ? "#response" : ""}`;
    const { found, isPasted } = search(text);
    return isPasted || found[0]?.url !== url || findName(text)[0]?.url !== url;
  });
  expect(misses.map(({ text }) => text)).toEqual([]);
});

longTest("each library's name of an API opens its page", () => {
  const misses = libraryNames.filter(({ kind, text, number }) => {
    const [first] = kind === "api" ? search(text).found : [];
    return kind === "api" && !(first?.kind === "APIs" && first.number === number);
  });
  expect(misses.map(({ text }) => text)).toEqual([]);
});

longTest("each library's name of an error opens its row, or the page that its own name has under Troubleshoot", () => {
  const misses = libraryNames.filter(({ kind, text, number }) => {
    if (kind !== "error") return false;
    const { name } = catalog.findError(number)!;
    const pages = [`errors/#${name}`, ...recognize(name, {}).opinions.map(({ page }) => page)];
    return !pages.includes(search(text).found[0]?.url);
  });
  expect(misses.map(({ text }) => `${text} ${search(text).found[0]?.url}`)).toEqual([]);
});

test.each([
  ["api keys", "api-keys/"],
  ["FetchRequest v12 max_wait_ms", "Fetch/v12/#request.MaxWaitMs"],
  ["FetchRequestData.maxWaitMs", "Fetch/v18/#request.MaxWaitMs"],
  ["RequestHeaderData", "RequestHeader/v2/"],
])("%s finds %s first", (text, url) => {
  expect(search(text).found[0]?.url).toBe(url);
});

test("the number of a system's error isn't taken for an error code", () => {
  expect(search("Error: Connection refused (111)").found[0]?.url).toBe("troubleshoot/advertised-address/");
});

test("a version that an API lacks is said, and isn't opened", () => {
  expect(search("VoteRequest v9").found[0]).toMatchObject({ url: "Vote/v2/", fact: "has no v9" });
});

test("a log line with a request's header leads to that version's page", () => {
  const line =
    "[2027-01-04 10:00:00,123] DEBUG Sending FETCH request with header RequestHeader(apiKey=FETCH, apiVersion=12, clientId=a, correlationId=7) and timeout 30000 to node 1";
  expect(search(line).found.map(({ url }) => url)).toContain("Fetch/v12/");
});
