import { expect, test } from "vitest";
import { verdictJunit } from "../../src/cli/commands/tap/verdict-junit.ts";
import type { TapReport } from "../../src/troubleshoot/verdict/index.ts";

function xmlOf(report: Partial<TapReport>): string {
  const lists = { reasons: [], rows: [], checked: [], notChecked: [], expectations: [], faults: [], findings: [] };
  return verdictJunit({ verdict: "passed", basis: "log", seed: 7, ...lists, ...report } as TapReport, "a & b");
}

test("the verdict and each expectation are a case, and names from the wire stay text", () => {
  const xml = xmlOf({
    verdict: "failed",
    reasons: ["1 record was lost."],
    faults: [{ id: 1, rule: "Produce silence", hits: 2, clients: [{ clientId: "<b>\0\n\uffff", hits: 2 }] }],
    expectations: [
      { expectation: "each a -> b", verdict: "failed", detail: "1 is missing." },
      { expectation: "lag g = 0", verdict: "passed", detail: "The lag is 0." },
    ],
  });
  expect(xml).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites><testsuite name="a &#38; b" tests="3" failures="2" errors="0" skipped="0">
<testcase classname="a &#38; b" name="verdict"><failure message="Verdict: failed. 1 record was lost.">Verdict: failed
  1 record was lost.

Faults, with seed 7
  2 hits: Produce silence (2 at client \`&#60;b&#62;\\u0000\\n\ufffd\`)</failure></testcase>
<testcase classname="a &#38; b" name="each a -&#62; b"><failure message="1 is missing.">1 is missing.</failure></testcase>
<testcase classname="a &#38; b" name="lag g = 0"><system-out>The lag is 0.</system-out></testcase>
</testsuite></testsuites>
`);
});

test("an unknown verdict is an error, so it fails a build", () => {
  const xml = xmlOf({ verdict: "unknown", reasons: ["No traffic."] });
  expect(xml).toContain('tests="1" failures="0" errors="1" skipped="0"');
  expect(xml).toContain('<error message="Verdict: unknown. No traffic.">');
});

test("a pass says what it covers", () => {
  expect(xmlOf({ checked: ["3 records."], notChecked: ["Consumers."] })).toContain(
    "<system-out>Verdict: passed\n\nChecked\n  3 records.\n\nNot checked\n  Consumers.</system-out>",
  );
});
