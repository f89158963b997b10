// `kwire explain` reads the JSON that kwire prints, as `kwire encode` does. Kafka's JSON doesn't give the original bytes.
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { fromHex } from "../../src/core/wire/index.ts";
import { formatDocJson } from "../../src/inspect/edit/index.ts";
import { MAX_FRAMES } from "../../src/inspect/recognize/frames.ts";
import type { Explanation, Verdict } from "../../src/inspect/recognize/index.ts";
import type { RecordedExchange } from "../../src/inspect/samples/index.ts";
import { explain } from "../../src/troubleshoot/explain/index.ts";
import { kwireProcess } from "../built.ts";
import { runPipeline } from "./pipeline.ts";
import { kwire } from "./run.ts";

const EXCHANGES = new URL("../../catalog/exchanges/", import.meta.url);
const GZIP_SEGMENT = "test/cli/logdir/java-gzip-0/00000000000000000000.log";
/** An ApiVersions v0 request with correlation ID 7 and the client ID "a", and a response to it with error 35. */
const REQUEST = "0000000b0012000000000007000161";
const RESPONSE = "0000000a00000007002300000000";
const REQUEST_JSON = { message: "ApiVersionsRequest", version: 0, requestHeader: { correlationId: 7, clientId: "a" } };
const RESPONSE_JSON = {
  message: "ApiVersionsResponse",
  version: 0,
  responseHeader: { correlationId: 7 },
  response: { errorCode: 35 },
};

/** What `explain --json` prints. */
interface Explained extends Pick<Explanation, "notes" | "frames"> {
  hex?: string;
  verdicts: [Verdict, ...Verdict[]];
}

async function explained(input: unknown, ...flags: string[]): Promise<Explained> {
  const text = typeof input === "string" ? input : JSON.stringify(input);
  return JSON.parse((await kwire(["explain", "--json", ...flags], text)).stdout);
}

/** The newest successful exchange of each API, as a broker and a client have sent it. */
function listExchanges(): { api: string; version: number; request: string; response: string }[] {
  return readdirSync(EXCHANGES).map((file) => {
    const all = JSON.parse(readFileSync(new URL(file, EXCHANGES), "utf8")) as RecordedExchange<string>[];
    const newest = all.findLast(({ preset }) => preset === "recorded") ?? all.at(-1)!;
    return { ...newest, api: defaultCatalog().api(Number.parseInt(newest.request.slice(8, 12), 16)).name };
  });
}

/** Both versions of a request's header have the client ID at byte 12. A flexible header ends with one more byte. */
function bodyOf(frame: string, direction: "request" | "response", api: string, version: number): string {
  const headerVersion = defaultCatalog().findHeaderVersion(direction, defaultCatalog().api(api).apiKey, version)!;
  if (direction === "response") return frame.slice(2 * (8 + headerVersion));
  const clientSize = Math.max(0, (Number.parseInt(frame.slice(24, 28), 16) << 16) >> 16);
  return frame.slice(2 * (14 + clientSize + headerVersion - 1));
}

test("each API has a recorded exchange", () => {
  expect(listExchanges().length).toBeGreaterThanOrEqual(95);
});

test.each(listExchanges())(
  "the JSON of the frames, the bodies and a truncated request of $api gives their bytes back",
  async ({ api, version, request, response }) => {
    const cases = [
      [request, "request", []],
      [response, "response", ["--response"]],
      [bodyOf(request, "request", api, version), "request", ["--body"]],
      [bodyOf(response, "response", api, version), "response", ["--response", "--body"]],
      [request.slice(0, -2), "request", []],
    ] as const;
    for (const [hex, direction, flags] of cases) {
      const name = flags.length > 0 ? [api, String(version)] : [];
      // `decode` needs at least one byte.
      const empty = { message: `${api}Request`, version, body: {} };
      const json = hex === "" ? empty : (await kwire(["decode", ...name, ...flags, "--json"], hex)).stdout;
      const { hex: got, verdicts } = await explained(json);
      expect([got, verdicts[0].title]).toEqual([hex, `${api} ${direction} v${version}`]);
      expect(verdicts[0].faults.length > 0).toBe(hex === cases[4][0]);
    }
  },
);

