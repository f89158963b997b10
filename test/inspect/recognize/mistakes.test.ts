// All bytes here are written by hand, or by real clients.
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { applyFix, type Expected, findMistakes } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";
import { resize, writeProduceResponse } from "./wrong-encoders.ts";

const catalog = defaultCatalog();
const ORDERS = "6f7264657273";
const HOST = "6c6f63616c686f7374";
const TOPIC_ID = "9d3c61f07a5e4b02a1c47e55d0b8f213";
const BOTH_STRINGS = "000000200012000400000007 00066d792d61707000 096d792d636c69656e74 03312e3000";

const toFrame = (hex: string) => resize(Buffer.from(`00000000${hex.replaceAll(" ", "")}`, "hex"));

/** @param response such as `Produce 8`. A request names itself */
function examine(bytes: Uint8Array, response?: string) {
  const [name, version] = response?.split(" ") ?? [];
  const as: Expected | undefined = response ? { name, version: Number(version), direction: "response" } : undefined;
  const verdict = explain(catalog, bytes, { as }).verdicts[0]!;
  return { ...verdict, corrected: verdict.fix && Buffer.from(applyFix(bytes, verdict.fix)).toString("hex") };
}

// `<wrong|right>` marks each place. `H` is a correlation ID and a client ID.
// biome-ignore format: a mistake is a line
const MISTAKES = [
  ["0012 0004 H 00 <09|0a>6d792d636c69656e74 <03|04>312e30 00"],
  ["0012 0004 00000007 <05|0004>73686f70 00 0a6d792d636c69656e74 04312e30 00"],
  ["0012 0004 H <|00> 0a6d792d636c69656e74 04312e30 00"],
  ["0012 0004 H 00 <14|0a>6d792d636c69656e74 <08|04>312e30 00"],
  [`0012 0004 H 00 <c9|c901>${"6f72646572".repeat(40)} 04312e30 00`],
  [`0003 0001 H 00000002 <0008|0006>${ORDERS} <000b|0009>${HOST}`],
  [`0003 0001 H 00000002 <00000006|0006>${ORDERS} <00000009|0009>${HOST}`],
  [`0003 0001 H <|00000001> 0006${ORDERS}`],
  [`0003 0001 H <|00000007> ${`0006${ORDERS}`.repeat(7)}`],
  [`0003 0001 H <00000001|00000004> ${`0006${ORDERS}`.repeat(4)}`],
  [`0003 0001 H <03|00000002> <07|0006>${ORDERS} <0a|0009>${HOST}`],
  [`0003 0009 H 00 <ff|00> 01 01 01 00`],
  [`000c 0000 H <0600|0006>${ORDERS} <05000000|00000005> <0900|0009>${HOST}`],
  [`000c 0000 H <|0006>${ORDERS} 00000005 0009${HOST}`],
  [`000c 0000 H 0006${ORDERS} 00000005 <ffff|0000>`],
  [`000c 0000 H 0006${ORDERS} <0005|00000005> 0009${HOST}`],
  [`000c 0000 H 0006${ORDERS} <ffffff|ffffffff> 0009${HOST}`],
  [`000c 0000 H 0006${ORDERS} <|00000005> 0009${HOST} <00000005|>`],
  [`000c 0000 H 0006${ORDERS} 00000005 0009${HOST} <0102030405|>`],
  [`000c 0004 H 00 07${ORDERS} 00000005 0a${HOST} 0261 <01|00>`],
  [`0014 0001 H 00000001 0006${ORDERS} <b0ea01|00007530>`],
  [`0014 0004 H 00 03 07${ORDERS} <00|> 0a${HOST} <00|> 00007530 00`],
  [`0014 0006 H 00 02 00 <11|>${TOPIC_ID} 00 00007530 00`],
  [`004b 0000 H 00 02 07${ORDERS} 00 00000064 <|01> 07${ORDERS} 00000002 00 00`],
  [`2b7c51e9 <2b7c51e9|> 0000 00000001 0009${HOST} 00002384`, "FindCoordinator 0"],
  [`2b7c51e9 0000 00000005 0009${HOST} <000439303932|00000000>`, "FindCoordinator 0"],
  [`2b7c51e9 <|00000019> 00000002 0006${ORDERS} 0003 <00000019|> 0009${HOST} 0003 <00000019|>`, "DeleteTopics 1"],
  ["2b7c51e9 0000 02 0012 0000 0004 00 00000019 01 01 <|08> 0000000000000021", "ApiVersions 3"],
  ["2b7c51e9 0000 02 0012 0000 0004 00 00000019 01 01 <09|08> 0000000000000021", "ApiVersions 3"],
  ["2b7c51e9 0000 02 0012 0000 0004 00 00000019 <0000000000000021|> 00", "ApiVersions 3"],
  [`2b7c51e9 0000 02 0012 0000 0004 00 00000019 01 00 <0e|0d> 02 <0006|07>${ORDERS} 0001 0007 00`, "ApiVersions 3"],
  [`000c 0000 H <0006|0008>6772c3b6c39f656e 00000005 0009${HOST}`],
  [`0003 0001 H 00000002 0006${ORDERS} <0008|000a>f09f9880${ORDERS}`],
  [`000a 0000 H <0004|0006>${ORDERS}`],
  [`000f 0003 H 00000001 <0005|0006>${ORDERS} 01`],
  [`2b7c51e9 00000001 00000005 0009${HOST} <98b4|000098b4> 00000001 0003 0006${ORDERS} 00000000`, "Metadata 0"],
  [`2b7c51e9 <|00000019> 00000002 0006${ORDERS} 0003 <00000019|> 0009${HOST} 0003 <00000020|>`, "DeleteTopics 1"],
];

