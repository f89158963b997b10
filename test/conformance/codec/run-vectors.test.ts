import { expect, test, vi } from "vitest";
import { runCodecChecks } from "../../../src/conformance/codec/run-vectors.ts";
import { AdapterProcess } from "../../../src/conformance/shared/adapter-process.ts";
import { chooseVectorSets } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";

/** What an adapter does with a vector. Undefined means that it returns the same bytes. */
type Reaction = object | "exit" | "hang" | undefined;

/** Runs the plain vector and `max/throttleTimeMs`. The adapter replies at once, so the timeout can be 0. */
async function run(react: (id: string) => Reaction, messages = ["HeartbeatResponse:1"]): Promise<string[]> {
  const start = vi.spyOn(AdapterProcess, "start").mockImplementation(async (_, onLine) => {
    const adapter = { kill() {}, readStderr: (): string[] => [] } as AdapterProcess;
    adapter.sendLines = (lines) => {
      for (const { id, hex } of lines as { id: string; hex: string }[]) {
        const reaction = react(id) ?? { hex };
        if (reaction === "hang") return;
        if (reaction === "exit") adapter.exitCode = 3;
        else adapter.badOutput = onLine({ id, ...reaction }, "");
        if (adapter.exitCode || adapter.badOutput) return adapter.onStop();
      }
    };
    return adapter;
  });
  const outcomes: string[] = [];
  await runCodecChecks(chooseVectorSets(defaultCatalog(), { messages }), {
    command: [],
    timeoutMs: 0,
    signal: new AbortController().signal,
    jobs: 1,
    isWanted: ({ id }) => id.endsWith("max/throttleTimeMs"),
    onResult: ({ result, deviation }) => outcomes.push(deviation ? `${result}: ${deviation.reason}` : result),
  }).finally(() => start.mockRestore());
  return outcomes;
}

test.each<[string, Reaction, string[]]>([
  ["max", undefined, ["pass"]],
  ["max", "exit", ["fail: The adapter ended with exit code 3."]],
  ["plain", { absent: true }, ["absent"]],
  [
    "v1/response/plain",
    "exit",
    ["fail: The adapter ended with exit code 3.", "skipped: The plain vector of this version failed."],
  ],
])("at the vector %s, the adapter reacts with %j", async (vector, reaction, expected) => {
  expect(await run((id) => (id.includes(vector) ? reaction : undefined))).toEqual(expected);
});

test("after two hangs, similar vectors are skipped", async () => {
  const hang = "fail: The adapter didn't reply within 0 s.";
  const messages = [1, 2, 3].map((version) => `HeartbeatResponse:${version}`);
  expect(await run((id) => (id.includes("max") ? "hang" : undefined), messages)).toEqual([
    hang,
    hang,
    "skipped: Similar vectors crashed or hung the adapter.",
  ]);
});

test("a crash fails even if it doesn't happen again", async () => {
  const reactions: Reaction[] = [undefined, "exit"];
  expect(await run(() => reactions.shift())).toEqual([
    expect.stringMatching(/^fail: .* not when it got the vectors one by one/),
  ]);
});

test.each<[Reaction, string]>([
  ["exit", "ended with exit code 3, before its first reply"],
  ["hang", "It must flush its output"],
  [{}, 'expected "hex", "value", "error" or "absent"'],
  [{ id: "x" }, 'expected the "id" of a vector'],
  [{ hex: "abc" }, '"hex": expected two hex digits'],
  [{ error: 1 }, '"error": expected text'],
  [{ encodeError: 1 }, '"encodeError": expected text'],
])("an adapter that always reacts with %j breaks the contract", async (reaction, message) => {
  await expect(run(() => reaction)).rejects.toThrow(message);
});