describe("kwire's JSON gives the bytes back", () => {
  test("of several documents, each as a frame", async () => {
    const { hex, frames } = await explained(
      `${JSON.stringify(REQUEST_JSON)}\n${JSON.stringify(RESPONSE_JSON, null, 2)}`,
    );
    expect(hex).toBe(REQUEST + RESPONSE);
    expect(frames).toMatchObject([
      { start: 0, end: 15, verdicts: [{ title: "ApiVersions request v0" }] },
      { start: 15, end: 29, verdicts: [{ title: "ApiVersions response v0" }] },
    ]);
  });

  test.each([
    // ApiVersions v3, whose header has the unknown tag 5 with the byte ab.
    ["a header's unknown tag", "00000012 0012 0003 00000007 000161 01 0501ab 01 01 00", []],
    ["a frame without its size", REQUEST.slice(8), ["--no-size-prefix"]],
    ["a stored message", "0002 0001 67", ["GroupMetadataKey", "0"]],
    ["a stored message without its type", "0001 67", ["GroupMetadataKey", "0", "--body"]],
    ["an unknown API", "0000000b 04d2 0000 00000007 000161", []],
  ])("of %s", async (_what, spaced, words) => {
    const { stdout } = await kwire(["decode", ...words, "--json"], spaced);
    const { hex, verdicts } = await explained(stdout);
    expect([hex, verdicts[0].faults]).toEqual([spaced.replaceAll(" ", ""), []]);
  });

  test("of compressed batches", async () => {
    const { stdout } = await kwire(["decode", GZIP_SEGMENT, "--json"]);
    expect((await explained(stdout)).hex).toBe(readFileSync(GZIP_SEGMENT).toHex());
  });

  test("of compressed batches, in a process that hasn't loaded their codec", async () => {
    const { stdout } = await kwire(["decode", GZIP_SEGMENT, "--json"]);
    expect(JSON.parse(kwireProcess(["explain", "--json"], stdout).stdout).hex).toBe(readFileSync(GZIP_SEGMENT).toHex());
  });

  test("as the workbench copies it", () => {
    const subject = { kind: "message", name: "GroupMetadataKey", version: 0, stored: true } as const;
    const doc = { subject, bytes: fromHex("0002000167")!, locks: [] };
    const { bytes, verdicts } = explain(defaultCatalog(), formatDocJson(defaultCatalog(), doc));
    expect([bytes, verdicts[0]!.reading]).toEqual([doc.bytes, subject]);
  });

  test("in a fence of Markdown", async () => {
    expect((await explained(`\`\`\`json\n${JSON.stringify(RESPONSE_JSON)}\n\`\`\``)).hex).toBe(RESPONSE);
  });

  test("if its values look like Markdown or a table", async () => {
    const { hex } = await explained({ message: "GroupMetadataKey", version: 0, body: { group: "```│" } });
    expect(hex).toBe("00020006606060e29482");
  });

  test("if it's long, and its values look like a log", async () => {
    const value = "2026-01-01 10:00:00,000 ERROR Local: Queue full. ".repeat(25_000);
    const { verdicts } = await explained({ baseOffset: 0, magic: 2, records: [{ value }] });
    expect(verdicts).toMatchObject([{ title: "Record batch", faults: [] }]);
  });

  test("of the exchange that kwire show prints", async () => {
    const all = JSON.parse(readFileSync(new URL("Produce.json", EXCHANGES), "utf8")) as RecordedExchange<string>[];
    const { request, response } = all.find(({ version, preset }) => version === 9 && preset === "recorded")!;
    const { hex } = await explained(await runPipeline("kwire show Produce 9 --preset recorded --json"));
    expect(hex).toBe(request + response);
  });
});

test("a value in kwire's JSON is checked against the rules", async () => {
  const json = await runPipeline("kwire encode Produce 9 --frame --set acks=7 --print-json");
  const { stdout } = await kwire(["explain", "--no-tree"], json);
  expect(stdout).toMatch(/^Produce request v9\n +Breaks rule/);
  expect(stdout).not.toContain("Valid bytes");
});

test("a valid body in JSON gets no advice on its framing", async () => {
  const { stdout } = await kwire(
    ["explain", "--no-tree"],
    JSON.stringify({ ...RESPONSE_JSON, responseHeader: undefined }),
  );
  expect(stdout).toContain("Valid bytes");
  expect(stdout).not.toContain("first 4 bytes");
});

test("--as is compared with the name in the JSON", async () => {
  const { verdicts } = await explained(REQUEST_JSON, "--as", "Metadata 12");
  expect(verdicts[0].faults).toEqual(["Expected Metadata v12, but the bytes are a valid ApiVersions request v0."]);
});

test("JSON that kwire encode refuses gets its error, also after a valid document", async () => {
  const wrong = { ...RESPONSE_JSON, response: { errorCode: "abc" } };
  const { hex, notes, verdicts } = await explained(JSON.stringify(REQUEST_JSON) + JSON.stringify(wrong));
  expect([hex, notes]).toEqual([undefined, ["This is message 2 of the JSON."]]);
  expect(verdicts).toMatchObject([{ faults: [expect.stringContaining('expected an integer, got "abc"')] }]);
});

test("truncated JSON isn't read as a log", async () => {
  const text = JSON.stringify(RESPONSE_JSON);
  expect((await explained(text.slice(0, -2))).verdicts).toMatchObject([{ title: "JSON that can't be read" }]);
  for (const rest of [text.slice(0, -2), '{"level": "info"}'])
    expect(await explained(text + rest)).toMatchObject({
      hex: RESPONSE,
      notes: [expect.stringContaining("Only the messages before it")],
    });
});

