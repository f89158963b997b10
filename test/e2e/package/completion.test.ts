import { spawn } from "node:child_process";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { copyInstalledProject } from "./installed-project.ts";

const SHELLS = [
  { shell: "bash", args: ["--norc", "-i"], setup: "source <(kwire completion bash)" },
  {
    shell: "zsh",
    args: ["-f", "-i"],
    setup: "bindkey -e; autoload compinit; compinit -u; source <(kwire completion zsh)",
  },
  { shell: "fish", args: ["--no-config", "-i"], setup: "kwire completion fish | source" },
];

/** What you type before Tab, and the words of the line after it. */
const LINES = [
  ["kwire cap", "kwire capture"],
  ["kwire capture bro", "kwire capture broker.pcap"],
  ["kwire capture two", "kwire capture two words.pcap"],
  ["kwire capture broker.pcap --client", "kwire capture broker.pcap --client-id"],
  ["kwire capture broker.pcap --api Vo", "kwire capture broker.pcap --api Vote"],
  ["kwire capture broker.pcap --api=Vo", "kwire capture broker.pcap --api=Vote"],
  ["kwire capture broker.pcap --topic bro", "kwire capture broker.pcap --topic bro"],
  ["kwire errors NOT_LEADER", "kwire errors NOT_LEADER_OR_FOLLOWER"],
  ["kwire send --to localhost:9092 --preset r", "kwire send --to localhost:9092 --preset realistic"],
  ["kwire schema ch", "kwire schema check"],
];

let folder: string;

beforeAll(() => {
  folder = copyInstalledProject();
  for (const name of ["broker.pcap", "two words.pcap"]) writeFileSync(join(folder, name), "");
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test.for(SHELLS)("Tab completes the installed command in $shell", async ({ shell, args, setup }) => {
  const PATH = [join(folder, "node_modules/.bin"), process.env.PATH].join(delimiter);
  // Python gives the shell a terminal.
  const child = spawn("python3", ["-c", "import pty, sys; pty.spawn(sys.argv[1:])", shell, ...args], {
    cwd: folder,
    env: { PATH, HOME: folder, TERM: "xterm", COLUMNS: "200" },
  });
  onTestFinished(() => void child.kill());
  let screen = "";
  child.stdout.on("data", (chunk) => {
    screen += chunk;
  });
  /** Types keys, goes to the start of the line, and lets the shell print that line instead of running it. */
  const lineAfter = async (keys: string): Promise<string> => {
    const printed = (): string | undefined => /<<([^<>]*) >>/.exec(screen)?.[1];
    screen = "";
    child.stdin.write(`${keys}\x01printf '%s' '<' '<'; printf '%s ' \x05; printf '%s' '>' '>'\r`);
    await expect.poll(printed).toBeDefined();
    return printed()!;
  };
  await lineAfter("started");
  child.stdin.write(`${setup}\r`);
  await lineAfter("loaded");
  for (const [typed, completed] of LINES) expect(await lineAfter(`${typed}\t`)).toBe(completed);
  // Ctrl-U clears the line.
  await lineAfter('kwire capture "$(touch ran)" --client\t\x15cleared');
  expect(existsSync(join(folder, "ran"))).toBe(false);
});
