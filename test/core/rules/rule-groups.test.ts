import { expect, test } from "vitest";
import { listRuleAreas } from "../../../src/core/rules/all-rules.ts";
import { groupByRole, type ProtocolRule } from "../../../src/core/rules/rule.ts";
import { groupByArea, groupByReader } from "../../../src/core/rules/rule-groups.ts";

const listRulesOf = (area: string) => listRuleAreas().find(({ id }) => id === area)!.rules;
const ofRole = (who: string) => ({ who }) as ProtocolRule;
const RULES = [listRulesOf("quorum")[0]!, ofRole("receiver"), ofRole("both"), ofRole("sender")];

test.each([
  ["Produce", "producers"],
  ["Fetch", "consumers"],
  ["ShareFetch", "share consumers"],
])("the rules of %s begin with those for %s", (api, clients) => {
  const labels = [`For ${clients}`, `For ${clients} and brokers`, "For brokers", "For KRaft's metadata log"];
  expect(groupByReader(api, RULES)).toMatchObject(
    labels.map((label, index) => ({ label, rules: [RULES.at(-1 - index)] })),
  );
  expect(groupByReader(api, RULES.slice(1, 2))).toMatchObject([{ role: "receiver" }]);
});

test("the rules of other APIs are grouped by their role", () => {
  expect(groupByReader("Metadata", RULES)).toEqual(groupByRole(RULES));
});

test.each([
  ["fetch", "produce"],
  ["produce", "fetch"],
])("the area %s comes first if it has more of the rules than %s", (larger, smaller) => {
  const [many, few] = [listRulesOf(larger).slice(0, 2), listRulesOf(smaller).slice(0, 1)];
  expect(groupByArea([...few, ...many])).toMatchObject([
    { id: larger, rules: many },
    { id: smaller, rules: few },
  ]);
});
