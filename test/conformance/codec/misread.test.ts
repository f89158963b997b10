// A decoder that loses its place in a message fails many vectors, for reasons that have nothing to do with them.
import { expect, test, vi } from "vitest";
import { listCodecCases } from "../../../src/cli/commands/conformance/codec/codec-junit.ts";
import { describeCodec } from "../../../src/cli/commands/conformance/codec/codec-overview.ts";
import { CodecReport } from "../../../src/conformance/codec/index.ts";
import { AdapterProcess } from "../../../src/conformance/shared/adapter-process.ts";
import { chooseVectorSets, toPortableValue } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";

type Decode = (bytes: Buffer, id: string) => object;

/** Runs a decoder, whose errors are replies. It returns the causes of failures, and those of the plain vectors' notes. */
async function run(messages: string[], decode: Decode) {
  using _start = vi.spyOn(AdapterProcess, "start").mockImplementation(async (_, onLine) => {
    const adapter = { kill() {}, readStderr: (): string[] => [] } as AdapterProcess;
    adapter.sendLines = (lines) => {
      for (const { id, hex } of lines as { id: string; hex: string }[])
        try {
          onLine({ id, ...decode(Buffer.from(hex, "hex"), id) }, "");
        } catch (error) {
          onLine({ id, error: (error as Error).message }, "");
        }
    };
    return adapter;
  });
  const sets = chooseVectorSets(defaultCatalog(), { messages });
  const report = new CodecReport({ command: ["codec"], timeoutMs: 0, save: undefined }, defaultCatalog(), sets, []);
  await report.run(new AbortController().signal);
  const causes = report.findCauses();
  const failures = causes.filter(({ checks }) => checks[0].result === "fail");
  const notes = causes.filter(({ checks }) => checks[0].result === "note" && checks[0].vector.change === "plain");
  return {
    failures,
    rules: [...new Set(failures.map(({ ruleId }) => ruleId))],
    notes,
    json: report.toJson(),
    junit: listCodecCases(report),
    entries: describeCodec(report, 80).entries,
  };
}

/** Reads ListOffsetsResponse v4 without `leaderEpoch`, the last field of a partition. */
function forgetLeaderEpoch(bytes: Buffer): object {
  let position = 0;
  const take = (length: number): Buffer => {
    if (length < 0 || position + length > bytes.length) throw new Error(`can't read ${length} bytes`);
    position += length;
    return bytes.subarray(position - length, position);
  };
  const readInt32 = () => take(4).readInt32BE();
  const readInt64 = () => `${take(8).readBigInt64BE()}`;
  const readArray = (readElement: () => object): object[] => {
    const elements: object[] = [];
    for (let count = readInt32(); count > 0; count--) elements.push(readElement());
    return elements;
  };
  const readPartition = () => ({
    partitionIndex: readInt32(),
    errorCode: take(2).readInt16BE(),
    timestamp: readInt64(),
    offset: readInt64(),
  });
  const readTopic = () => ({ name: take(take(2).readInt16BE()).toString(), partitions: readArray(readPartition) });
  return { value: { throttleTimeMs: readInt32(), topics: readArray(readTopic) } };
}

/** Decodes correctly, but leaves a field out of its value, and rejects negative numbers. By default, it needs no last byte. */
function dropAndRejectNegative(
  messages: string[],
  field: string,
  { hasRoundTrip = false, readsToEnd = false } = {},
): Decode {
  const sets = chooseVectorSets(defaultCatalog(), { messages });
  return (sent, id) => {
    const bytes = id.endsWith("invalid-truncated") && !readsToEnd ? Buffer.concat([sent, Buffer.of(0)]) : sent;
    const { value, error } = sets.find(({ vectors }) => vectors.some((vector) => vector.id === id))!.read(bytes);
    if (error || id.includes("/negative/")) throw new Error("out of range");
    const json = JSON.stringify(toPortableValue(value), (key, inner) => (key === field ? undefined : inner));
    return { value: JSON.parse(json), ...(hasRoundTrip && { hex: bytes.toString("hex") }) };
  };
}

test("the failures after a misread plain vector are one cause, which names the first value that kwire can't find", async () => {
  const { failures, json, junit, entries } = await run(
    ["ListOffsetsResponse:4", "ListOffsetsResponse:5"],
    forgetLeaderEpoch,
  );
  expect(failures).toMatchObject([{ messages: ["ListOffsetsResponse v4-5"] }]);
  expect(new Set(failures[0]!.checks.map(({ vector }) => vector.path)).size).toBeGreaterThan(1);
  const story = expect.stringContaining("kwire can't find `topics[0].partitions[0].leaderEpoch`");
  expect(entries).toMatchObject([
    { title: expect.stringContaining("may not read exactly the fields"), explanation: story },
  ]);
  expect(junit[0]!.result).toMatchObject({ details: expect.stringMatching(/each untagged field.*leaderEpoch/s) });
  expect(json).toMatchObject({
    causes: expect.arrayContaining([expect.objectContaining({ ruleId: "exact-fields", story })]),
  });
});

test.each([
  ["is the last", "port", {}, "exact-fields"],
  ["comes before one that the codec has read", "host", {}, "integer-range"],
  ["is in the codec's round trip", "port", { hasRoundTrip: true }, "integer-range"],
  ["is the last, but the codec reads to the end", "port", { readsToEnd: true }, "integer-range"],
])("if the missing value %s, a failure gets its rule by that", async (_, field, habits, ruleId) => {
  const messages = ["FindCoordinatorResponse:0"];
  expect((await run(messages, dropAndRejectNegative(messages, field, habits))).rules).toEqual([ruleId]);
});

test("missing bytes at the end explain no failure, because a codec may have parsed them", async () => {
  const messages = ["SyncGroupResponse:1"];
  expect((await run(messages, dropAndRejectNegative(messages, "assignment"))).rules).toEqual(["integer-range"]);
});

const WITH_LAST_THROTTLE = ["ApiVersionsResponse:1", "ProduceResponse:3", "RenewDelegationTokenResponse:1"];

test("a failure that several APIs share keeps its cause", async () => {
  const { rules } = await run(WITH_LAST_THROTTLE, dropAndRejectNegative(WITH_LAST_THROTTLE, "throttleTimeMs"));
  expect(rules).toEqual(["integer-range"]);
});

test("notes about different fields don't merge, but those about one field's versions do", async () => {
  const messages = ["FindCoordinatorResponse:1", "FindCoordinatorResponse:2", "MetadataResponse:0"];
  const { notes } = await run(messages, dropAndRejectNegative(messages, "host"));
  expect(notes.map(({ field, checks }) => `${field} ${checks.length}`).sort()).toEqual(["brokers[0].host 1", "host 2"]);
});
