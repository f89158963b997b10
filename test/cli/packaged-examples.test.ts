import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Command } from "commander";
import { afterEach, beforeEach, expect, test } from "vitest";
import { usePackagedExamples } from "../../src/cli/io/packaged-examples.ts";
import type { Terminal } from "../../src/cli/io/terminal.ts";
import { temporaryFiles } from "../live/client/temporary-files.ts";
import { kwire } from "./run.ts";

const ROOT = join(import.meta.dirname, "../..");
const { folder } = temporaryFiles();
const NOTE = "Reading the example that comes with kwire";

beforeEach(() => process.chdir(mkdtempSync(`${folder}/`)));
afterEach(() => process.chdir(ROOT));

test.each([
  ...readFileSync(join(ROOT, "docs/log-files.md"), "utf8").match(/(?<=^(?:\$ )?kwire )log .*/gm)!,
  "capture ./examples/orders.pcap.gz",
  "explain 000000000404020008cd3f1a075ac3bc72696368 --registry examples/schemas",
])("kwire %s works in an empty folder, and says what it reads", async (command) => {
  const { code, stdout, stderr } = await kwire(command.split(" "));
  expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringContaining(NOTE) });
  expect(stdout).not.toBe("");
  expect(existsSync("examples")).toBe(false);
});

test("your own file wins over the example", async () => {
  mkdirSync("examples");
  writeFileSync("examples/orders.pcap.gz", "This file is no capture of any kind.");
  const { code, stderr } = await kwire(["capture", "examples/orders.pcap.gz"]);
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.not.stringContaining(NOTE) });
});

test.each(["examples/missing.pcap", "examples/../package.json", "package.json"])("%s stays missing", async (path) => {
  const { stderr } = await kwire(["capture", path]);
  expect(stderr).toContain("no such file");
  expect(stderr).not.toContain(NOTE);
});

test("a file to write and the words of a program never lead into the package", () => {
  const path = "examples/orders.pcap.gz";
  const command = new Command().argument("[command...]").option("--write <file>");
  usePackagedExamples(command.parse(["--write", path, path], { from: "user" }), {} as Terminal);
  expect([command.opts().write, command.processedArgs]).toEqual([path, [[path]]]);
});

test("the examples' schemas only go with an example's file", async () => {
  writeFileSync("mine.pcap.gz", readFileSync(join(ROOT, "examples/orders.pcap.gz")));
  const read = (file: string) => kwire(["capture", file, "--records", "--registry", "examples/schemas"]);
  expect((await read("examples/orders.pcap.gz")).code).toBe(0);
  expect(await read("mine.pcap.gz")).toMatchObject({ code: 1, stderr: expect.not.stringContaining(NOTE) });
});
