import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { runPipeline } from "./cli/pipeline.ts";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const text = readFileSync(`${ROOT}README.md`, "utf8");

function blocks(language: string): string[] {
  return [...text.matchAll(new RegExp(`\`\`\`${language}\\n([\\s\\S]*?)\`\`\``, "g"))].map(([, block]) => block!);
}

const commands = blocks("sh").flatMap((block) => block.trim().split("\n"));

test.each(commands)("%s", async (command) => {
  expect(await runPipeline(command)).not.toBe("");
});

test("the first command prints in a shell what README.md shows", () => {
  const [, command, output] = /^\$ (.*)\n([\s\S]*)$/.exec(blocks("console")[0]!)!;
  expect(execFileSync("bash", ["-o", "pipefail", "-c", command!], { cwd: ROOT, encoding: "utf8" })).toBe(output);
});

test.each([
  { module: "kafka-wire", source: "public", output: "demo undefined\nApiVersionsRequest message v0" },
  { module: "kafka-wire/messages", source: "messages", output: "orders\n" },
])("the example of $module runs", ({ module, source, output }) => {
  const file = `${ROOT}test/readme-example.generated.ts`;
  const example = blocks("ts").find((block) => block.includes(`"${module}"`))!;
  writeFileSync(file, example.replace(`"${module}"`, `"../src/${source}/index.ts"`));
  try {
    expect(execFileSync(process.execPath, [file], { encoding: "utf8" })).toContain(output);
  } finally {
    rmSync(file);
  }
});
