// `node bench/crc.ts`: CRC-32C by tables in JavaScript, by WebAssembly, and as the package has it.
import { slicedCrc32c } from "../src/core/wire/crc32c.ts";
import { foldingCrc32c } from "../src/core/wire/crc32c-fold.ts";
import { crc32c } from "../src/core/wire/index.ts";
import { peer, sideBySide } from "./side-by-side.ts";

type Crc = (bytes: Uint8Array) => number;

const SIZES = [16, 100, 640, 1_000, 5_000, 16_000, 64_000, 1_000_000, 8_000_000];
const folding = foldingCrc32c(slicedCrc32c)!;

for (const size of SIZES) {
  const bytes = Uint8Array.from({ length: size }, (_, i) => Math.imul(i, 0x9e3779b1) >>> 13);
  const buffer = Buffer.from(bytes);
  sideBySide(`${size} bytes`, size, [
    { name: "JavaScript", run: () => ~slicedCrc32c(-1, bytes, 0, size) >>> 0 },
    { name: "WebAssembly", run: () => ~folding(-1, bytes, 0, size) >>> 0 },
    { name: "crc32c", run: () => crc32c(bytes) },
    { name: "crc32c of a Buffer", run: () => crc32c(buffer) },
    ...peer("@node-rs/crc32 (native)", (load) => {
      const crc = load("@node-rs/crc32").crc32c as Crc;
      return () => crc(buffer);
    }),
    ...peer("@platformatic/wasm-utils", (load) => {
      const crc = load("@platformatic/wasm-utils").crc32c as Crc;
      return () => crc(buffer);
    }),
    ...peer("kafkajs", (load) => {
      const crc = load("kafkajs/src/protocol/recordBatch/crc32C") as Crc;
      return () => crc(buffer);
    }),
  ]);
}
