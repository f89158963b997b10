import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import { applyFix } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";

const catalog = defaultCatalog();

describe("an expected API, or a request in the same paste, identifies a response", () => {
  const response = "0000000a 0000004d 00000000 0000";

  test("without them, several APIs are named", () => {
    const [verdict] = explain(catalog, response).verdicts;
    expect(verdict).toMatchObject({ kind: "response" });
    expect(verdict!.names!.length).toBeGreaterThan(1);
  });

  test("as: an API", () => {
    const { verdicts } = explain(catalog, response, { as: { name: "Heartbeat" } });
    expect(verdicts[0]!.reading).toMatchObject({ kind: "frame", api: "Heartbeat" });
  });

  test("a request with its correlation ID", () => {
    // A LeaveGroup request v1 of a group "g" and a member "m".
    const request = "00000014 000d 0001 0000004d 0004 74657374 0001 67 0001 6d";
    const response = "0000000a 0000004d 00000000 0019";
    const { frames, verdicts } = explain(catalog, `${request}\n${response}`);
    expect(frames.map((frame) => frame.verdicts[0]!.title)).toEqual([
      "LeaveGroup request v1",
      "LeaveGroup response v1",
    ]);
    expect(verdicts[0]!.title).toBe("LeaveGroup request v1, then LeaveGroup response v1");
  });
});

test("a fix applies to the bytes, and corrects the size too", () => {
  // An ApiVersions response without the tagged fields at its end.
  const [verdict] = explain(catalog, "00000012 0a95c1bf 0000 02 0012 0000 0004 00 00000000").verdicts;
  expect(verdict!.fix!.text).toBe("Insert 00 at 0x16, and set the size to 19");
  expect(toHex(applyFix(verdict!.decoded!.bytes, verdict!.fix!))).toBe(
    "000000130a95c1bf000002001200000004000000000000",
  );
});

test("an unknown name is an error that says so", () => {
  expect(() => explain(catalog, "00", { as: { name: "Fecth" } })).toThrow(/Fecth/);
});

describe("a dump of hex text is decoded twice", () => {
  const frame = "0000001b001200030000000700096b61666b612d636c6900026b04312e3200";
  test("hex of hex", () => {
    const { verdicts, notes } = explain(catalog, Buffer.from(frame).toString("hex"));
    expect(verdicts[0]!.title).toBe("ApiVersions request v3");
    expect(notes.join()).toContain("are hex text");
    expect(verdicts[0]!.decoded!.bytes).toEqual(fromHex(frame));
  });
});

describe("numbers and varints always get an answer", () => {
  test.each([
    ["27493", "The number 27493", /00 00 6b 65, as text "ke"/],
    ["6", "6: API key of UpdateMetadata, or error NOT_LEADER_OR_FOLLOWER", /leader/],
    ["100000039", "The number 100000039", /39 above the default of receive.message.max.bytes in librdkafka/],
    ["104857600", "The number 104857600", /This is the default of socket.request.max.bytes/],
    ["82 01", "130 as a varint", /zigzag: then it is 65/],
    ["1,195,725,856", "1195725856: start of an HTTP request", /47 45 54 20/],
  ])("%s", (text, title, why) => {
    const [verdict] = explain(catalog, text).verdicts;
    expect(verdict!.title).toBe(title);
    expect(verdict!.why.join("\n")).toMatch(why);
  });
});