test("each kind of mistake is named once, and its fix gives the right bytes", async () => {
  const answers = MISTAKES.map(([template, response]) => {
    const fill = (choice: string) =>
      toFrame(template!.replace("H", "00000007 0004 73686f70").replace(/<(\w*)\|(\w*)>/g, choice));
    const { title, faults, mistakes, corrected } = examine(fill("$1"), response);
    expect.soft([mistakes?.length, corrected], template).toEqual([1, fill("$2").toString("hex")]);
    return `${[title, ...faults].join("\n  ")}\n`;
  });
  await expect(answers.join("")).toMatchFileSnapshot("data/mistakes.txt");
});

test("a mistake has all its places, and missing bytes are an empty place", () => {
  expect(explain(catalog, BOTH_STRINGS).verdicts[0]!.mistakes![0]!.places).toEqual([
    { start: 21, end: 22 },
    { start: 31, end: 32 },
  ]);
  expect(
    examine(
      writeProduceResponse(2, () => ""),
      "Produce 8",
    ).mistakes![0]!.places,
  ).toEqual([
    { start: 58, end: 58 },
    { start: 92, end: 92 },
  ]);
});

test.each([2, 3, 10, 1000])("the answer for %i partitions is the same", (count) => {
  const { faults, corrected } = examine(
    writeProduceResponse(count, () => "", true),
    "Produce 8",
  );
  expect(faults).toEqual([
    "ThrottleTimeMs comes first. It belongs at the end.",
    "Every partition lacks ErrorMessage, a nullable string after RecordErrors (new in v8). The fix makes up a value: null.",
  ]);
  expect(corrected).toBe(writeProduceResponse(count, () => "ffff").toString("hex"));
});

test("a fault in one of many elements isn't blamed on all", () => {
  const { faults, corrected } = examine(
    writeProduceResponse(50, (index) => (index === 30 ? `0008${ORDERS}` : `0006${ORDERS}`)),
    "Produce 8",
  );
  expect(faults[0]).toMatch(/^The length of ErrorMessage .* at byte 0x526, but not in every element\.$/);
  expect(corrected).toBe(writeProduceResponse(50, () => `0006${ORDERS}`).toString("hex"));
});

