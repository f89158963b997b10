import { beforeAll, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { formatDocJson, type Subject } from "../../../src/inspect/edit/index.ts";
import { kwire } from "../../cli/run.ts";
import { readRecordsVectors } from "../../core/records/vectors.ts";

const FRAME = { kind: "frame", api: "ApiVersions", direction: "response", version: 4, sizePrefix: true } as const;
const BODY = "000002001200000004000000000000";
const findBatch = (id: string): string => readRecordsVectors().find((vector) => vector.id === id)!.hex;

beforeAll(() => loadCodecs());

test.each<[string, Subject, string, string]>([
  ["a frame", FRAME, `0000001300000007${BODY}`, '"maxVersion": 4'],
  ["a frame without its size", { ...FRAME, sizePrefix: false }, `00000007${BODY}`, '"maxVersion": 4'],
  ["a truncated frame", FRAME, "0000001300000007000002001200", '"error"'],
  ["a frame that ends in its header", FRAME, "000000130000", '"error"'],
  ["a frame with the wrong header version", { ...FRAME, headerVersion: 1 }, `000000140000000700${BODY}`, '"raw"'],
  ["a body", { kind: "message", name: "ApiVersionsResponse", version: 4, stored: false }, BODY, '"maxVersion": 4'],
  [
    "a message after its version",
    { kind: "message", name: "ConsumerProtocolAssignment", version: 1, stored: true },
    "000100000000ffffffff",
    '"userData": null',
  ],
  ["two batches", { kind: "records" }, findBatch("v2/none/create/3") + findBatch("v2/gzip/create/3"), '"gzip"'],
])("kwire encode turns the JSON of %s into the same bytes", async (_name, subject, hex, part) => {
  const json = formatDocJson(defaultCatalog(), { subject, bytes: fromHex(hex)!, locks: [] });
  const { stdout, stderr } = await kwire(["encode"], json);
  expect([stdout.replaceAll("\n", ""), stderr]).toEqual([hex, ""]);
  expect(json).toContain(part);
});
