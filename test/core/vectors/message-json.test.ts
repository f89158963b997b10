import { beforeAll, describe, expect, test } from "vitest";
import type { Catalog, Direction } from "../../../src/core/catalog/index.ts";
import { formatJson, type JsonObject, type JsonValue, parseJson } from "../../../src/core/codec/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import {
  decodeFrame,
  decodeMessage,
  encodeJson,
  messageToJson,
  recordsAsJson,
} from "../../../src/core/protocol/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";
import { randomOf, SEED } from "../../random.ts";
import { readRecordsVectors } from "../records/vectors.ts";
import { catalogOf, readVectors, type Vector } from "./vectors.ts";

const vectors = [...readVectors()];

beforeAll(() => loadCodecs());

/** Bytes as JSON, and back through its text. */
function throughText(catalog: Catalog, json: JsonObject): string {
  return toHex(encodeJson(catalog, parseJson(formatJson(json, 2)) as JsonObject));
}

/** A vector's bytes with all that is around the body. */
function wholeOf({ frame, stored, body }: Vector): Uint8Array {
  return fromHex(frame ?? stored ?? body)!;
}

/** What `kwire decode --json` makes of bytes that are said to be a vector's. */
function jsonOf(catalog: Catalog, vector: Vector, bytes: Uint8Array): JsonObject {
  const { schema, version, type } = vector;
  const layout = catalog.layout(schema, version);
  const framing = { layout, sizePrefix: true, stored: vector.stored !== undefined };
  if (vector.frame === undefined) {
    const { value, error } = decodeMessage(catalog, layout, bytes, framing);
    return messageToJson(catalog, bytes, { ...framing, header: undefined, body: value }, error);
  }
  const api = catalog.apiOf(catalog.message(schema))!;
  const { header, body, error } = decodeFrame(catalog, api, type as Direction, version, bytes);
  return messageToJson(catalog, bytes, { ...framing, header, body }, error);
}

describe("JSON gives back the same bytes", () => {
  test("of every message that Kafka's code wrote, and none of them needs its raw bytes", () => {
    const faults = vectors.flatMap((vector) => {
      const catalog = catalogOf(vector);
      const bytes = wholeOf(vector);
      const json = jsonOf(catalog, vector, bytes);
      if (json.raw !== undefined || json.error !== undefined) return [`${vector.id}: raw, ${json.error}`];
      return throughText(catalog, json) === toHex(bytes) ? [] : [`${vector.id}: other bytes`];
    });
    expect(faults).toEqual([]);
  });

  test("of all record batches that Kafka's code wrote, damaged ones too", () => {
    const faults = readRecordsVectors().filter(({ hex }) => {
      const records = recordsAsJson();
      const json = parseJson(formatJson(records.write(fromHex(hex)!)));
      return toHex(records.read(json as JsonValue[], "")) !== hex;
    });
    expect(faults.map(({ id }) => id)).toEqual([]);
  });

  test("of messages with bytes changed, cut off or added", () => {
    const random = randomOf(SEED);
    const faults: string[] = [];
    for (let i = 0; i < 3_000; i++) {
      const vector = vectors[Math.floor(random() * vectors.length)]!;
      const bytes = wholeOf(vector);
      for (let n = 1 + random() * 3; n > 0; n--) bytes[Math.floor(random() * bytes.length)] = random() * 256;
      const cut = random() < 0.2 ? bytes.subarray(0, random() * bytes.length) : bytes;
      const catalog = catalogOf(vector);
      const json = jsonOf(catalog, vector, cut);
      if (throughText(catalog, json) !== toHex(cut)) faults.push(`${vector.id}: ${toHex(cut)} (seed ${SEED})`);
    }
    expect(faults).toEqual([]);
  });
});
