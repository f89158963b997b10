// `test/e2e/package/stored-code.test.ts` compiles the same code with the installed package.
import { mkdirSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { describe, expect, test } from "vitest";
import { type FrameCodec, fromHex, type MessageCodec, toHex } from "../../src/public/wire.ts";
import { temporaryFiles } from "../live/client/temporary-files.ts";
import { GENERATING_COMMITS, readGeneratedCode } from "./generated-code.ts";

/** What the stored code exports. */
interface Codecs {
  metadataResponseV12: FrameCodec<object>;
  produceRequestV9: FrameCodec<object>;
  consumerProtocolAssignmentV3: MessageCodec<object>;
}

const WIRE = new URL("../../src/public/wire.ts", import.meta.url);
const { folder } = temporaryFiles();

/** Imports a commit's code, with today's source in the place of `kafka-wire/wire`. */
function importCodecs(commit: string): Promise<Codecs> {
  mkdirSync(`${folder}/${commit}`);
  for (const [name, text] of Object.entries(readGeneratedCode(commit)))
    writeFileSync(`${folder}/${commit}/${name}`, text.replace("kafka-wire/wire", WIRE.href));
  return import(pathToFileURL(`${folder}/${commit}/index.ts`).href);
}

function removeSpaces(hex: string): string {
  return hex.replace(/\s/g, "");
}

describe.each(GENERATING_COMMITS)("the code of %s", async (commit) => {
  const codecs = await importCodecs(commit);

  test("writes and reads a response", () => {
    const body = { brokers: [{ nodeId: 1, host: "café", port: 9092 }], topics: [{ name: "orders" }] };
    const hex = removeSpaces(`00000000 02 00000001 06 636166c3a9 00002384 00 00 00 ffffffff
      02 0000 07 6f7264657273 00000000000000000000000000000000 00 01 80000000 00 00`);
    expect(toHex(codecs.metadataResponseV12.encode(body))).toBe(hex);
    expect(codecs.metadataResponseV12.decode(fromHex(hex)!)).toMatchObject(body);
  });

  test("writes and reads the frame of a request with records", () => {
    const header = { correlationId: 7, clientId: "a" };
    const topicData = [{ name: "t", partitionData: [{ index: 3, records: Uint8Array.of(1, 2) }] }];
    const body = { acks: -1, timeoutMs: 256, topicData };
    const hex = removeSpaces(`00000021 0000 0009 00000007 0001 61 00
      00 ffff 00000100 02 02 74 02 00000003 03 0102 00 00 00`);
    expect(toHex(codecs.produceRequestV9.encodeFrame(header, body))).toBe(hex);
    expect(codecs.produceRequestV9.decodeFrame(fromHex(hex)!)).toMatchObject({ body });
  });

  test("writes and reads a message that starts with its version", () => {
    const body = { assignedPartitions: [{ topic: "t", partitions: [1] }], userData: null };
    const hex = removeSpaces("0003 00000001 0001 74 00000001 00000001 ffffffff");
    expect(toHex(codecs.consumerProtocolAssignmentV3.encode(body))).toBe(hex);
    expect(codecs.consumerProtocolAssignmentV3.decode(fromHex(hex)!)).toEqual(body);
  });

  test("refuses more than 2,000,000 array elements, unless you raise the limit", () => {
    // The count of 2,000,001 assigned topics, and zeros for each of them and for the user data.
    const bytes = new Uint8Array(6 + 6 * 2_000_001 + 4);
    bytes.set(fromHex("0003001e8481")!);
    const codec = codecs.consumerProtocolAssignmentV3;
    expect(() => codec.decode(bytes)).toThrow(expect.objectContaining({ code: "limit", byteOffset: 2 }));
    expect(() => codec.decode(bytes, { maxElements: 2_000_001 })).not.toThrow();
  });

  test("counts four numbers as one element", () => {
    const bytes = fromHex(removeSpaces(`0003 00000001 0000 00000008 ${"00000001".repeat(8)} ffffffff`))!;
    const decode = (maxElements: number) => () => codecs.consumerProtocolAssignmentV3.decode(bytes, { maxElements });
    expect(decode(3)).not.toThrow();
    expect(decode(2)).toThrow(expect.objectContaining({ code: "limit" }));
  });

  test("throws errors with a code, and with the path of a wrong value", () => {
    const codec = codecs.metadataResponseV12;
    const truncated = fromHex(removeSpaces("00000000 02 00000001 06 636166c3a9 0000"))!;
    expect(() => codec.decode(truncated)).toThrow(expect.objectContaining({ code: "truncated" }));
    expect(() => codec.encode({ brokers: [{ port: 2 ** 40 }] })).toThrow(
      expect.objectContaining({ code: "invalid-value", path: "brokers[0].port" }),
    );
  });
});