describe("a given version is binding", () => {
  const v2 = "2b7c51e9 0000 00000001 0012 0000 0004 00000019";

  test("another version's layout is named with both versions, and the fix has the given one", () => {
    const { title, faults, corrected } = examine(toFrame(v2), "ApiVersions 4");
    expect([title, faults[0]]).toEqual([
      "ApiVersions response v4",
      "Expected v4, but the bytes have the layout of v1 or v2.",
    ]);
    expect(corrected).toBe(toFrame("2b7c51e9 0000 02 0012 0000 0004 00 00000019 00").toString("hex"));
  });

  test("so is the version of a header, and that of a pasted request", () => {
    const [request, response] = explain(
      catalog,
      Buffer.concat([toFrame("0012 0004 2b7c51e9 0004 73686f70"), toFrame(v2)]),
    ).frames;
    expect([request, response].map((frame) => frame!.verdicts[0]!.faults[0])).toEqual([
      "The header says v4, but the body has the layout of v0, v1 or v2.",
      "The request is v4, but the response is v1 or v2.",
    ]);
  });

  test("a request of another version gets no fix", () => {
    const [verdict] = explain(catalog, BOTH_STRINGS, { as: { name: "ApiVersions", version: 3 } }).verdicts;
    expect(verdict).toMatchObject({
      faults: ["Expected ApiVersions v3, but the bytes look more like ApiVersions request v4."],
      fix: undefined,
    });
  });

  test("the tagged fields of a newer version aren't taken for other fields", () => {
    const v3 = toFrame("2b7c51e9 0000 02 0012 0000 0004 00 00000019 01 01 08 0000000000000021");
    expect(examine(v3, "ApiVersions 2").corrected).toBe(toFrame(v2).toString("hex"));
  });

  test.each([
    [
      "request",
      "0012 0000 00000007 0004 73686f70",
      ["Expected ApiVersions request v4, but the bytes are a valid ApiVersions request v0."],
    ],
    ["response", "2b7c51e9 0023 00000001 0012 0000 0003", []],
  ] as const)("a %s gets the same answer among several frames", (direction, hex, faults) => {
    const as = { name: "ApiVersions", version: 4, direction };
    const { frames } = explain(catalog, Buffer.concat([toFrame(hex), toFrame(hex)]), { as });
    expect(frames.map(({ verdicts }) => verdicts[0]!.faults)).toEqual([faults, faults]);
  });

  test("a broker may refuse ApiVersions in v0", () => {
    const verdict = examine(toFrame("2b7c51e9 0023 00000001 0012 0000 0003"), "ApiVersions 4");
    expect(verdict).toMatchObject({ title: "ApiVersions response v0", faults: [] });
    expect(verdict.why[0]).toContain("doesn't support v4");
  });
});

describe("no mistake is invented", () => {
  const valid = writeProduceResponse(3, () => "ffff");

  test("for a frame that is truncated anywhere", () => {
    for (let end = 9; end < valid.length; end += 3)
      expect(examine(valid.subarray(0, end), "Produce 8").faults[0]).toBe(
        `Truncated: the size is 132, but only ${end - 4} bytes follow.`,
      );
  });

  test("for a response of another API", () => {
    const { faults, fix } = examine(valid, "ListOffsets 4");
    expect([faults[0], fix]).toEqual([expect.stringMatching(/Produce (?:response )?v8/), undefined]);
  });

  test("for the new field of an unknown version", () => {
    const { faults, fix } = examine(
      toFrame(`000c 0009 00000007 0004 73686f70 00 07${ORDERS} 00000005 0a${HOST} 00 00000009 00`),
    );
    expect([faults[0], fix]).toEqual([expect.stringContaining("The header says v9"), undefined]);
  });

  test("for odd values with which the frame decodes", () => {
    const swapped = `2b7c51e9 00002384 0000 09${HOST} 00000001`;
    expect(examine(toFrame(swapped), "FindCoordinator 0").mistakes).toHaveLength(1);
  });

  test("if the search runs out of steps", () => {
    const wrong = writeProduceResponse(3, () => "");
    const search = (steps: number) =>
      findMistakes(catalog, examine(valid, "Produce 8").reading!, wrong, { source: undefined, budget: { steps } });
    expect([search(1000), search(1_000_000)?.mistakes.length]).toEqual([undefined, 1]);
  });

  test("a missing byte among zeros is a tie", () => {
    expect(examine(toFrame("2b7c51e9 0000 02 0012 0000 0004 00 00000000"), "ApiVersions 4").faults).toEqual([
      "At byte 0x16: unexpected end of input: a varint is incomplete after 0 bytes.",
      "The message lacks its tag buffer. Write 00 after ThrottleTimeMs.",
      "Or, about as likely: Every element of ApiKeys lacks its tag buffer. Write 00 after MaxVersion.",
    ]);
  });
});

