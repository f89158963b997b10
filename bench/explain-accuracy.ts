// `node bench/explain-accuracy.ts [--seed N] [CAPTURE…]`: how often `explain` names the right API and direction, for real frames
// with one fault and for the cases of the tests. It takes one random frame for each version of a message in the captures.
// Without captures, it takes the tests' frames of franz-go and librdkafka. No price was learned from these two clients.
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { defaultCatalog } from "../src/core/catalog/index.ts";
import { loadCodecs } from "../src/core/compression/index.ts";
import { hasOwnSize } from "../src/core/protocol/index.ts";
import { toHex } from "../src/core/wire/index.ts";
import { type CapturedMessage, dissectCapture, messagesOf } from "../src/traffic/dissect/index.ts";
import { bodyVersionOf } from "../src/traffic/dissect/message.ts";
import { explain } from "../src/troubleshoot/explain/index.ts";
import { isMeant, readOutsideCases, readOwnCases } from "../test/inspect/recognize/cases.ts";
import { damaged, isRight, type Recorded, readRecorded } from "../test/inspect/recognize/faults.ts";
import { randomOf } from "../test/random.ts";

const OTHER_FAULTS = ["two bytes are missing", "a byte is another", "the size is little-endian", "a field is missing"];
/** Larger frames are mostly records. */
const LARGEST = 20_000;

const { values, positionals } = parseArgs({
  options: { seed: { type: "string", default: "1" } },
  allowPositionals: true,
});
// The generator ignores the lowest bit.
const seed = 2 * Number(values.seed) - 1;
const catalog = defaultCatalog();
await loadCodecs();

const times: number[] = [];
const results = damaged(positionals.length > 0 ? sample(positionals) : readRecorded(), seed).map(
  ({ frame, fault, bytes }) => {
    const before = process.threadCpuUsage();
    const { verdicts } = explain(catalog, bytes);
    const { user, system } = process.threadCpuUsage(before);
    times.push((user + system) / 1000);
    const kind = fault === "none" ? "intact" : OTHER_FAULTS.includes(fault) ? "other fault" : "known fault";
    const place = verdicts.slice(0, 3).findIndex((verdict) => isRight(verdict, frame));
    return { group: `${frame.direction}, ${kind}`, certainty: verdicts[0]!.certainty, place };
  },
);

console.log(`${"".padEnd(24)} count    first  first 3`);
for (const key of ["group", "certainty"] as const)
  for (const name of new Set(results.map((result) => result[key]).sort()))
    print(
      name,
      results.filter((result) => result[key] === name).map(({ place }) => place),
    );
print(
  "cases",
  (readOutsideCases() ?? readOwnCases()).map((item) =>
    explain(catalog, item.fullHex ?? item.hex)
      .verdicts.slice(0, 3)
      .findIndex((verdict) => isMeant(verdict, item)),
  ),
);
times.sort((a, b) => a - b);
const [median, slow] = [0.5, 0.95].map((share) => times[Math.floor(share * times.length)]!.toFixed(1));
console.log(`CPU time of a frame: median ${median} ms, 95 % under ${slow} ms`);

/** @param places of the right answer among the verdicts, or -1 */
function print(name: string, places: readonly number[]): void {
  const shares = [1, 3].map(
    (first) => (100 * places.filter((place) => place >= 0 && place < first).length) / places.length,
  );
  console.log(
    name.padEnd(24),
    String(places.length).padStart(5),
    ...shares.map((share) => `${share.toFixed(1)} %`.padStart(8)),
  );
}

function sample(files: readonly string[]): Recorded[] {
  const alike = new Map<string, Recorded[]>();
  for (const recording of files) {
    const keep = (message: CapturedMessage): void => {
      const { bytes, direction, request } = message;
      const version = bodyVersionOf(message);
      if (version === undefined || bytes.length > LARGEST || !hasOwnSize(bytes)) return;
      const key = `${direction} ${request.apiKey} ${version}`;
      if (!alike.has(key)) alike.set(key, []);
      alike.get(key)!.push({ recording, direction, apiKey: request.apiKey, version, hex: toHex(bytes) });
    };
    const { capture } = dissectCapture({
      catalog,
      bytes: "borrowed",
      onEvent(event) {
        if (event.kind === "exchange") for (const { frame } of messagesOf(event.exchange)) keep(frame!);
      },
    });
    capture.push(readFileSync(recording));
    capture.end();
  }
  const random = randomOf(seed);
  return [...alike.values()].map((frames) => frames[Math.floor(random() * frames.length)]!);
}
