import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { codecOf, loadCodecs } from "../../../src/core/compression/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { decodeFrame, decodeMessage, decodeRecords } from "../../../src/core/protocol/index.ts";
import { encodeBatch, encodeMessageSet } from "../../../src/core/records/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { readInput } from "../../../src/inspect/input/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { readRecordsVectors } from "../../core/records/vectors.ts";
import { readVectors } from "../../core/vectors/vectors.ts";
import { sampleSize } from "../../long.ts";
import { damaged, randomOf, SEED } from "../../random.ts";
import { tilingProblems } from "../../trace.ts";

/** A million takes too long for CI: set `KWIRE_FUZZ_COUNT` for that. */
const COUNT = Number(process.env.KWIRE_FUZZ_COUNT ?? sampleSize({ slow: 20_000, long: 200_000 }));
const LARGEST_HEAP = 3e9;
const RECORD_LIMITS = { maxInflatedBytes: 1 << 20, maxNodes: 100_000 };

await loadCodecs();
const catalog = defaultCatalog();
const random = randomOf(SEED);
const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)]!;

const messages = [...readVectors()].filter(({ release, body }) => release === undefined && body.length < 6_000);
const frames = messages.filter(({ frame }) => frame !== undefined);
const batches = [
  ...readRecordsVectors()
    .map(({ hex }) => fromHex(hex)!)
    .filter(({ length }) => length < 6_000),
  ...bombs(),
  nested(),
];
const texts = [
  "00 00 00 26 00 12 ff",
  "00000000: 0000 0026 0012  ...&..\n00000006: ff\n",
  "[0, 1, -3, 255]",
  'b"\\x00\\x12abc"',
  "AAAAJgASAAQ=",
  "Invalid receive (size = 369295617)",
  '{"requestHeader":{"requestApiKey":3,"requestApiVersion":1},"request":{"topics":[]}}',
];

/** Batches that inflate to far more than they are. */
function bombs(): Uint8Array[] {
  const zeros = new Uint8Array(24 << 20);
  return (["gzip", "snappy", "lz4", "zstd"] as const).map((compression) =>
    encodeBatch({ baseTimestamp: -1, compression, records: [{ key: null, value: zeros }] }),
  );
}

/** A wrapper inside a wrapper inside a wrapper, which no reader follows. */
function nested(): Uint8Array {
  let set = encodeMessageSet({ magic: 1, records: [{ key: null, value: Uint8Array.of(1) }] });
  for (let depth = 0; depth < 50; depth++) {
    const value = codecOf("gzip")!.deflate(set);
    set = encodeMessageSet({ magic: 1, records: [{ key: null, value }] });
    // The attributes say that the value is compressed.
    set[17] = 1;
  }
  return set;
}

const mutated = (bytes: Uint8Array): Uint8Array => damaged(bytes, random);

function mutatedText(text: string): string {
  let changed = text;
  for (let n = 1 + random() * 4; n > 1; n--) {
    const at = Math.floor(random() * (changed.length + 1));
    const piece = pick([
      "0x",
      "\\x",
      "[",
      "]",
      "{",
      '"',
      "ff",
      "-",
      "9".repeat(12),
      "\n",
      "*\n",
      "…",
      "\u0000",
      "😀",
      "(byte)",
      "/*",
      changed.slice(0, at),
    ]);
    changed = changed.slice(0, at) + piece + changed.slice(at + Math.floor(random() * 4));
  }
  return changed.slice(0, 4_000);
}

/** One reading; what is thrown must be an error of kwire's, and is in limits and located where bytes are at fault. */
function readOne(): void {
  const way = random();
  if (way < 0.45) {
    const { schema, version, body } = pick(messages);
    const bytes = mutated(fromHex(body)!);
    const { root, error } = decodeMessage(catalog, catalog.layout(schema, version), bytes);
    checkTrace(root, error, bytes);
  } else if (way < 0.8) {
    const { schema, version, frame, type } = pick(frames);
    const api = catalog.apiOf(catalog.message(schema))!;
    const bytes = mutated(fromHex(frame!)!);
    const { root, error } = decodeFrame(catalog, api, type as "request", version, bytes);
    checkTrace(root, error, bytes);
  } else if (way < 0.97) {
    const bytes = mutated(pick(batches));
    const { nodes, error } = decodeRecords(catalog, bytes, 0, bytes.length, RECORD_LIMITS);
    if (error) expect(error.byteOffset).toBeTypeOf("number");
    for (const node of nodes) expect(tilingProblems(node)).toEqual([]);
    expect(nodes.reduce((at, { start, end }) => (start === at ? end : -1), 0)).toBe(bytes.length);
  } else if (way < 0.9995) readInput(mutatedText(pick(texts)));
  else
    explain(
      catalog,
      random() < 0.5 ? mutatedText(pick(texts)) : mutated(fromHex(pick(frames).frame!)!).subarray(0, 2_000),
    );
}

function checkTrace(
  root: Parameters<typeof tilingProblems>[0],
  error: { byteOffset: number | undefined; code: string } | undefined,
  bytes: Uint8Array,
): void {
  const [gap] = tilingProblems(root);
  if (gap || root.end !== bytes.length) expect.fail(`a byte has no leaf: ${gap}`);
  if (error && !(error.byteOffset! >= 0 && error.byteOffset! <= bytes.length))
    expect.fail(`an error without a place: ${error.code}`);
}

test(`${COUNT} mutated inputs end in a value or a located error, within limits (seed ${SEED})`, {
  timeout: 40 * 60_000,
}, () => {
  let slowest = 0;
  for (let i = 0; i < COUNT; i++) {
    const start = performance.now();
    try {
      readOne();
    } catch (error) {
      if (!(error instanceof KwireError)) throw new Error(`input ${i}, seed ${SEED}`, { cause: error });
    }
    const took = performance.now() - start;
    if (took > slowest) slowest = took;
  }
  expect(process.memoryUsage().heapTotal).toBeLessThan(LARGEST_HEAP);
  console.log(`${COUNT} inputs, seed ${SEED}, the slowest ${Math.round(slowest)} ms`);
});
