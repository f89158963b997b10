import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { findHostedSite } from "../../src/cli/io/served-site.ts";
import { temporaryFiles } from "../live/client/temporary-files.ts";
import { kwire } from "./run.ts";

const { folder } = temporaryFiles();
const SITE = "https://example.org/kwire/";

afterEach(() => void vi.unstubAllEnvs());

test.each([
  [undefined, {}, undefined],
  [undefined, { homepage: SITE }, SITE],
  ["https://example.com", { homepage: SITE }, "https://example.com/"],
  ["", { homepage: SITE }, undefined],
])("with KWIRE_URL %j and the package %j, the hosted site is %s", (variable, manifest, site) => {
  vi.stubEnv("KWIRE_URL", variable);
  expect(findHostedSite(manifest)).toBe(site);
});

test("with a hosted site, reports link to it, and don't ask for kwire serve", async () => {
  vi.stubEnv("KWIRE_URL", SITE);
  const diagnose = ["diagnose", "examples/stuck-group.pcap.gz", "--html", `${folder}/report.html`];
  for (const args of [["show", "Vote", "2"], ["explain", "Local: Queue full"], diagnose]) {
    const { stdout } = await kwire(args);
    expect(stdout).toContain(SITE);
    expect(stdout).not.toMatch(/kwire serve|:4321\//);
  }
  expect(readFileSync(`${folder}/report.html`, "utf8")).toContain(`<a href="${SITE}troubleshoot/`);
});
