// `node bench/compression.ts`: the compression types on 1 MB and on 1 kB of records, with what Node has, with
// what browsers get, and by the packages of a directory.

import { codecOf, loadCodecs } from "../src/core/compression/index.ts";
import { BATCH_HEADER_SIZE, encodeBatch } from "../src/core/records/index.ts";
import { encodeUtf8 } from "../src/core/wire/index.ts";
import type { loadPeer } from "./peers/install.ts";
import { type Candidate, peer, sideBySide } from "./side-by-side.ts";

type Bytes = (bytes: Uint8Array) => unknown;

await loadCodecs();

/** Records of 100 bytes whose values are alike but not the same. */
function records(count: number): Uint8Array {
  let state = 1;
  const random = (below: number): number => {
    state = Math.imul(state, 0x5851f42d) + 0x14057b7f;
    return (state >>> 8) % below;
  };
  const one = (i: number) => ({
    key: encodeUtf8(`user-${random(50_000)}`),
    value: encodeUtf8(
      `{"id":${1_000_000 + i},"at":${1_700_000_000_000 + i * 37},"page":"/item/${random(5_000)}","ms":${random(900)},"ok":true}`,
    ),
  });
  return encodeBatch({ records: Array.from({ length: count }, (_, i) => one(i)) }).subarray(BATCH_HEADER_SIZE);
}

/** As in a browser, where there is no zlib. */
function withoutZlib(name: string, run: () => unknown): Candidate {
  const { getBuiltinModule } = process;
  return {
    name,
    run: () => {
      process.getBuiltinModule = (() => undefined) as unknown as typeof getBuiltinModule;
      run();
      process.getBuiltinModule = getBuiltinModule;
    },
  };
}

function bound(run: Bytes | undefined, bytes: Uint8Array): () => unknown {
  if (!run) throw new Error("it does not write");
  return () => run(bytes);
}

for (const raw of [records(10_000), records(10)]) {
  for (const type of ["gzip", "snappy", "lz4", "zstd"] as const) {
    const codec = codecOf(type)!;
    const deflated = Buffer.from(codec.deflate(raw));
    const options = { maxBytes: 1 << 26 };
    const read: Candidate[] = [{ name: "kwire", run: () => codec.inflate(deflated, options) }];
    const write: Candidate[] = [{ name: "kwire", run: () => codec.deflate(raw) }];
    if (type === "gzip" || type === "zstd") {
      read.push(withoutZlib("kwire in a browser", () => codec.inflate(deflated, options)));
      write.push(withoutZlib("kwire in a browser", () => codec.deflate(raw)));
    }
    const both = (name: string, of: (load: typeof loadPeer) => { read: Bytes; write?: Bytes }): void => {
      read.push(...peer(name, (load) => bound(of(load).read, deflated)));
      write.push(...peer(name, (load) => bound(of(load).write, raw)));
    };
    if (type === "snappy") {
      both("kafkajs-snappy", (load) => {
        const { decompress, compress } = load("kafkajs-snappy")();
        return { read: decompress, write: (buffer) => compress({ buffer }) };
      });
    }
    if (type === "lz4") {
      both("lz4js", (load) => {
        const { decompress, compress } = load("lz4js");
        return { read: decompress, write: compress };
      });
      both("@platformatic/wasm-utils", (load) => {
        const { lz4Decompress, lz4Compress } = load("@platformatic/wasm-utils");
        return { read: lz4Decompress, write: lz4Compress };
      });
    }
    if (type === "zstd") both("fzstd", (load) => ({ read: load("fzstd").decompress }));
    if (type === "gzip") {
      both("pako", (load) => {
        const { ungzip, gzip } = load("pako");
        return { read: ungzip, write: gzip };
      });
    }
    const sizes = `${raw.length} bytes, ${deflated.length} of ${type}`;
    sideBySide(`reading ${sizes}`, raw.length, read);
    sideBySide(`writing ${sizes}`, raw.length, write);
  }
}
