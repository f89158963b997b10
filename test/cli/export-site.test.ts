import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { exportSite } from "../../src/cli/server/export-site.ts";
import { sitePaths } from "../../src/cli/server/site-folder.ts";

// test/e2e/browser/hosted.test.ts runs the whole command, which needs a built site.
const site = new Map(["/index.html", "/Vote/index.html", "/404.html"].map((path) => [path, Buffer.from("page")]));

function makeFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "kwire-export-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test("an export creates its folder, and a second export adds what is missing", () => {
  const folder = join(makeFolder(), "team/kafka");
  expect(exportSite(site, folder)).toBe(2);
  rmSync(join(folder, "index.html"));
  exportSite(site, folder);
  expect(sitePaths(folder).sort()).toEqual(["/Vote/index.html", "/index.html"]);
});

test.each(["notes.txt", "index.html", "Vote/.hidden", "Vote"])("a folder with your own %s stays as it is", (name) => {
  const folder = makeFolder();
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), "mine");
  expect(() => exportSite(site, folder)).toThrow(`${folder}: the folder has other files, such as "${name}".`);
  expect(sitePaths(folder)).toEqual([`/${name}`]);
  expect(readFileSync(join(folder, name), "utf8")).toBe("mine");
});

test("an export doesn't write through a link in its folder", () => {
  const [folder, elsewhere] = [makeFolder(), makeFolder()];
  symlinkSync(elsewhere, join(folder, "Vote"), "junction");
  expect(() => exportSite(site, folder)).toThrow('other files, such as "Vote"');
  expect(readdirSync(elsewhere)).toEqual([]);
});
