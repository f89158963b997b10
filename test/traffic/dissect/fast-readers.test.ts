import { expect, test } from "vitest";
import { OutputBuffer } from "../../../src/cli/io/output-buffer.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decode } from "../../../src/core/codec/index.ts";
import { presentFields, type TypeLayout } from "../../../src/core/layout/index.ts";
import { responses } from "../../../src/core/messages/index.ts";
import { type CapturedMessage, JsonWriter } from "../../../src/traffic/dissect/index.ts";
import { MessageDecoder } from "../../../src/traffic/dissect/message-decoder.ts";
import { catalogOf, readVectors } from "../../core/vectors/vectors.ts";
import { sampleSize } from "../../long.ts";
import { damaged, randomOf, SEED } from "../../random.ts";

/** The first run has the intact bytes. */
const RUNS_PER_VECTOR = sampleSize({ slow: 2, long: 12 });

/** Brings a decoded value and the JSON of a request log into one form. A missing tagged field has its default. */
function comparable(type: TypeLayout, value: unknown): unknown {
  if (value === null) return null;
  if (type.kind === "array") return (value as unknown[]).map((element) => comparable(type.element, element));
  if (type.kind === "struct") {
    const struct = value as Record<string, unknown>;
    return presentFields(type.struct).map(({ key, type, tag, makeDefault }) =>
      comparable(type, key in struct ? struct[key] : tag === undefined ? struct[`${key}SizeInBytes`] : makeDefault()),
    );
  }
  if (value instanceof Uint8Array)
    return type.kind === "records" ? String(value.length) : Buffer.from(value).toString("base64");
  return String(type.kind === "float64" ? Number(value) : value);
}

const exactNumbers = (_: string, value: unknown, context?: { source: string }) =>
  typeof value === "number" ? context!.source : value;

test("the skimmer and the JSON writer agree with the reference decoder on Kafka's bytes and their mutations", () => {
  const random = randomOf(SEED);
  const parts: Buffer[] = [];
  const out = new OutputBuffer((bytes) => parts.push(Buffer.from(bytes)));
  const differences: string[] = [];
  const verdicts = new Set<boolean>();
  const vectors = [...readVectors()].filter(({ frame }) => frame !== undefined);
  for (const [catalog, own] of Map.groupBy(vectors, catalogOf)) {
    const [decoder, writer] = [new MessageDecoder(catalog), new JsonWriter(catalog, out, { showSecrets: true })];
    for (const { id, type: kind, apiKey, version: apiVersion, body, schema, headerVersion } of own) {
      const layout = catalog.layout(schema, apiVersion);
      const root: TypeLayout = { kind: "struct", struct: layout.struct, presence: undefined };
      const intact = new Uint8Array(Buffer.from(body, "hex"));
      for (let run = 0; run < RUNS_PER_VECTOR; run++) {
        const bytes = run === 0 ? intact : damaged(intact, random);
        const frame = {
          kind,
          direction: kind,
          bytes,
          request: { apiKey, apiVersion },
          apiVersion,
          headerVersion,
          bodyStart: 0,
          isTruncated: false,
        } as CapturedMessage;
        const message = { ...decoder.decode(frame, true), frame };
        writer.write(message);
        out.flush();
        const json = JSON.parse(Buffer.concat(parts.splice(0)).toString(), exactNumbers);
        const { value, end, error } = decode(layout, bytes, { trace: false });
        const expected = error ? [true, 0, null] : [false, bytes.length - end, comparable(root, value)];
        const got = [message.isMalformed, message.leftoverBytes, comparable(root, json)];
        if (JSON.stringify(got) !== JSON.stringify(expected))
          differences.push(`${id} ${Buffer.from(bytes).toString("hex").slice(0, 400)}`);
        verdicts.add(message.isMalformed);
      }
    }
  }
  expect(differences.slice(0, 3), `seed ${SEED}`).toEqual([]);
  expect(verdicts.size).toBe(2);
}, 180_000);

test("a message within the dissector's limit is decoded, although the library would weigh it as too large", () => {
  const count = 1_100_000;
  // Metadata v0: no broker, and one topic without a name. Each partition has 18 bytes of zeros.
  const bytes = Buffer.alloc(16 + 18 * count);
  bytes.writeInt32BE(1, 4);
  bytes.writeInt32BE(count, 12);
  const catalog = defaultCatalog();
  expect(() => responses.Metadata(0).decode(bytes)).toThrow("array elements");
  const request = { apiKey: 3, apiVersion: 0, correlationId: 1 };
  const frame = {
    kind: "response",
    direction: "response",
    bytes,
    bodyStart: 0,
    headerVersion: 0,
    apiVersion: 0,
    request,
  };
  const message = new MessageDecoder(catalog).decode(frame as unknown as CapturedMessage);
  expect(message).toMatchObject({ isComplete: true, isTooLarge: false });
});
