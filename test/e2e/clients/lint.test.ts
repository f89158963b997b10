// Lints the languages that `npm run check` can't, because it only needs Node.
import { spawnSync } from "node:child_process";
import { globSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../../../scripts/lib/repository.mjs";
import { installWithPip, run } from "./install.ts";

function listSources(extension: string): string[] {
  const pattern = `{adapters,bench,examples,scripts,test}/**/*.${extension}`;
  const files = globSync(pattern, { cwd: ROOT, exclude: ["**/node_modules"] });
  expect(files).not.toEqual([]);
  return files;
}

function expectNoFindings(linter: string, args: string[]): void {
  const { error, status, stdout, stderr } = spawnSync(linter, args, { cwd: ROOT, encoding: "utf8" });
  if (error) throw error;
  expect({ status, stdout }, stderr).toEqual({ status: 0, stdout: "" });
}

test("gofmt changes no Go file", async () => {
  const { stdout: goRoot } = await run("go", ["env", "GOROOT"]);
  expectNoFindings(join(goRoot.trim(), "bin/gofmt"), ["-d", ...listSources("go")]);
});

// The benchmark's sarama adapter only compiles inside that library.
test.each(globSync(["adapters/*/*.go", "bench/codecs/kafka-go.go"], { cwd: ROOT }))("go vet accepts %s", (file) => {
  expectNoFindings("go", ["vet", "-C", "test/e2e/troubleshoot/advice/clients", join(ROOT, file)]);
});

test("actionlint accepts each workflow", () => {
  expectNoFindings("go", [
    "run",
    "github.com/rhysd/actionlint/cmd/actionlint@v1.7.12",
    ...globSync(".github/workflows/*.yml", { cwd: ROOT }),
  ]);
});

test("Ruff accepts each Python file", async () => {
  const ruff = join(await installWithPip("ruff", ["ruff==0.17.9"]), "bin/ruff");
  const rules = ["--target-version=py314", "--select=E4,E7,E9,F"];
  expectNoFindings(ruff, ["check", "--quiet", "--isolated", "--no-cache", ...rules, ...listSources("py")]);
});

test("rustfmt changes no Rust file", () => {
  const style = "max_width=120,use_small_heuristics=Max";
  expectNoFindings("rustfmt", ["--check", "--edition=2024", "--config", style, ...listSources("rs")]);
});
