// scripts/record/cluster.ts made this recording on three real brokers. test/e2e/troubleshoot/cluster/clients has its groups.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { diagnose } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { kwire } from "../../../cli/run.ts";
import { findingsAbout, problemsOf } from "../../../e2e/troubleshoot/cluster/command.ts";
import { expectFault } from "../../../e2e/troubleshoot/cluster/expect-fault.ts";
import { FAULTS, HEALTHY } from "../../../e2e/troubleshoot/cluster/scenes.ts";

const FILE = join(import.meta.dirname, "scenes.pcapng.gz");
const diagnosis = await diagnose(readFileSync(FILE));

test.for(Object.entries(FAULTS))("group %s gets the finding of its fault, and no other problem", ([group, fault]) => {
  expectFault(findingsAbout(diagnosis, group), fault);
});

test.for(HEALTHY)("healthy group %s has a lag, and no problem", (group) => {
  expect(diagnosis.flows).toContainEqual(expect.objectContaining({ group, lag: expect.any(Number) }));
  expect(problemsOf({ ...diagnosis, findings: findingsAbout(diagnosis, group) })).toEqual([]);
});

test("a filter selects by name, although one request is about many groups", async () => {
  const { findings, flows } = await diagnose(readFileSync(FILE), { filter: { group: ["slow-classic"] } });
  expect(findings.map(({ id }) => id)).toEqual(["consumer-lag"]);
  expect(flows!.map(({ group }) => group)).toEqual(["slow-classic"]);
});

test("the page has the statuses and a picture of the lag", async () => {
  const folder = mkdtempSync(join(tmpdir(), "kwire-cluster-page-"));
  const { code } = await kwire(["diagnose", FILE, "--html", join(folder, "report.html")]);
  const page = readFileSync(join(folder, "report.html"), "utf8");
  rmSync(folder, { recursive: true });
  expect(code).toBe(3);
  expect(page).toContain("<b>Brokers: ok.</b> 3 of 3 reachable");
  expect(page).toContain("slow-classic: slow-classic-events");
});
