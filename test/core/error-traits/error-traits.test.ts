import { Visitor } from "oxc-parser";
import { expect, test } from "vitest";
import { hasTrait } from "../../../src/core/error-traits/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { filesBelow, parseSource, readText } from "../../source-file.ts";

const ERRORS = Object.entries(errorCodes);

test("each error of an authorizer counts as not authorized", () => {
  for (const [name, code] of ERRORS)
    expect(hasTrait(code, "notAuthorized"), name).toBe(name.endsWith("_AUTHORIZATION_FAILED"));
});

test("a broker that fails after the work may have done it", () => {
  expect(ERRORS.filter(([, code]) => hasTrait(code, "failsAfterWork") && !hasTrait(code, "mayHaveWorked"))).toEqual([]);
});

test("no code that judges traffic tests the name of an error, because the compiler can't check that", () => {
  const isPartOfName = (word: string): boolean => word.length > 4 && ERRORS.some(([name]) => name.includes(word));
  const found: string[] = [];
  const files = [
    "src/traffic",
    "src/live/faults",
    "src/conformance/broker",
    ...["ledger", "diagnosis", "story", "verdict"].map((layer) => `src/troubleshoot/${layer}`),
  ].flatMap((own) => filesBelow(own, /\.ts$/));
  // The readers of packets know nothing about Kafka.
  for (const file of files.filter((own) => !own.startsWith("src/traffic/capture/")))
    new Visitor({
      Literal: (literal) => {
        const words = "regex" in literal ? literal.regex.pattern.split(/[^A-Z_]+/) : [literal.value];
        const isName = (word: unknown): boolean =>
          typeof word === "string" && ("regex" in literal || word.includes("_")) && isPartOfName(word);
        if (words.some(isName)) found.push(`${file}: ${literal.raw}`);
      },
    }).visit(parseSource(file, readText(file)).program);
  expect(found).toEqual([]);
});
