import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { open, useSite } from "./open-site.ts";

const ROOT = new URL("../../../", import.meta.url).pathname;

useSite();

test("the home page has one way in for each purpose of the manual, with a command to copy", async () => {
  const page = await open("", { permissions: ["clipboard-read", "clipboard-write"] });
  const jobs: Record<string, string> = {};
  for (const job of await page.locator(".jobs section").all()) {
    await job.getByRole("button", { name: "Copy" }).click();
    await job.getByRole("button", { name: "Copied" }).waitFor();
    expect(await job.getByRole("link").count()).toBe(1);
    jobs[(await job.locator("h3").textContent())!] = await page.evaluate(() => navigator.clipboard.readText());
  }
  expect(jobs).toEqual({
    "Learn the protocol": "echo 0000000e 0012 0000 00000001 0004 64656d6f | kwire decode",
    "Build and test an implementation": "kwire conformance --client --suite latest --list",
    "Find out what is wrong": "kwire diagnose examples/rebalances.pcap.gz",
    "Test an application": "kwire tap --to broker:9092 --fault 'Produce error=NOT_LEADER_OR_FOLLOWER times=3'",
  });
});

test("the home page's finding is what the command prints, and has its picture", async () => {
  const capture = "test/troubleshoot/diagnosis/data/rebalance-storm-java.pcap.gz";
  const { stdout } = spawnSync(process.execPath, ["dist/bin/kwire.cjs", "diagnose", capture], {
    cwd: ROOT,
    encoding: "utf8",
  });
  const page = await open("", { javaScriptEnabled: false });
  const lines = await page.locator(".jobs blockquote > :not(:has(a))").allTextContents();
  expect(lines[0]).toBe("Group dispatch rebalanced 14 times because client dispatch-2 keeps leaving it");
  expect(await page.locator(".jobs blockquote b code").allTextContents()).toEqual(["dispatch", "dispatch-2"]);
  expect(stdout.replaceAll("`", "").replace(/\s+/g, " ")).toContain(`${lines.join(" ")} Evidence:`);
  expect(await page.locator(".jobs .plot [role=img]").isVisible()).toBe(true);
});

test("a phone's first screen has the search", async () => {
  const page = await open("", { viewport: { width: 360, height: 560 } });
  const { y, height } = (await page.locator("#ask").boundingBox())!;
  expect(y + height).toBeLessThan(560);
});
