import { expect } from "vitest";
import { TappedProgram } from "../../../src/cli/commands/tap/program.ts";
import { posixTest } from "../../posix.ts";

async function startSleeper() {
  const notes: string[] = [];
  const program = new TappedProgram(["sleep", "90"], (line) => notes.push(line));
  return { program, notes, ...(await program.start({})) };
}

posixTest("a program starts again at most 10 times", async () => {
  const { program, notes, exitCode } = await startSleeper();
  const killer = setInterval(() => program.kill(), 5);
  expect(await exitCode.finally(() => clearInterval(killer))).toBe(137);
  expect(notes.slice(9)).toEqual([
    "A rule killed the program. It starts again, with KWIRE_RESTARTS=10.",
    "The tap gives up after 10 restarts. Add times=1 to the rule with kill.",
  ]);
});

posixTest("a killed program doesn't start again after Ctrl-C", async () => {
  const { program, notes, exitCode } = await startSleeper();
  program.kill();
  process.listeners("SIGINT").at(-1)!("SIGINT");
  expect([await exitCode, notes]).toEqual([137, ["\nThe program got SIGINT. A second one kills it."]]);
});
