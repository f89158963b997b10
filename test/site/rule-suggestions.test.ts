import { expect, test } from "vitest";
import { suggest, type Vocabulary } from "../../site/src/workbench/listing/rules/suggest.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { RULE_WORDS, RuleBook } from "../../src/live/faults/index.ts";

const catalog = defaultCatalog();
const vocabulary: Vocabulary = {
  catalog,
  words: RULE_WORDS,
  scenarios: [{ name: "lost-responses", rules: ["Produce disconnect after times=3"] }],
  seen: {
    api: ["Heartbeat"],
    topic: ["orders", "old-orders", "refunds"],
    group: ["billing"],
    "client-id": ["my app", 'say "hi"', "two\nlines"],
    broker: ["1", "2"],
  },
};

/** A bar marks the cursor. Without one, it's at the end. */
function at(marked: string) {
  const cursor = marked.includes("|") ? marked.indexOf("|") : marked.length;
  return suggest(marked.replace("|", ""), cursor, vocabulary);
}
const labels = (marked: string): string[] => at(marked).map(({ label }) => label);

test("an empty box offers the likely APIs, then the scenarios, every word and the other APIs", () => {
  expect(labels("").slice(0, 5)).toEqual(["Produce", "Fetch", "Heartbeat", "lost-responses", "error=NAME"]);
  expect(labels("")).toHaveLength(catalog.liveApis.length + 1 + RULE_WORDS.length);
});

test("after an API come all words with their help, the faults first", () => {
  const helps = at("Produce ").map(({ help }) => help);
  expect(helps.toSorted()).toEqual(RULE_WORDS.map(({ help }) => help).sort());
  expect(labels("Produce ").slice(0, 2)).toEqual(["error=NAME", "delay=2s"]);
});

test.for<[string, string[]]>([
  [
    "Produce d",
    ["delay=2s", "disconnect", "down", "hold=2s", "client-id=ID", "address=ADDRESS", "mid-sequence", "acknowledging"],
  ],
  ["Produce disconnect del", []],
  ["Produce after bef", []],
  ["Produce times=1 tim", []],
  ["Produce for=1s for", ["before"]],
  ["Produce topic=orders top", ["topic=NAME", "stop"]],
  ["Produce Fet", []],
  ["lost-responses ", []],
  ["lost| disconnect", []],
  ["Produce topic=ORD", ["orders", "old-orders"]],
  ["Produce topic=orders topic=", ["old-orders", "refunds"]],
  ["group=", ["billing"]],
  ["client-id=", ["my app"]],
  ["broker=", ["1", "2"]],
  ["delay=", ["2s", "500ms", "50ms..2s"]],
  ["since=", ["+5s"]],
  ["address=", []],
  ["down=", []],
  ["constructor=", []],
])("%j offers %j", ([marked, expected]) => {
  expect(labels(marked)).toEqual(expected);
});

test.for([
  ["prod", "Produce |"],
  ["Produce err", "Produce error=|"],
  ["Produce error=not_lead", "Produce error=NOT_LEADER_OR_FOLLOWER |"],
  ["Produce disc|x times=1", "Produce disconnect |times=1"],
  ["Produce top| down", "Produce topic=| down"],
  ['client-id="my a', 'client-id="my app" |'],
  ['client-id="a b" api=hear', 'client-id="a b" api=Heartbeat |'],
])("the first choice for %j gives %j", ([marked, expected]) => {
  const { text, cursor } = at(marked!)[0]!;
  expect(`${text.slice(0, cursor)}|${text.slice(cursor)}`).toBe(expected);
});

test.for(["Heartbeat error=", "api=Heartbeat error=", "error=| api=heartbeat"])(
  "%j offers the errors of that API first, and every other one once",
  (marked) => {
    const own = catalog.errorsOf("Heartbeat").map(({ error }) => error.name);
    const all = catalog.errors.filter(({ code }) => code !== 0).map(({ name }) => name);
    expect(labels(marked).slice(0, own.length)).toEqual(own);
    expect(labels(marked).sort()).toEqual(all.sort());
  },
);

test("the tap accepts every value that is offered", () => {
  const rules = RULE_WORDS.flatMap(({ word, group }) => at(`${group === "fault" ? "" : "error=6 "}${word}=`));
  expect(rules.length).toBeGreaterThan(catalog.errors.length);
  const book = new RuleBook();
  for (const { text } of rules) expect(() => book.add(text), text).not.toThrow();
});
