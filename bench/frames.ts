// `npm run bench -- frames CHECKOUT`: the speed of reading and writing frames, next to that of another built checkout.
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Messages from "../src/public/messages.ts";

const TURNS = 21;
const STREAM_BYTES = 1 << 23;
const CHUNK_BYTES = 1 << 16;

if (process.argv[2] === undefined) throw new Error("expected the folder of a built checkout");
const builds: (typeof Messages)[] = await Promise.all(
  [".", process.argv[2]].map((root) => import(pathToFileURL(resolve(root, "dist/public/messages.js")).href)),
);

/** Returns how many times as fast this build is: the median and the middle half of the turns. */
function compare(work: (build: typeof Messages) => void): string {
  const ratios = Array.from({ length: TURNS }, () => {
    const [today, other] = builds.map((build) => {
      const start = performance.now();
      work(build);
      return performance.now() - start;
    });
    return other! / today!;
  }).sort((a, b) => a - b);
  const [low, median, high] = [0.25, 0.5, 0.75].map((share) => ratios[share * (TURNS - 1)]!.toFixed(2));
  return `${median} (${low} to ${high})`;
}

for (const size of [100, 1000, 16_000, 1_100_000]) {
  const body = { acks: -1, topicData: [{ name: "orders", partitionData: [{ records: new Uint8Array(size) }] }] };
  const encode = ({ requests }: typeof Messages): Uint8Array =>
    requests.Produce(9).encodeFrame({ correlationId: 1 }, body);
  const count = Math.ceil(STREAM_BYTES / size);
  const stream = Buffer.concat(Array(count).fill(encode(builds[0]!)));
  const reading = compare(({ createFrameReader }) => {
    const reader = createFrameReader("server");
    for (let start = 0; start < stream.length; start += CHUNK_BYTES)
      for (const frame of reader.push(stream.subarray(start, start + CHUNK_BYTES)))
        if (frame.kind === "request") frame.decode();
    reader.end();
  });
  const writing = compare((build) => {
    for (let i = 0; i < count; i++) encode(build);
  });
  console.log(`Produce with ${size} bytes of records: reading ${reading}, writing ${writing}`);
}
