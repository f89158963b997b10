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
  const [finding] = wireFindingsOf([STORM] as never, EVIDENCE as never, rules as never);
  expect(finding!.severity).toBe(severity);
});

test.each([
  ["Fetch kill", 1, 0],
  ["Fetch kill", 0, 1],
  ["Fetch stop", 1, 1],
])("after the rule '%s' with %i hits, a member that didn't leave gives %i findings", (rule, hits, count) => {
  const book = new RuleBook(1, true);
  book.add(rule);
  const rules = [{ rule, hits, parsed: book.list()[0]!.parsed }];
  expect(wireFindingsOf([{ ...STORM, id: "slow-rejoin" }] as never, EVIDENCE as never, rules as never)).toHaveLength(
    count,
  );
});

test.each([
  [{ id: "share-lock-expired" }, 0],
  [{ id: "repeated-records", subjects: ["jobs"] }, 0],
  [{ id: "persistent-error", severity: "note" }, 0],
  [{ id: "repeated-records" }, 1],
  [{ id: "persistent-error" }, 1],
  [{ id: "share-rule-broken" }, 1],
])("of %j about a share consumer, a fault leaves %i", (traits, count) => {
  const book = new RuleBook(1, true);
  book.add("ShareFetch disconnect");
  const failures = { all: [{ api: "ShareAcknowledge", responses: { evidence: [1] } }] };
  const evidence = { ...EVIDENCE, ledger: { ...EVIDENCE.ledger, failures, readers: { shared: [{ group: "jobs" }] } } };
  const findingsAfter = (hits: number) => {
    const rules = [{ rule: "ShareFetch disconnect", hits, parsed: book.list()[0]!.parsed }];
    return wireFindingsOf([{ ...STORM, ...traits }] as never, evidence as never, rules as never);
  };
  expect(findingsAfter(0)).toHaveLength(1);
  expect(findingsAfter(3)).toHaveLength(count);
});
