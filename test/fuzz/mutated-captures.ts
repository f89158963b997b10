import { existsSync, readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { KwireError } from "../../src/core/error/index.ts";
import { listFolder } from "../../src/live/folders/index.ts";
import { readCapture } from "../../src/traffic/analysis/index.ts";
import { diagnose } from "../../src/troubleshoot/diagnosis/index.ts";
import { damaged, randomOf } from "../random.ts";

const FOLDERS = {
  packets: ["capture/data", "capture/wrapped", "capture/networks", "analysis/data"],
  tls: ["tls/data"],
};
const MAX_BYTES = 200_000;
const EDGES = [0, 1, 4, 6, 17, 20, 22, 23, 41, 47, 0x7f, 0x80, 0xfe, 0xff];

/** A capture as its start and its packets or blocks. */
interface Sample {
  name: string;
  parts: Uint8Array[];
  keylog: string | undefined;
}

/** Reads the captures that are mutated. */
export function samplesOf(kind: keyof typeof FOLDERS): Sample[] {
  return FOLDERS[kind].flatMap((folder) =>
    listFolder(`test/traffic/${folder}`)
      .filter((name) => /\.pcap(ng)?(\.gz)?$/.test(name))
      .map((name) => {
        const [path, keys] = [name, name.replace(/\..*/, ".keylog")].map((file) => `test/traffic/${folder}/${file}`);
        const bytes = name.endsWith(".gz") ? gunzipSync(readFileSync(path!)) : readFileSync(path!);
        return { name, parts: partsOf(bytes), keylog: existsSync(keys!) ? readFileSync(keys!, "utf8") : undefined };
      }),
  );
}

function partsOf(file: Buffer): Uint8Array[] {
  const isNg = file.readUInt32BE() === 0x0a0d0d0a;
  const isLittle = isNg ? file[8] === 0x4d : file[0] !== 0xa1;
  const word = (at: number): number => (isLittle ? file.readUInt32LE(at) : file.readUInt32BE(at));
  const parts: Uint8Array[] = isNg ? [] : [Uint8Array.from(file.subarray(0, 24))];
  for (let at = isNg ? 0 : 24; at + 12 <= file.length && at < MAX_BYTES; at += parts.at(-1)!.length)
    parts.push(Uint8Array.from(file.subarray(at, at + (isNg ? word(at + 4) : 16 + word(at + 8)))));
  return parts;
}

/** Loses, repeats, swaps and changes packets. Most changes hit headers, and keep the file's structure. */
function mutated({ parts: original }: Sample, others: readonly Sample[], random: () => number): Buffer {
  const parts = [...original];
  const below = (count: number): number => Math.floor(random() * count);
  for (let steps = 1 + below(1 << below(6)); steps > 0; steps--) {
    const [at, way] = [Math.floor(random() ** 2 * parts.length), random()];
    const part = parts[at]!;
    if (way < 0.1 && at > 1) parts.splice(at, 1);
    else if (way < 0.2) parts.splice(1 + below(parts.length), 0, part);
    else if (way < 0.3 && at > 1) parts.splice(at + below(8), 0, parts.splice(at, 1)[0]!);
    else if (way < 0.33) parts[at] = others[below(others.length)]!.parts[at] ?? part;
    else if (way < 0.35) parts[at] = damaged(part, random);
    else if (part.length > 16) {
      const index = 16 + below(Math.min(part.length - 16, way < 0.8 ? 200 : part.length));
      parts[at] = part.with(index, [EDGES[below(EDGES.length)]!, part[index]! + below(5) - 2, below(256)][below(3)]!);
    }
  }
  return Buffer.concat(parts);
}

/**
 * Reads one mutated capture as exchanges and as a diagnosis, and returns the number of exchanges.
 * @throws Error if a reader crashes, or if a key is in the result
 */
export async function tryMutation(samples: readonly Sample[], seed: number): Promise<number> {
  const random = randomOf(Math.imul(seed, 0x9e3779b1) << 1);
  const sample = samples[seed % samples.length]!;
  const bytes = mutated(sample, samples, random);
  const keylog =
    sample.keylog && random() < 0.1 ? damaged(new TextEncoder().encode(sample.keylog), random) : sample.keylog;
  const results: unknown[] = [];
  let count = 0;
  try {
    results.push(await diagnose(bytes, { keylog }));
    for await (const { partitions, warnings, clientId } of readCapture(bytes, { keylog }))
      results.push(++count, partitions, warnings, clientId);
  } catch (cause) {
    if (!(cause instanceof KwireError)) throw new Error(`${sample.name}, seed ${seed}`, { cause });
    results.push(cause.message);
  }
  const text = JSON.stringify(results);
  if (sample.keylog?.match(/[\da-f]{64,}$/gim)?.some((key) => text.includes(key.slice(0, 16))))
    throw new Error(`${sample.name}, seed ${seed}: the result has a key`);
  return count;
}
