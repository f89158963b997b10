// What the bytes leave open, an answer leaves open too.
import { beforeAll, describe, expect, test } from "vitest";
import { readRecordings } from "../../../scripts/record/exchanges/recordings.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { decodeFrame } from "../../../src/core/protocol/index.ts";
import { applyFix, type Expected } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";
import { int } from "./batch-writer.ts";

const catalog = defaultCatalog();
const recordings = readRecordings().filter(({ response }) => response);
const explainHex = (hex: string, as?: Expected) => explain(catalog, Buffer.from(hex, "hex"), { as }).verdicts;
const listTitles = (hex: string, as?: Expected) => explainHex(hex, as).map(({ title }) => title);

const ORDERS = "0000000100066f7264657273";
const PRODUCE_9 =
  "000000350000000f0002076f7264657273020000000000000000000000000056ffffffffffffffff0000000000000000010000000000000000";

beforeAll(() => loadCodecs());

describe("a response's title", () => {
  function listIntactVersions(name: string, frame: Uint8Array): number[] {
    const api = catalog.api(name);
    const versions = catalog.versions(api.response.name);
    return versions.filter((version) => !decodeFrame(catalog, api, "response", version, frame).error);
  }

  longTest("names every version in which a recorded response is intact", () => {
    const differences = recordings.flatMap(({ api, version, response }) => {
      const verdicts = [...explainHex(response), explainHex(response, { name: api, direction: "response" })[0]!];
      return verdicts
        .filter(({ reading, faults }) => reading?.kind === "frame" && reading.sizePrefix && faults.length === 0)
        .filter(({ kind }) => kind === "response")
        .map(({ names, versions }) => [
          `${versions}`,
          `${listIntactVersions(names![0]!, Buffer.from(response, "hex"))}`,
        ])
        .filter(([named, intact]) => named !== intact)
        .map(([named, intact]) => `${api} v${version}: ${named} instead of ${intact}`);
    });
    expect(differences).toEqual([]);
  });

  test("has the versions of several layouts", () => {
    expect(listTitles(PRODUCE_9)).toEqual(["Produce response v9 to v12"]);
  });

  test("has them for a response with a thousand partitions", () => {
    const partition = PRODUCE_9.slice(36, -12);
    const body = `${PRODUCE_9.slice(8, 34)}e907${partition.repeat(1000)}${PRODUCE_9.slice(-12)}`;
    expect(listTitles(int(4)(body.length / 2) + body)[0]).toBe("Produce response v9 to v12");
  });

  test("has them for a truncated response too", () => {
    expect(listTitles(PRODUCE_9.slice(0, 76))[0]).toBe("Produce response v9 to v12");
  });

  test("leaves out a version that refuses one of its tags", () => {
    const currentLeader = "0100090000000100000005" + "00";
    const body = PRODUCE_9.slice(8, -14) + currentLeader + PRODUCE_9.slice(-12);
    expect(listTitles(int(4)(body.length / 2) + body)).toEqual(["Produce response v10 to v12"]);
  });

  test("keeps a version that the user has given", () => {
    expect(listTitles(PRODUCE_9, { name: "Produce", version: 11, direction: "response" })).toEqual([
      "Produce response v11",
    ]);
  });
});

describe.each([
  ["ConsumerProtocolAssignment", "0000", `${ORDERS}000000020000000000000001ffffffff`],
  ["ConsumerProtocolSubscription", "0000", `${ORDERS}ffffffff`],
  ["ConsumerProtocolSubscription", "0001", `${ORDERS}ffffffff00000000`],
])("a %s without its version %s", (name, version, body) => {
  test.each([{ name }, undefined])("gets that version as its fix, with the hint %j", (as) => {
    const { names, faults, fix } = explainHex(body, as)[0]!;
    expect([names![0], ...faults]).toEqual([name, "The version is missing. Write it first, as an int16."]);
    expect(Buffer.from(applyFix(Buffer.from(body, "hex"), fix!)).toString("hex")).toBe(version + body);
  });

  test("is only valid as a body", async () => {
    const run = async (...flags: string[]) => (await kwire(["explain", "--as", name, ...flags, body])).stdout;
    expect(await run()).not.toContain("Valid bytes");
    expect(await run("--body")).toContain("Valid bytes");
    expect(explainHex(body, { framing: "body" })[0]).toMatchObject({
      names: expect.arrayContaining([name]),
      faults: [],
    });
  });
});

