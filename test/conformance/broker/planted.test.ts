// Each mistake is an edit of the example broker. All of them are in one process, and a variable turns one on.
// @isolated: the checks must load their compression codecs themselves.
import { afterAll, beforeAll, expect, test } from "vitest";
import { recordedExpectations, runConformance } from "../../../src/conformance/broker/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { kwire } from "../../cli/run.ts";
import { startExample, type TestBroker } from "../../live/client/brokers.ts";
import { ask } from "../../troubleshoot/tap/sockets.ts";

interface Mistake {
  title: string;
  /** An expression of the example, and its wrong form. */
  edit: [right: string, wrong: string];
  id: string;
  field: string | null;
  /** The byte that the failure points at, counted by hand. It is missing if it comes after a name. */
  byteOffset?: number | null;
  reason: RegExp;
}

const WRITE = "socket.write(response)";
/** Edits the bytes of the responses to an API. */
const onWire = (api: string, bytes: string): Mistake["edit"] => [
  WRITE,
  `socket.write(frame.api === "${api}" ? ((r) => ${bytes})(Buffer.from(response)) : response)`,
];
const PRODUCED = "responses[0].partitionResponses[0]";
const FETCHED = "responses[0].partitions[0]";

// biome-ignore format: a table
const MISTAKES: Mistake[] = [
  { title: "a tag count in the header of ApiVersions", edit: onWire("ApiVersions", "frame.apiVersion === 3 ? splice(r, 8, 0, 0) : r"), id: "bytes/ApiVersions/v3", field: "apiKeys", byteOffset: 10, reason: /null/ },
  { title: "a byte after the response", edit: onWire("Heartbeat", "splice(r, r.length, 0, 0)"), id: "bytes/Heartbeat/v0", field: null, byteOffset: 10, reason: /1 byte/ },
  { title: "no throttle time", edit: onWire("Heartbeat", "splice(r, 8, 4)"), id: "bytes/Heartbeat/v1", field: "throttleTimeMs", byteOffset: 8, reason: /4 bytes/ },
  { title: "null in a field that can't be null", edit: onWire("FindCoordinator", "splice(r, 14, 11, 255, 255)"), id: "bytes/FindCoordinator/v0", field: "host", byteOffset: 14, reason: /null/ },
  { title: "a size in little-endian", edit: onWire("ListOffsets", "(r.writeInt32LE(r.length - 4), r)"), id: "bytes/ListOffsets/v1", field: "size", byteOffset: 0, reason: /size/ },
  { title: "a correlation ID of 16 bits", edit: onWire("ApiVersions", "r.fill(0, 4, 6)"), id: "manners/any-correlation-id", field: "correlationId", byteOffset: 4, reason: /expected 2147483647, got 65535/ },
  { title: "an advertised version that isn't built", edit: ['frame.is("FindCoordinator", 4)', "false"], id: "bytes/FindCoordinator/v4", field: null, byteOffset: null, reason: /expected a response, got a closed connection/ },
  { title: "the wrong error in the fallback", edit: ["errorCodes.UNSUPPORTED_VERSION", "errorCodes.INVALID_REQUEST"], id: "manners/api-versions-fallback", field: "errorCode", byteOffset: 8, reason: /expected UNSUPPORTED_VERSION \(35\), got INVALID_REQUEST/ },
  { title: "a crash on a null client ID", edit: ["(await respond(frame))", "(frame.clientId!.length, await respond(frame))"], id: "manners/null-client-id", field: null, byteOffset: null, reason: /got a closed connection/ },
  { title: "one frame for each read", edit: ["reader.push(chunk)", "[...reader.push(chunk)].slice(-1)"], id: "manners/pipelining", field: "correlationId", byteOffset: 4, reason: /expected \d+, got \d+/ },
  { title: "responses out of order", edit: ["(await respond(frame))", "void respond(frame).then((r) => r && socket.write(r))"], id: "manners/order-after-slow-request", field: "correlationId", byteOffset: 4, reason: /expected \d+, got \d+/ },
  { title: "a response to acks=0", edit: ["acks !== 0", "true"], id: "manners/acks-0-has-no-response", field: "correlationId", byteOffset: 4, reason: /expected \d+, got \d+/ },
  { title: "a retry that is stored twice", edit: ["producerId !== -1n", "false"], id: "behaviour/idempotence/retry", field: `${PRODUCED}.baseOffset`, reason: /expected 0, got 2/ },
  { title: "a CRC that isn't checked", edit: ["!batch?.valid", "false"], id: "behaviour/record-errors/wrong-crc", field: `${PRODUCED}.errorCode`, reason: /expected CORRUPT_MESSAGE \(2\), got NONE/ },
  { title: "a high watermark that is one too low", edit: ["highWatermark: topic.nextOffset", "highWatermark: topic.nextOffset - 1n"], id: "behaviour/records/fetch-all", field: `${FETCHED}.highWatermark`, reason: /expected 5, got 4/ },
  { title: "batches that keep their offset 0", edit: ["assignOffsets(records, baseOffset)", "({ ...assignOffsets(records, baseOffset), bytes: records })"], id: "behaviour/records/fetch-all", field: `${FETCHED}.records[1].baseOffset`, reason: /expected 3, got 0/ },
  { title: "a batch that is changed without its CRC", edit: ["topic.readFrom(fetchOffset, partitionMaxBytes)", "topic.readFrom(fetchOffset, partitionMaxBytes).map((byte, i) => (i === 42 ? byte ^ 1 : byte))"], id: "behaviour/compression-gzip/fetch", field: `${FETCHED}.records[0].crc`, reason: /CRC/i },
  { title: "a generation that isn't checked", edit: ["generation !== this.generation", "false"], id: "behaviour/classic-group/wrong-generation", field: "errorCode", byteOffset: 13, reason: /expected ILLEGAL_GENERATION \(22\), got NONE/ },
  { title: "offset 0 instead of no offset", edit: ["committedOffset: -1n", "committedOffset: 0n"], id: "behaviour/offsets/none-committed", field: "groups[0].topics[0].partitions[0].committedOffset", reason: /expected -1, got 0/ },
];

