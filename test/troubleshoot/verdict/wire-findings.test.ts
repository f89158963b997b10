import { expect, test } from "vitest";
import { RuleBook } from "../../../src/live/faults/index.ts";
import { wireFindingsOf } from "../../../src/troubleshoot/verdict/wire-findings.ts";

const STORM = { id: "rebalance-storm", severity: "problem", subjects: ["billing"], evidence: [1] };
const EVIDENCE = { ledger: { injected: new Map() }, exchangesBefore: 0, history: { batches: { start: 0 } } };

test.each([
  ["Fetch stop", 3, "note"],
  ["Fetch kill", 3, "note"],
  ["Fetch stop", 0, "problem"],
  ["Fetch delay=1s", 3, "problem"],
])("after the rule '%s' with %i hits, rebalances are a %s", (rule, hits, severity) => {
  const book = new RuleBook(1, true);
  book.add(rule);
  const rules = [{ rule, hits, parsed: book.list()[0]!.parsed }];
  const [finding] = wireFindingsOf([STORM] as never, EVIDENCE as never, { rules } as never);
  expect(finding!.severity).toBe(severity);
});
