import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { zipSync } from "fflate";
import { describe, expect, onTestFinished, test } from "vitest";
import { exportSite } from "../../../src/cli/server/export-site.ts";
import { isAddedByMacos } from "../../../src/core/text/index.ts";
import { listFilesBelow, listFolder } from "../../../src/live/folders/index.ts";
import { kwire } from "../../cli/run.ts";
import { filesBelow, readText } from "../../source-file.ts";

/** The start of an AppleDouble file. */
const ATTRIBUTES = Buffer.from("\0\x05\x16\x07\0\x02\0\0Mac OS X        ");
const SCHEMAS = "test/cli/data/header-v3";

function makeFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "kwire-folders-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

function copyFolder(source: string): string {
  const copy = makeFolder();
  cpSync(source, copy, { recursive: true });
  return copy;
}

function addMacosFiles(folder: string): void {
  for (const path of listFilesBelow(folder)) {
    const parent = dirname(path);
    const attributesPath = join(parent, `._${basename(path)}`);
    mkdirSync(join(folder, "__MACOSX", parent), { recursive: true });
    for (const added of [attributesPath, join("__MACOSX", attributesPath), join(parent, ".DS_Store")])
      writeFileSync(join(folder, added), ATTRIBUTES);
  }
}

test.each([".DS_Store", "._a.json", "__MACOSX", "__MACOSX/a.json", "b/._a.json"])("macOS adds %s", (path) => {
  expect(isAddedByMacos(path)).toBe(true);
});

test.each([".env", "_a.json", "a._b-0", "__consumer_offsets-0", "__MACOSX-0", "._a-0/b.log"])(
  "macOS doesn't add %s",
  (path) => {
    expect(isAddedByMacos(path)).toBe(false);
  },
);

describe("the files that macOS adds", () => {
  test("aren't listed", () => {
    const folder = makeFolder();
    mkdirSync(join(folder, "a"));
    writeFileSync(join(folder, "a/.env"), "");
    addMacosFiles(folder);
    expect(listFolder(folder)).toEqual(["a"]);
    expect(listFilesBelow(folder)).toEqual(["a/.env"]);
  });

  test.each([
    ["log", "examples/kafka-logs"],
    ["schema check", SCHEMAS],
    ["show Ping 1 --add-schemas", SCHEMAS],
  ])("don't change the result of %s", async (command, source) => {
    const folder = copyFolder(source);
    const args = [...command.split(" "), folder];
    const cleanRun = await kwire(args);
    expect(cleanRun.code).toBe(0);
    addMacosFiles(folder);
    expect(await kwire(args)).toEqual(cleanRun);
  });

  test("aren't schemas in a zip", async () => {
    const files = listFolder(SCHEMAS).flatMap((name) => [
      [name, readFileSync(join(SCHEMAS, name))],
      [`._${name}`, ATTRIBUTES],
    ]);
    const zip = join(makeFolder(), "schemas.zip");
    writeFileSync(zip, zipSync(Object.fromEntries(files)));
    expect(await kwire(["show", "Ping", "1", "--add-schemas", zip])).toMatchObject({ code: 0 });
  });

  test("don't stop a second export of the site", () => {
    const site = new Map([["/index.html", Buffer.from("home")]]);
    const folder = makeFolder();
    exportSite(site, folder);
    addMacosFiles(folder);
    expect(exportSite(site, folder)).toBe(1);
  });

  test("are read if you name one", async () => {
    const path = join(makeFolder(), "._PingRequest.json");
    cpSync(join(SCHEMAS, "PingResponse.json"), path);
    expect(await kwire(["schema", "check", path])).toMatchObject({ code: 0 });
    writeFileSync(path, "{");
    expect(await kwire(["schema", "check", path])).toMatchObject({ code: 1 });
  });
});

/** `globSync` isn't here, because Node's `*` skips names that begin with a dot. */
const LISTS_FOLDER = /\b(?:readdir|opendir|unzip)(?:Sync)?\b|\bimport\.meta\.glob\b|\bwebkitGetAsEntry\b/;

/** The files that list a folder or an archive without `isAddedByMacos`, and why they may. */
const EXEMPT_FILES = {
  "scripts/catalog/jar-schemas.ts": "reads Maven's jars",
  "scripts/record/broker-failures/host.ts": "reads /proc",
  "scripts/record/evidence/source-places.ts": "reads Maven's jars",
  "scripts/script.ts": "runs before the sources are generated, and only takes names of scripts",
  "src/live/process/descendants.ts": "reads /proc",
  "src/live/process/pipes.ts": "reads /proc",
  "src/traffic/capture/file-format.ts": "it only names unzip in a hint",
  "src/traffic/log/read-log.ts": "can't import Node's modules, and only takes names of segments",
};

test("the source and the build list folders with `listFolder`, or skip the same files", () => {
  const folders = ["src", "scripts", "site/src", "site/scripts"];
  const files = folders.flatMap((folder) => filesBelow(folder, /\.(?:ts|m?js|astro)$/));
  const unfiltered = files.filter((file) => {
    const text = readText(file);
    return LISTS_FOLDER.test(text) && !text.includes("isAddedByMacos(");
  });
  expect(unfiltered.sort()).toEqual(Object.keys(EXEMPT_FILES));
});

test("a topic may be called ._orders, and its damage is found", async () => {
  const folder = copyFolder("examples/kafka-logs");
  renameSync(join(folder, "java-txn-0"), join(folder, "._orders-0"));
  const segment = join(folder, "._orders-0/00000000000000000000.log");
  writeFileSync(segment, readFileSync(segment).fill(0xff, 70, 71));
  const { code, stdout } = await kwire(["log", folder]);
  expect(code).toBe(1);
  expect(stdout).toMatch(/\._orders-0.*CRC/s);
});