test("too many documents aren't called valid, or corrected", async () => {
  const text = JSON.stringify(REQUEST_JSON).repeat(1005);
  const { stdout } = await kwire(["explain", "--no-tree"], text);
  expect(stdout).toContain("only its first messages");
  expect(stdout).not.toContain("Valid bytes");
  expect(await kwire(["explain", "--corrected"], text)).toMatchObject({ code: 1, stdout: "" });
});

test.each([0, 1])("%i documents beyond the limit are left out, with a note", (extra) => {
  const { frames, notes } = explain(defaultCatalog(), `${JSON.stringify(REQUEST_JSON)}\n`.repeat(MAX_FRAMES + extra));
  expect([frames.length, notes.filter((note) => note.includes("too long")).length]).toEqual([MAX_FRAMES, extra]);
});

test("an application's log in JSON is still a log", async () => {
  const { verdicts } = await explained({ message: "Local: Queue full", version: 1 });
  expect(verdicts[0].situation?.id).toBe("buffer-full");
});

test.each([
  ["a string", { ...REQUEST_JSON, requestHeader: { clientId: "[hidden]" } }],
  ["bytes", { message: "SaslAuthenticateRequest", version: 0, body: { authBytes: "[hidden]" } }],
  ["a record", { magic: 2, records: [{ value: "[hidden]" }] }],
  ["a request log", { requestHeader: { requestApiKey: 17, requestApiVersion: 1 }, request: { mechanism: "[hidden]" } }],
])("JSON with [hidden] in %s gives no bytes", async (_where, json) => {
  const { hex, verdicts } = await explained(json);
  expect([hex, verdicts[0].reading]).toEqual([undefined, undefined]);
  expect(verdicts[0].faults).toEqual([expect.stringContaining("doesn't give the original bytes")]);
  expect(await kwire(["explain", "--corrected"], JSON.stringify(json))).toMatchObject({ code: 1, stdout: "" });
});

describe("a row of a table is named", () => {
  test.each([
    ["capture examples/broker.pcap.gz --ndjson", "Exchange from kwire capture or kwire tap"],
    [`log ${GZIP_SEGMENT} --ndjson --records`, "Batch from kwire log"],
  ])("from kwire %s", async (words, title) => {
    const { hex, verdicts } = await explained((await kwire(words.split(" "))).stdout);
    expect([hex, verdicts[0].title]).toEqual([undefined, title]);
  });

  test("if it's a record", async () => {
    const { stdout } = await kwire(["log", GZIP_SEGMENT, "--records"]);
    expect((await explained(/\{"offset".*/.exec(stdout)![0])).verdicts[0].title).toMatch(/^Record from kwire log/);
  });

  test("if it's a line of decode --lines", async () => {
    const { stdout } = await kwire(["decode", "--lines"], '{"schema":"ApiVersionsRequest","version":0,"hex":""}');
    expect((await explained(stdout)).verdicts[0].title).toBe("Line from kwire decode --lines");
  });

  test("if the table is long, and has errors", async () => {
    const row = { time: "2026-01-01T10:00:00.000000Z", number: 1, apiName: "Fetch", requestBytes: 9 };
    const text = `${JSON.stringify({ ...row, errors: ["NOT_LEADER_OR_FOLLOWER"] })}\n`.repeat(10_000);
    expect((await explained(text)).verdicts[0].title).toMatch(/^Exchange from/);
  });
});

describe("Kafka's JSON", () => {
  test("a line of a request log isn't called valid", async () => {
    const line = { requestHeader: { requestApiKey: 0, requestApiVersion: 9 }, request: { acks: 7 } };
    const { stdout } = await kwire(["explain", "--no-tree"], JSON.stringify(line));
    expect(stdout).toMatch(/^Produce request v9, from a request log\n.*doesn't include records/);
    expect(stdout).not.toContain("Valid bytes");
  });

  test.each([
    [RESPONSE, []],
    [RESPONSE.slice(16), ["--body"]],
  ])("the response %s is read with --as", async (bytes, flags) => {
    const { stdout } = await kwire(["decode", "ApiVersions", "0", "--response", "--kafka-json", ...flags], bytes);
    const as = ["--as", "ApiVersions 0 response"];
    const { hex, verdicts } = await explained(stdout, ...as);
    expect([hex, verdicts[0].title]).toEqual([undefined, "ApiVersions response v0, from Kafka's JSON"]);
    expect((await kwire(["explain", "--corrected", ...as], stdout)).stdout).toBe(`${bytes}\n`);
  });

  test("a response without --as asks for its name", async () => {
    const { verdicts } = await explained({ responseHeader: { correlationId: 7 }, response: { errorCode: 35 } });
    expect(verdicts).toMatchObject([{ certainty: "unknown", advice: [expect.stringContaining("--as")] }]);
  });
});