test("the fix for another mistake adds the missing version too", () => {
  const body = `${ORDERS}000000020000000100000002`;
  const { mistakes, fix } = explainHex(body, { name: "ConsumerProtocolAssignment" })[0]!;
  expect(mistakes).toHaveLength(2);
  expect(Buffer.from(applyFix(Buffer.from(body, "hex"), fix!)).toString("hex")).toMatch(
    new RegExp(`^0000${body}(?:0{8}|f{8})$`),
  );
});

test("without a hint, a missing version is only a guess, next to the request with that layout", () => {
  expect(explainHex(`${ORDERS}ffffffff`)).toMatchObject([
    { title: "ConsumerProtocolSubscription v0", certainty: "possible" },
    { title: "DeleteTopics request v0 to v3", faults: [] },
  ]);
});

test("a request's body with a timeout isn't taken for a subscription", () => {
  expect(listTitles(`${ORDERS}00007530`)).toEqual(["DeleteTopics request v0 to v3"]);
});

describe("a small correlation ID", () => {
  const FIRST_PRODUCER_ID = "0000001600000003000000000000000000000000000000000000";

  test("can be the start of a Produce request, so both are shown", () => {
    const verdicts = explainHex(FIRST_PRODUCER_ID);
    expect(verdicts[0]!.certainty).toBe("possible");
    expect(verdicts.map(({ title }) => title)).toEqual(
      expect.arrayContaining(["InitProducerId or EndTxn response", "Produce request v3"]),
    );
  });

  test("doesn't compete with a request that the user expects, or that has a client ID", () => {
    expect(listTitles(FIRST_PRODUCER_ID, { direction: "request" })).toEqual(["Produce request v3"]);
    expect(listTitles(FIRST_PRODUCER_ID, { name: "Produce" })).toEqual(["Produce request v3"]);
    expect(listTitles("00000017000000030000000000016100000000000000000000" + "0000")).toEqual(["Produce request v3"]);
  });

  test("isn't the count of a subscription's topics", () => {
    const blamed = recordings
      .filter(({ api }) => ["InitProducerId", "Heartbeat", "LeaveGroup"].includes(api))
      .flatMap(({ response }) => [1, 2, 3, 4].map((id) => int(4)(id) + response.slice(16)))
      .filter((hex) => explainHex(hex)[0]!.faults.length > 0);
    expect(blamed).toEqual([]);
  });

  test("comes after a request with a null client ID, which would be an error code", () => {
    expect(listTitles("000000160000000300000005ffffffff00010000753000000000")[0]).toBe("Produce request v3");
  });

  test("isn't a size that splits a response", () => {
    const assignment = `0000${ORDERS}00000002000000000000000100000000`;
    const { verdicts, frames } = explain(catalog, `00000006 00000000 0000 0000001e ${assignment}`);
    expect(verdicts[0]).toMatchObject({ names: expect.arrayContaining(["SyncGroup"]), faults: [] });
    expect(frames).toEqual([]);
  });

  test("may equal the number of bytes after it, so that valid reading is shown too", () => {
    const [first, second] = explainHex("0000001800000000000200000002057573657206616c696365000000");
    expect(first).toMatchObject({ certainty: "likely", assumedFraming: "frame" });
    expect(second).toMatchObject({ title: "AlterClientQuotas response v1", faults: [] });
  });

  test("hides no recorded response of a group or a producer", () => {
    const hidden = recordings
      .filter(({ api }) => ["JoinGroup", "SyncGroup", "InitProducerId"].includes(api))
      .flatMap(({ api, response }) => [
        { api, hex: response.slice(0, 8) + int(4)(3) + response.slice(16) },
        { api, hex: int(4)(6) + response.slice(16) },
      ])
      .filter(({ hex }) => !explainHex(hex).some(({ kind, faults }) => kind === "response" && faults.length === 0));
    expect(hidden).toEqual([]);
  });
});