test("explain numbers the mistakes, and gives the corrected bytes", async () => {
  const run = (count: number, ...flags: string[]) =>
    kwire(
      ["explain", "--as", "Produce 8 response", ...flags],
      writeProduceResponse(count, () => "", true),
    );
  const corrected = (count: number) => writeProduceResponse(count, () => "ffff").toString("hex");
  const { stdout } = await run(2);
  expect(stdout).toMatch(/^Produce response v8: 2 likely mistakes\n {2}1\. ThrottleTimeMs .*\n {2}2\. Every partition/);
  expect(stdout).toContain(`Corrected: ${corrected(2)}\n`);
  expect((await run(10)).stdout).toContain("add --corrected");
  expect((await run(10, "--corrected")).stdout).toBe(`${corrected(10)}\n`);
  expect(JSON.parse((await run(10, "--json")).stdout).verdicts[0].corrected).toBe(corrected(10));
});

test("--corrected passes valid bytes on, and fails without a fix", async () => {
  const request = "0000000e0012000000000001000464656d6f";
  expect((await kwire(["explain", "--corrected", request + request])).stdout).toBe(`${request}\n${request}\n`);
  expect(await kwire(["explain", "--corrected", request.slice(0, -4)])).toMatchObject({ stdout: "", code: 1 });
});

test("a guessed response with a repeated mistake isn't certain", () => {
  expect(examine(writeProduceResponse(100, () => "", true)).certainty).toBe("likely");
});

test("a varint in place of an int32 can also be 0", () => {
  const start = `0008 0000 00000007 0004 73686f70 0009${HOST} 00000001 0006${ORDERS} 00000002`;
  const commit = (...indexes: string[]) =>
    toFrame(start + indexes.map((index) => `${index} 0000000000000021 ffff`).join(""));
  expect(examine(commit("ac02", "00"))).toMatchObject({
    faults: [expect.stringMatching(/^PartitionIndex is a varint/)],
    corrected: commit("0000012c", "00000000").toString("hex"),
  });
});

test("five bytes with their highest bit set aren't a varint", () => {
  const start = "00000002 00000000 0000 454158a9";
  const partition = `01000000010003 ${"ff".repeat(17)} 80808080 ${"ff".repeat(12)} 0000ff00`;
  const bytes = toFrame(`${start} 00000001 0009 6672616e7a2d6f6c64 0000003131 ${partition}`);
  expect(() => examine(bytes, "Fetch 10")).not.toThrow();
});

test("a count and the length of bytes aren't one habit", () => {
  const hex =
    "0000004a000b00050000000700087079636c69656e7400036772700000afc8000493e000000008636f6e73756d657200000001000572616e6765001200000000000100066f7264657273ffffffff";
  expect(examine(Buffer.from(hex, "hex")).faults.join()).toMatch(
    /^The message lacks GroupInstanceId.*length of Metadata is an int16/,
  );
});

test("missing fields are found if the start of a batch decodes in their place", () => {
  const hex =
    "0000008300000007000000000000000100066f72646572730000000100000000000000000000000000020000005900000000000000000000004dffffffff021ae619270000000000010000018bcfe568000000018bcfe56805ffffffffffffffffffffffffffff000000021a000000046b310a68656c6c6f001a000a02046b310a68656c6c6f00";
  expect(examine(Buffer.from(hex, "hex"), "Fetch 4").faults.join()).toMatch(
    /lacks LastStableOffset.*lacks AbortedTransactions/,
  );
});

test("an answer that leaves an unusual value says so", () => {
  const { faults } = examine(toFrame("00000007 00000000 0000 0000 e803000000000000 0300"), "InitProducerId 1");
  expect(faults.at(-1)).toContain("an unusual value in ProducerId");
});

test.each(["0004 73686f70", "0000"])("a valid request with the client ID %s isn't a wrong response", (clientId) => {
  const request = toFrame(`000c 0000 00000007 ${clientId} 0006${ORDERS} 00000005 0009${HOST}`);
  expect(examine(request)).toMatchObject({ title: "Heartbeat request v0", faults: [] });
  expect(examine(request, "Heartbeat 0").fix).toBeUndefined();
});

test("a given direction is binding too", () => {
  expect(examine(toFrame("0012 0000 00000007 0004 73686f70"), "ApiVersions 0").faults).toEqual([
    "Expected ApiVersions response v0, but the bytes are a valid ApiVersions request v0.",
  ]);
});

test("several mistakes need values that are really there", () => {
  const as = { name: "Heartbeat", version: 0, direction: "request" } as const;
  expect(explain(catalog, "fffe 00000000", { as }).verdicts[0]!.fix).toBeUndefined();
});
