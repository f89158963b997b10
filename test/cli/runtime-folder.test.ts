import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { nameDraft } from "../../src/cli/io/output-file.ts";
import { readPackagedRuntime } from "../../src/cli/io/packaged-runtime.ts";
import { applyUpdate, planUpdate } from "../../src/cli/io/runtime-folder.ts";
import { listFilesBelow } from "../../src/live/folders/index.ts";
import { posixTest } from "../posix.ts";
import { kwire } from "./run.ts";

const OLD = { "index.js": "one\n", "lib/old.js": "old\n" };
const NEW = { "index.js": "two\n", "types/new.d.ts": "new\n" };
let root: string;
let out: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "kwire-runtime-"));
  out = join(root, "runtime");
});
afterEach(() => rmSync(root, { recursive: true }));

const write = (runtime: Record<string, string>) => applyUpdate(out, planUpdate(out, runtime));
const readAll = (folder: string) =>
  Object.fromEntries(listFilesBelow(folder).map((path) => [path, readFileSync(join(folder, path), "utf8")]));

function expectRefusal(path: string): void {
  const before = readAll(root);
  expect(() => write(NEW)).toThrow(`${join(out, path)}: expected a file that kwire wrote`);
  expect(readAll(root)).toEqual(before);
}

test("an update replaces and removes the files of another release, and keeps yours", () => {
  write(OLD);
  writeFileSync(join(out, "notes.md"), "mine");
  write(NEW);
  expect(readAll(out)).toEqual({ ...NEW, "notes.md": "mine", "kwire-files.json": expect.any(String) });
  expect(planUpdate(out, NEW)).toEqual({ writes: new Map(), removals: [], refusal: undefined });
});

test("the leftovers of an interrupted first run block no other", () => {
  mkdirSync(join(out, "types"), { recursive: true });
  writeFileSync(join(out, "index.js"), NEW["index.js"]);
  writeFileSync(nameDraft(join(out, "types/new.d.ts")), "n");
  write(NEW);
  expect(readAll(out)).toEqual({ ...NEW, "kwire-files.json": expect.any(String) });
});

test("an update keeps an old file that you changed", () => {
  write(OLD);
  writeFileSync(join(out, "lib/old.js"), "mine");
  write(NEW);
  expect(readAll(out)["lib/old.js"]).toBe("mine");
});

test("an interrupted update can be repeated", () => {
  write(OLD);
  writeFileSync(join(out, "index.js"), NEW["index.js"]);
  write(NEW);
  expect(readAll(out)).toMatchObject(NEW);
});

test("Windows line endings aren't a change", () => {
  write(OLD);
  for (const [path, text] of Object.entries(readAll(out)))
    writeFileSync(join(out, path), text.replaceAll("\n", "\r\n"));
  expect(planUpdate(out, OLD).writes.size).toBe(0);
  write(NEW);
  expect(readAll(out)).toMatchObject(NEW);
});

test.each(["index.js", "client.js", "kwire-files.json"])("the first run refuses a folder with %s", (path) => {
  mkdirSync(out);
  writeFileSync(join(out, path), "{}");
  expect(() => write(NEW)).toThrow(`${out}: expected an empty folder, or one with a valid kwire-files.json`);
  expect(readAll(out)).toEqual({ [path]: "{}" });
});

test.each(["index.js", "types"])("an update refuses your file %s", (path) => {
  write(OLD);
  writeFileSync(join(out, path), "mine");
  expectRefusal(path);
});

test("an update refuses a folder in the place of a new file", () => {
  write(OLD);
  mkdirSync(join(out, "types/new.d.ts"), { recursive: true });
  expectRefusal("types/new.d.ts");
});

posixTest("an update doesn't write through a link", () => {
  write(OLD);
  symlinkSync(root, join(out, "types"));
  expectRefusal("types");
  rmSync(join(out, "index.js"));
  symlinkSync(join(root, "missing.js"), join(out, "index.js"));
  expectRefusal("index.js");
});

test("an update removes nothing outside the folder", () => {
  write({ ...OLD, "../outside.js": "mine" });
  write(NEW);
  expect(readAll(root)["outside.js"]).toBe("mine");
});

test("without a build, the error says what to run", () => {
  const hint = expect.stringContaining("npm run build -- --package");
  expect(() => readPackagedRuntime(join(root, "runtime.json"))).toThrow(expect.objectContaining({ hint }));
});

test.each([
  ["runtime", "../runtime/index.js"],
  ["codecs/runtime", "./runtime/index.js"],
])("with the runtime in %s, codecs import %s", async (runtime, module) => {
  const codecs = join(root, "codecs");
  await kwire(["generate", "ts", "--out", codecs, "--messages", "Heartbeat:4", "--runtime", join(root, runtime)]);
  expect(readAll(codecs)["heartbeat-request.ts"]).toContain(`} from "${module}";`);
});

test("an empty name, or one folder for codecs and runtime, is a usage error", async () => {
  expect((await kwire(["generate", "runtime", "--out", ""])).code).toBe(2);
  for (const runtime of ["", out])
    expect((await kwire(["generate", "ts", "--out", out, "--runtime", runtime])).code).toBe(2);
  expect(readAll(root)).toEqual({});
});

test("a path with .. is checked where it is written", () => {
  mkdirSync(out);
  writeFileSync(join(out, "index.js"), "mine");
  const detour = `${root}/missing/../runtime`;
  expect(() => applyUpdate(detour, planUpdate(detour, NEW))).toThrow("Nothing was written");
  expect(readAll(out)).toEqual({ "index.js": "mine" });
});

test("the error counts the other changed files", () => {
  write(NEW);
  for (const path of Object.keys(NEW)) writeFileSync(join(out, path), "formatted");
  expect(() => write(NEW)).toThrow(/index\.js: expected a file that kwire wrote, .* 1 more file\./);
});
