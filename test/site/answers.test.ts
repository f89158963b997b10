import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { searchEntries } from "../../site/src/search/entries.ts";
import { createFind, isToDecode } from "../../site/src/search/find.ts";

const find = await createFind(searchEntries);
const questions = readFileSync(new URL("questions.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .map((line) => line.split(" | ") as [question: string, answer: string]);

test("nine of ten questions have their answer in the first three results", () => {
  const missed = questions.filter(
    ([question, answer]) =>
      isToDecode(question) ||
      !find(question)
        .slice(0, 3)
        .some(({ about }) => new RegExp(answer, "i").test(about)),
  );
  expect(questions.length).toBeGreaterThan(30);
  expect(missed.length, missed.join("\n")).toBeLessThanOrEqual(questions.length / 10);
});

test.each([
  ["PreferredReadReplica -1 follower", /A follower always sends -1/],
  ["maxTimestamp unset -1 produce", /the leader recomputes it/],
  ["INVALID_RECORD invalid sequence number", /negative (?:base )?sequence/],
])("the first answer to %j covers the unusual case", (question, answer) => {
  expect(find(question)[0]!.about).toMatch(answer);
});

test("a question about where to send a request finds its usage", () => {
  const answers = find("Which broker do I send OffsetCommit to?").slice(0, 3);
  expect(answers.map(({ about }) => about).join("\n")).toContain("Where to send it: The group coordinator");
});

test("an answer leads to its sentence", () => {
  expect(find("What permissions does DeleteRecords need?")[0]).toMatchObject({
    about: "ACL: Delete on the topic.",
    answerUrl: "DeleteRecords/v2/#using:~:text=Delete%20on%20the%20topic.",
  });
});

test("only its name finds the changelog", () => {
  const urls = questions.flatMap(([question]) => find(question).map(({ url }) => url));
  expect(urls.filter((url) => /^docs\/(?:changelog|performance)/.test(url))).toEqual([]);
  expect(find("changelog")[0]!.url).toBe("docs/changelog/");
});

test("a question about something else has no answer", () => {
  expect(find("How long do I bake sourdough bread in the oven?")).toEqual([]);
});

test("only the start of a long text is searched", () => {
  const start = "Which bytes does the checksum cover? ".repeat(20);
  expect(find(start + "share group heartbeat ".repeat(100_000))).toEqual(find(start));
});
