import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../../scripts/lib/repository.mjs";
import { filesBelow, readText } from "../source-file.ts";

function compile(...args: string[]): string {
  return spawnSync(process.execPath, ["node_modules/typescript/bin/tsc", ...args], { cwd: ROOT, encoding: "utf8" })
    .stdout;
}

test("the type check for browsers refuses what they lack, and nothing else", () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "kwire-types-"));
  const lines = [
    'new Map().getOrInsert("key", 1);',
    'Buffer.from("00", "hex");',
    "new DisposableStack();",
    "using nothing = null; console.log(nothing);",
    'Uint8Array.fromHex(RegExp.escape("00")).values().map(String);',
    "export {};",
  ];
  writeFileSync(join(folder.path, "page.ts"), lines.join("\n"));
  // With the real files, because a package that they import could bring in other types.
  const config = { extends: `${ROOT}tsconfig.browser.json`, files: ["page.ts"] };
  writeFileSync(join(folder.path, "tsconfig.json"), JSON.stringify(config));
  const errors = compile("-p", folder.path).trim().split("\n");
  expect(errors.map((error) => /(?:Property|name|type) '(\w+)'/.exec(error)?.[1]).sort()).toEqual([
    "Buffer",
    "Disposable",
    "DisposableStack",
    "getOrInsert",
  ]);
});

test("the type check for browsers covers each script and worker of the site", () => {
  const checked = compile("-p", "tsconfig.browser.json", "--listFilesOnly");
  const scripts = filesBelow("site/src", /\.(?:astro|ts)$/).flatMap((file) =>
    Array.from(readText(file).matchAll(/(?:<script src=|new Worker\(new URL\()"([^"]+)"/g), ([, path]) =>
      posix.join(file, "..", path!),
    ),
  );
  expect(scripts).toContain("site/src/workbench/recognition-worker.ts");
  expect(scripts.filter((script) => !checked.includes(script))).toEqual([]);
});