function planted(source: string): string {
  const prelude = `let mistake = -1;
const splice = (r: Buffer, at: number, cut: number, ...put: number[]) => {
  const bytes = Buffer.concat([r.subarray(0, at), Buffer.from(put), r.subarray(at + cut)]);
  bytes.writeInt32BE(bytes.length - 4);
  return bytes;
};\n`;
  const edited = MISTAKES.reduce((text, { edit }, i) => {
    const [, key = ""] = /^(\w+: )/.exec(edit[0]) ?? [];
    const [right, wrong] = edit.map((code) => code.slice(key.length));
    const at = text.lastIndexOf(edit[0]);
    expect(at, edit[0]).toBeGreaterThan(0);
    return `${text.slice(0, at)}${key}(mistake === ${i} ? ${wrong} : ${right})${text.slice(at + edit[0].length)}`;
  }, source);
  const choose =
    'if (frame.is("Heartbeat", 2) && frame.decode().groupId === "plant") mistake = frame.decode().generationId;';
  return prelude + edited.replace('if (frame.api === "ApiVersions") {', `${choose}\n$&`);
}

let broker: TestBroker;
beforeAll(async () => {
  broker = await startExample("mock-broker", planted);
});
afterAll(() => broker[Symbol.dispose]());

/** The number of a mistake travels as a generation. Its response may already have the mistake. */
const plant = (generationId: number) =>
  ask(broker.to, requests.Heartbeat(2), { groupId: "plant", generationId }).catch(() => {});

test.each(MISTAKES.map((mistake, i) => ({ ...mistake, i })))(
  "finds $title",
  async ({ i, id, field, byteOffset, reason }) => {
    await plant(i);
    const run = await kwire(["test", "broker", broker.to, "--allow-changes", "--json", "--only", id]);
    const check = JSON.parse(run.stdout).checks.at(-1);
    expect(check).toMatchObject({ id, result: "fail", field, reason: expect.stringMatching(reason) });
    expect(run.code).toBe(3);
    if (byteOffset !== undefined) return expect(check.byteOffset).toBe(byteOffset);
    // The tree of the same response has a field of this name at that byte.
    const { stdout } = await kwire(["decode", check.api, `${check.version}`, "--response"], check.yours.hex);
    const line = stdout
      .split("\n")
      .findLast((text) => text.includes(`[0x${check.byteOffset.toString(16).padStart(4, "0")},`));
    expect(line!.replaceAll("_", "").toLowerCase()).toContain(`+-- ${field!.split(".").at(-1)!.toLowerCase()} `);
  },
);

test("a response to acks=0 is named as that, by the check and by its commands", async () => {
  using broker = await startExample("mock-broker", (source) => source.replaceAll("acks !== 0", "true"));
  const args = ["test", "broker", broker.to, "--allow-changes", "--only", "manners/acks-0-has-no-response"];
  const { stdout } = await kwire(args);
  expect(stdout).toMatch(
    /FAIL \S+\n {2}Sent Produce v9 with acks=0, then ApiVersions v0\. Kafka doesn't respond to Produce/,
  );
  expect(stdout).toMatch(/expected \d+, got \d+, the ID of request 1 \(Produce v9\)/);
  expect(stdout).toContain(`\n  kwire ${args.join(" ")}\n`);
  expect(stdout).not.toContain("yours");
  const { command } = JSON.parse((await kwire([...args, "--json"])).stdout).checks[0];
  const again = await kwire(command.split(" ").slice(1));
  expect(again.stderr).toMatch(/the broker responded to Produce v9 with acks=0, which must not get a response\n$/);
});

/** The check that must fail, and the batches of real clients that the broker refuses. */
const REFUSALS = {
  "uncompressed/produce/librdkafka": 'batch.compression === "none" && batch.partitionLeaderEpoch === 0',
  "gzip/produce/kafkajs": "batch.producerId === -1n && batch.producerEpoch === 0",
  "snappy/produce/franz-go": 'batch.compression === "snappy" && records[61] !== 0x82',
  "lz4/produce/franz-go": 'batch.compression === "lz4" && records[66] !== 0x40',
  "many-records/produce": "batch.count > 255",
};

test("each batch that a broker refuses fails one check", async () => {
  const isRefused = ["!batch?.valid", ...Object.values(REFUSALS)].join(" || ");
  using broker = await startExample("mock-broker", (source) => source.replace("!batch?.valid", isRefused));
  const { checks } = await runConformance(targetOf({ to: broker.to, write: true }), {
    expectations: await recordedExpectations(),
    isWanted: (id) => /^behaviour\/clients-(?:uncompressed|gzip|snappy|lz4|zstd|many-records)\//.test(id),
  });
  const failed = checks.flatMap(({ id, result }) => (result === "fail" ? id.replace("behaviour/clients-", "") : []));
  expect(failed).toEqual(Object.keys(REFUSALS));
});
