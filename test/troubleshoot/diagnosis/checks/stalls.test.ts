// kwire only offers a skip if the consumer has received a whole record.
import { describe, expect, test } from "vitest";
import { diagnose } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { beMember } from "../member.ts";
import { batch, range, Script, seal, verdictOf } from "../script.ts";

const diagnoseFile = (name: string) => diagnose(`test/troubleshoot/diagnosis/checks/data/${name}`);
const listOffsets = (commands: readonly string[]) => commands.map((text) => /--to-offset (\w+)/.exec(text)?.[1]);

/** Gives a batch more offsets than it has records, as compaction does. */
function compact(bytes: Buffer, offsetCount: number): Buffer {
  bytes.writeInt32BE(offsetCount - 1, 23);
  return seal(bytes);
}

/** A member fetches offset 7 again and again, and always gets these bytes. */
function stall(records: Uint8Array, version = 11) {
  const script = new Script();
  const app = beMember(script.connect("app"), { until: 12 }).commit(0.5, 7).speaks({ Fetch: version });
  for (const at of range(10)) app.fetch(1 + at, { offset: 7, end: 30, records });
  return script.finding();
}

describe("a stall", () => {
  const whole = batch({ offset: 7, count: 2, size: 200 });

  test.each([
    ["at whole records offers a skip", whole, /got records each time.*got offsets 7 to 8\./, ["OFFSET"]],
    ["before later records names those", batch({ offset: 10, count: 2 }), /got offsets 10 to 11\./, ["OFFSET"]],
    [
      "at the start of a batch blames the broker",
      whole.subarray(0, 99),
      /first 99 bytes of a batch of 200.*must return/,
      [],
    ],
    ["at a few bytes blames the broker", whole.subarray(0, 9), /first 9 bytes of a batch\. .*must return/, []],
    ["after the records of a compacted batch", compact(batch({ offset: 5, keys: ["a", "b"] }), 6), /no record/, ["11"]],
    ["at a compacted batch's record", compact(batch({ offset: 6, keys: ["a", "b"] }), 6), /got records/, ["OFFSET"]],
    ["at an empty batch", compact(batch({ offset: 7, count: 0, size: 61 }), 3), /up to 9, but has no record/, ["10"]],
    ["at an earlier batch blames the broker", batch({ offset: 5, count: 2 }), /end before offset 7/, []],
  ])("%s", async (_name, records, text, offsets) => {
    const { id, details, commands } = await stall(records);
    expect(id).toBe("stuck-consumer");
    expect(details.join(" ")).toMatch(text);
    expect(listOffsets(commands)).toEqual(offsets);
  });

  test.each([
    [2, /^Raise .*max\.partition\.fetch\.bytes/],
    [3, /^Correct the Fetch of broker/],
  ])("at the start of a batch in Fetch v%i says who must change", async (version, fix) => {
    expect((await stall(whole.subarray(0, 99), version)).fix).toMatch(fix);
  });
});

test.each([
  ["truncated-first-batch.pcap.gz", "problem stuck-consumer", []],
  ["compacted-tail.pcap.gz", "problem stuck-consumer", ["4"]],
  ["short-commit.pcapng.gz", "problem wrong-commits, note rebalance-storm", []],
])("%s gives %s, and skips no record", async (name, verdict, offsets) => {
  const { findings } = await diagnoseFile(name);
  expect(verdictOf(findings)).toBe(verdict);
  expect(findings.flatMap(({ commands = [] }) => listOffsets(commands)).filter(Boolean)).toEqual(offsets);
});

test.each([1, 0])(
  "a bad last record isn't taken for a commit that is one too low, after commits from %i on",
  async (first) => {
    const script = new Script();
    const app = beMember(script.connect("app"), { until: 30 }).read(1, 0, 20);
    for (const offset of range(20).slice(first)) app.commit(2 + offset / 100, offset);
    for (const at of range(6)) app.read(5 + 3 * at, 19, 1).commit(6 + 3 * at, 19);
    const { id, details, commands } = await script.finding();
    expect([id, listOffsets(commands)]).toEqual(["stuck-consumer", ["OFFSET"]]);
    expect(details.join(" ")).toContain("If it has handled the record, its commit is one too low.");
  },
);

describe("a consumer that restarts at an empty batch, and goes on after it,", () => {
  function restartBefore(records?: Uint8Array): Script {
    const script = new Script();
    const app = beMember(script.connect("app"), { until: 12 }).commit(0.5, 7);
    const end = records ? 30 : 10;
    const empty = { offset: 7, end, records: compact(batch({ offset: 7, count: 0, size: 61 }), 3) };
    for (const at of range(10))
      app.fetch(1 + at, empty).fetch(1.1 + at, { offset: 10, end, ...(records && { records }) });
    app.fetch(11, empty);
    return script;
  }

  test("may fail on the next record", async () => {
    const { fix, commands } = await restartBefore(batch({ offset: 10, count: 2 })).finding();
    expect(fix).not.toContain("library");
    expect(listOffsets(commands)).toEqual(["OFFSET"]);
  });

  test("isn't stuck if no record follows", async () => {
    expect(await restartBefore().verdict()).not.toContain("stuck-consumer");
  });
});

test("a consumer that has committed whole polls, and restarts at a bad last record, is stuck", async () => {
  const script = new Script();
  const app = beMember(script.connect("app"), { until: 30 }).read(1, 0, 10);
  app.commit(1.1, 0).commit(1.2, 1).commit(1.3, 10).read(2, 10, 10).commit(2.1, 19);
  for (const at of range(6)) beMember(script.connect("app"), { until: 30 }).read(5 + 3 * at, 19, 1);
  expect(await script.verdict()).toContain("problem stuck-consumer");
});
