import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
import { prose, wrap } from "../../src/cli/io/wrap.ts";
import { kwire } from "./run.ts";

const SEGMENT = "test/cli/logdir/java-txn-0/00000000000000000002.log";
const HELP = ["", "show ", "encode ", "decode ", "capture ", "log ", "explain ", "compat "].map(
  (name) => `${name}--help`,
);
const COMMANDS = [
  ...HELP,
  ...["capture examples/broker.pcap.gz --tree 25", `log ${SEGMENT} --tree 3`, "explain 369295617", "show Vote 2"],
  ...["diff Fetch", "diff Fetch 12 13", "errors 35", "gotchas", "gotchas client-id", "compat 2.8 4.4", "list"],
];

async function printed(command: string, columns: number): Promise<string> {
  return stripVTControlCharacters((await kwire(command.split(" "), "", { isTTY: true, columns })).stdout);
}

describe.each([80, 120])("in %i columns", (columns) => {
  test.each([...COMMANDS, `log ${SEGMENT}`])("%s fits", async (command) => {
    const lines = (await printed(command, columns)).split("\n");
    expect(lines.filter((line) => line.length > columns)).toEqual([]);
  });
});

test.each(COMMANDS)("%s has the same words in a terminal and in a pipe", async (command) => {
  const { stdout, code } = await kwire(command.split(" "));
  expect(code).toBe(0);
  const hint = command.startsWith("show ") ? /\s*To see only the fields, add --fields\.(?=\n$)/ : /^/;
  expect((await printed(command, 80)).replace(hint, "").split(/[\s|]+/)).toEqual(stdout.split(/[\s|]+/));
});

test("JSON isn't wrapped", async () => {
  expect(await printed("show Vote 2 --schema", 40)).toBe((await kwire(["show", "Vote", "2", "--schema"])).stdout);
});

test.each([
  ["|   +-- correlation_id int32 [0x0008, 4B] echoed", "|   +-- correlation_id int32\n|   |     [0x0008, 4B] echoed"],
  [`v2 ${prose("Adds a flag for pre-votes to both messages.")}`, "v2 Adds a flag for pre-votes to both\n   messages."],
  ["id  The client ID is never a compact string", "id  The client ID is never a compact\n    string"],
  ["kwire show Vote 2 --tree  only the tree of fields", "kwire show Vote 2 --tree\n      only the tree of fields"],
])("a line continues under its last part (%#)", (line, expected) => {
  expect(wrap(line, 40)).toBe(expected);
});

test("in 80 columns, list keeps each API on one line", async () => {
  const narrow = (await kwire(["list"], "", { isTTY: true, columns: 80 })).stdout;
  expect(narrow).not.toMatch(/.{81}/);
  expect(narrow.replace(/ +/g, " ")).toBe((await kwire(["list"])).stdout.replace(/ +/g, " "));
});
