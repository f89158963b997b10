import type { Command } from "commander";
import { expect, test } from "vitest";
import { Terminal } from "../../src/cli/io/terminal.ts";
import { wrapHelp } from "../../src/cli/io/wrap-help.ts";
import { createProgram } from "../../src/cli/program.ts";
import { kwire } from "./run.ts";

async function printHelp(command: string): Promise<string> {
  return (await kwire([command, "--help"], "", { columns: 80 })).stdout;
}

test("each row of an indented table starts a line, and continues in its column", async () => {
  expect(await printHelp("catalog")).toContain(`
  apis       what each API is for, how to use it, and which errors it returns
  schema     the message schema in Kafka's own format, with descriptions in
             "about"
  versions   for each version, the releases that have it, what it changed, its
             KIPs and its header version
  past       older forms of the schema
`);
});

test("the row with the longest name starts a line too", async () => {
  expect(await printHelp("compat")).toContain("its probable release\n--to HOST:PORT  the same for a live broker");
});

test("an example doesn't break inside quotes", async () => {
  expect(await printHelp("catalog")).toContain("--json |\n    jq '.messages[] | select(");
});

test("the tap's help leaves out the scenarios of older releases", async () => {
  const help = await printHelp("tap");
  expect(help).toContain("broker-restart chaos");
  expect(help).not.toContain("@");
});

test("the program's help fits on a screen, with one line for each common command", async () => {
  const lines = (await kwire(["--help"], "", { columns: 80 })).stdout.trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(40);
  expect(lines.filter((line) => line.length > 80 || /^ {17}\S/.test(line))).toEqual([]);
});

test.each([
  [[], /^Exit codes: /m],
  [["send"], /^ {2}--sasl /m],
  [["test", "cluster"], /^ {2}--tls-ca /m],
])("only the full help of %j has %s", async (path, pattern) => {
  expect((await kwire([...path, "--help"])).stdout).not.toMatch(pattern);
  expect((await kwire(["help", ...path, "--all"])).stdout).toMatch(pattern);
  expect((await kwire([...path, "--help", "--all"])).stdout).toMatch(pattern);
});

test.each(["show", "send", "tap"])("the help of %s has its examples before its options", async (command) => {
  expect((await printHelp(command)).match(/^(?:Examples|Options):$/gm)).toEqual(["Examples:", "Options:"]);
});

test("every help fits 80 columns", async () => {
  const listPaths = (command: Command): string[][] => [
    [],
    ...command.commands.flatMap((child) => listPaths(child).map((path) => [child.name(), ...path])),
  ];
  const { stdin, stdout, stderr } = process;
  const paths = listPaths(await createProgram(new Terminal({ stdin, stdout, stderr, colours: false }), undefined));
  expect(paths).toContainEqual(["test", "cluster"]);
  for (const path of paths) {
    const help = await kwire(["help", ...path, "--all"], "", { columns: 80 });
    expect(help.stdout.split("\n").filter((line) => line.length > 80)).toEqual([]);
  }
});

test.each([
  [80, "--set 'groupsNames[0]=test' \\\n    --allow-changes\n"],
  [50, "  kwire send DeleteGroups --to localhost:9092 \\\n    --set 'groupsNames[0]=test' --allow-changes\n"],
  [89, "  kwire send DeleteGroups --to localhost:9092 --set 'groupsNames[0]=test' --allow-changes\n"],
])("in %i columns, a long example continues after a backslash", async (columns, example) => {
  expect((await kwire(["send", "--help"], "", { columns })).stdout).toContain(example);
});

test("a long example with a comment also continues after a backslash", async () => {
  expect((await kwire(["generate", "ts", "--help"], "", { columns: 80 })).stdout).toContain(`
  kwire generate ts --out src/kafka \\
    --messages ApiVersions:3,Metadata:12,Fetch:12 --check
      exit code 1 if a file is out of date
`);
});

test.each([
  ["  kwire list | jq '.a | .b'", 16, "  kwire list |\n    jq '.a | .b'"],
  ["  kwire list | jq '.a | .b'", 15, "  kwire list |\n    jq '.a |\n    .b'"],
  ["  kwire show ApiVersions", 15, "  kwire show ApiVersions"],
])("the example %j only breaks where it still runs, in %i columns", (example, columns, wrapped) => {
  expect(wrapHelp(`Examples:\n${example}`, columns)).toBe(`Examples:\n${wrapped}`);
});

test("kwire version prints the version", async () => {
  expect((await kwire(["version"])).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
});
