// Crosses sound inputs with every view. No view may call them damaged, or show a value that it promises to hide.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { COMPRESSION_TYPES, loadCodecs } from "../../../src/core/compression/index.ts";
import { kwire } from "../run.ts";
import { CAPTURES, type Input, readCapture, readFetchResponse, readSegment, SEGMENTS } from "./inputs.ts";
import { judge } from "./judge.ts";
import { listArguments, runView, VIEWS } from "./views.ts";

/** Known faults, by the name of the input that has them or whose copy has them. Each must still occur. */
const EXCEPTIONS: Readonly<Record<string, readonly RegExp[]>> = {
  // Four Fetch requests have an unknown tag, and a tagged field with its default. `--write` overwrites their whole body.
  "sweep-full": [
    /^copy of sweep-full: .* exit code 1$/,
    /^copy of sweep-full: .* error mark: .*(Fetch.*|exchange \d+: )malformed request/,
    /^copy of sweep-full: diagnose FILE: step capture FILE --tree 28: error mark/,
    // Its client also sends versions that Kafka 4.4 doesn't have.
    /sweep-full: capture FILE --upgrade-to 4\.4: exit code 3$/,
  ],
};

const folder = mkdtempSync(join(tmpdir(), "kwire-crossing-"));
beforeAll(() => loadCodecs());
afterAll(() => rmSync(folder, { recursive: true }));

/** Shows an input in each view, and then each copy that a view wrote. Returns the faults. */
async function cross(input: Input): Promise<string[]> {
  const faults: string[] = [];
  for (const view of VIEWS.filter(({ of }) => of.includes(input.kind))) {
    const copyPath = join(folder, `${input.name}-${VIEWS.indexOf(view)}.pcapng`);
    const hiddenValues = view.showsValues && input.kind !== "copy" ? [] : input.values;
    const demands = { path: input.path, hiddenValues, expected: view.expected?.(input) };
    for (const args of listArguments(view, input, copyPath)) {
      const found = await judge(args, await runView(view, input, args), demands);
      faults.push(...found.map((fault) => `${input.name}: ${view.line}: ${fault}`));
    }
    if (view.line.includes("COPY"))
      faults.push(...(await cross({ ...input, kind: "copy", name: `copy of ${input.name}`, path: copyPath })));
  }
  return faults;
}

async function expectSound(input: Input): Promise<void> {
  const faults = await cross(input);
  const exceptions = EXCEPTIONS[input.name] ?? [];
  const unexpected = faults.filter((fault) => !exceptions.some((exception) => exception.test(fault)));
  const outdated = exceptions.filter((exception) => !faults.some((fault) => exception.test(fault)));
  expect.soft(unexpected).toEqual([]);
  expect.soft(outdated, "remove these exceptions").toEqual([]);
}

test.each(CAPTURES)("%s, its copy and its frames are sound in every view", async (path) => {
  const [capture, ...frames] = await readCapture(path, folder);
  expect(frames).not.toEqual([]);
  for (const input of [capture!, ...frames]) await expectSound(input);
});

test.each(SEGMENTS)("%s is sound in every view", (path) => expectSound(readSegment(path, folder)));

test("a Fetch response with long values is sound in every view", () => expectSound(readFetchResponse(folder)));

test("the captures have every compression type", async () => {
  const types = new Set<string>();
  for (const path of CAPTURES) {
    const [capture] = await readCapture(path, folder);
    const { stdout } = await kwire(["capture", path, "--tree", capture!.treeNumbers[0]!]);
    types.add(/attributes int16 = \d+ \((\w+)/.exec(stdout)![1]!);
  }
  expect(types).toEqual(new Set(COMPRESSION_TYPES));
});

describe("the judge", () => {
  const path = "test/traffic/dissect/data/java-gzip.pcap.gz";
  const judgeCommand = async (args: string[], demands = {}, input?: Uint8Array): Promise<string[]> =>
    judge(args, await kwire(args, input), { path, hiddenValues: [], ...demands });

  test("finds the exit code and the error mark of a damaged batch", async () => {
    const segment = readFileSync("test/cli/logdir/java-gzip-0/00000000000000000000.log").fill(0, 61, 63);
    expect(await judgeCommand(["decode"], {}, segment)).toEqual(["exit code 1", expect.stringMatching(/^error mark/)]);
  });

  test.each(["--records", "--tree 10 --records", "--ndjson --records"])(
    "finds a value that %s shows",
    async (options) => {
      const [capture] = await readCapture(path, folder);
      const faults = await judgeCommand(["capture", path, ...options.split(" ")], { hiddenValues: capture!.values });
      expect(faults).toEqual([expect.stringMatching(/^hidden value/)]);
    },
  );

  test("finds a wrong answer", async () => {
    const faults = await judgeCommand(["explain", "0000000e 0012 0000 00000001 0004 64656d6f"], { expected: /^Fetch/ });
    expect(faults).toEqual([expect.stringMatching(/^wrong answer: ApiVersions request/)]);
  });

  test("finds a printed step that fails", async () => {
    const run = { stdout: `Evidence: kwire capture ${path} --tree 9999\n`, stderr: "", code: 0 };
    expect(await judge(["diagnose"], run, { path, hiddenValues: [] })).toContain(
      "step capture FILE --tree 9999: exit code 1",
    );
  });
});
