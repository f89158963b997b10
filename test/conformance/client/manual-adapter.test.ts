import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { ManualAdapter } from "../../../src/conformance/client/manual-adapter.ts";

afterEach(() => vi.useRealTimers());

/** Appends each piece to the file of events, and lets the adapter read it. */
function play(...pieces: string[]) {
  vi.useFakeTimers();
  const lines: object[] = [];
  const onJob = vi.fn();
  const adapter = new ManualAdapter({ onJob, onExchange() {} }, (line) =>
    "wrong" in line ? "expected no such key" : void lines.push(line),
  );
  adapter.sendJob({ action: "produce" });
  const [text, files] = onJob.mock.lastCall!;
  expect([text, readFileSync(files.job, "utf8")]).toEqual(['{"action":"produce"}', '{"action":"produce"}\n']);
  for (const piece of pieces) {
    appendFileSync(files.events, piece);
    vi.advanceTimersByTime(50);
  }
  adapter.kill();
  expect([existsSync(files.job), vi.getTimerCount(), adapter.readStderr()]).toEqual([false, 0, []]);
  return { lines, badOutput: adapter.badOutput };
}

test("--serve reads each whole event once, and ignores a debugger's output", () => {
  const { lines, badOutput } = play(
    '-> print({"event": x})\n{"a":1}\n(Pdb) {"event":',
    '"a"}\r\n',
    '{"event":"b"}\n{"event":"c"}',
    "",
  );
  expect([lines, badOutput]).toEqual([[{ event: "a" }, { event: "b" }], undefined]);
});

test.each([
  ["a wrong event", '{"event":"a","wrong":1}\n', 'expected no such key. The adapter printed {"event":"a","wrong":1}'],
  ["a line that is too long", "x".repeat(2 << 20), "the adapter printed a line of more than 2 MB"],
  ["a line that just fits", `${"x".repeat((2 << 20) - 1)}\n`, undefined],
])("--serve judges %s", (_, text, reason) => {
  expect(play(text).badOutput).toBe(reason);
});
