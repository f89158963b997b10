import { afterEach, expect, test, vi } from "vitest";
import { readAdapterOptions } from "../../../src/cli/commands/conformance/adapter-options.ts";
import { showProgress } from "../../../src/cli/commands/conformance/progress.ts";
import { listSome } from "../../../src/cli/commands/conformance/report-parts.ts";
import type { Terminal } from "../../../src/cli/io/terminal.ts";
import { commandLine } from "../../../src/conformance/shared/index.ts";
import { kwire } from "../run.ts";

afterEach(() => vi.useRealTimers());

test.each(["broker", "client", "codec"])("the help of test %s has only its own flags and examples", async (subject) => {
  const { stdout } = await kwire(["test", subject, "--help"], "", { columns: 80 });
  await expect(stdout).toMatchFileSnapshot(`golden/help-${subject}.txt`);
});

// Each row has flags that are refused, and similar ones that are accepted.
test.each([
  ["client --explore 25h", "client --explore 24h", "expected a time such as 90s, 5m or 8h, up to 24h"],
  ["client --explore 1441m", "client --explore 1440m", "up to 24h"],
  ["client --explore 0s", "client --explore 0.5s", "up to 24h"],
  [
    "client --explore 1s --seed 1234567890123456",
    "client --explore 1s --seed 123456789012345",
    "expected an integer of up to 15 digits",
  ],
  ["client --explore 1s --seed 1x", "client --explore 1s --seed 0", "expected an integer of up to 15 digits"],
  ["client --jobs 65", "client --jobs 64", "expected a number from 1 to 64"],
  ["client --jobs 0", "client --jobs 1", "expected a number from 1 to 64"],
  ["client --explore 1s --case a.case", "client --explore 1s", "--case"],
  ["client --explore 1s --serve", "client --serve", "--serve"],
  ["client a.case", "client -- node a.case", "kwire test client --list --case a.case"],
  ["client --release 4.0", "client --timeout 5", "unknown option '--release'"],
  ["broker --save a", "client --save a", "unknown option '--save'"],
  ["client --to a:1", "client", "unknown option '--to'"],
  [
    "client --skip zzzzzzzz",
    "client --skip CONSUMER/sticky,,producer",
    '--skip: no check matches "zzzzzzzz". --list prints the IDs',
  ],
])("test refuses %s, and accepts %s", async (wrong, right, reason) => {
  const list = (flags: string) => kwire(["test", ...flags.split(" ").toSpliced(1, 0, "--list")]);
  expect(await list(wrong)).toMatchObject({ code: 2, stderr: expect.stringContaining(reason) });
  expect(await list(right)).toMatchObject({ code: 0, stderr: "" });
});

test.each([
  ["test broker localhost:1 --suite 9", "unknown option '--suite'"],
  ["test broker localhost:1 --write", "unknown option '--write'"],
  ["test client --suite 3 -- node", "unknown option '--suite'"],
  ["test codec --suite 2 -- node", "unknown option '--suite'"],
  ["generate vectors --out vectors --suite 2", "unknown option '--suite'"],
])("%s is an ordinary wrong call", async (words, message) => {
  expect(await kwire(words.split(" "))).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});

test("an adapter gets 30 seconds by default, and any time in a debugger", () => {
  const timeouts = [{}, { serve: true }, { serve: true, timeout: 2 }].map(
    (flags) => readAdapterOptions([], { ...flags, subject: "client", testWords: [] }).timeoutMs,
  );
  expect(timeouts).toEqual([30_000, Infinity, 2000]);
});

test.each([true, false])("with a status line: %s, progress counts failures and timeouts", (hasStatusLine) => {
  vi.useFakeTimers();
  const [statuses, notes]: string[][] = [[], []];
  const terminal = {
    showStatus: (line: string) => hasStatusLine && statuses!.push(line) > 0,
    note: (line: string) => notes!.push(line),
  };
  const report = showProgress(terminal as unknown as Terminal);
  for (const result of ["pass", "fail", "timeout", "note"]) {
    vi.advanceTimersByTime(2500);
    report({ result }, 4);
  }
  const lines = [
    "1 of 4 checks, 0 failed",
    "2 of 4 checks, 1 failed",
    "3 of 4 checks, 1 failed, 1 timed out",
    "4 of 4 checks, 1 failed, 1 timed out",
  ];
  // Without one, a line is printed every five seconds.
  expect([statuses, notes]).toEqual(hasStatusLine ? [lines, []] : [[], [lines[1], lines[3]]]);
});

test("progress is updated at most a thousand times", () => {
  const showStatus = vi.fn(() => true);
  const report = showProgress({ showStatus } as unknown as Terminal);
  for (let done = 0; done < 3000; done++) report({ result: "pass" }, 3000);
  expect(showStatus).toHaveBeenCalledTimes(1000);
});

test("a list names five, and counts the others", () => {
  expect([listSome([..."abcde"]), listSome([..."abcdef"])]).toEqual(["a, b, c, d, e", "a, b, c, d, e and 1 more"]);
});

test("a command quotes each word that a shell would change", () => {
  expect(commandLine(["a-b=c:1/d.e", "a b", "*/x", "x;", "it's", ""])).toBe(
    "kwire a-b=c:1/d.e 'a b' '*/x' 'x;' 'it'\\''s' ''",
  );
});

test("test client --serve needs no adapter, so it gets as far as choosing the check", async () => {
  const { stderr } = await kwire(["test", "client", "--serve", "--only", "no-such-check"]);
  expect(stderr).toMatchInlineSnapshot(`
    "--only: no check matches "no-such-check". --list prints the IDs
      see kwire test client --help
    "
  `);
});
