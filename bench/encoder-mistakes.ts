// `npm run bench -- encoder-mistakes [--checkout PATH] [--seed N] [--answers] [CASES…]`: how often `explain` names the mistakes of
// an encoder, and how often it invents one. It's told the API and the version.
//
//   --checkout PATH  measures another checkout, such as that of a release
//   --answers        also prints each re-enacted case with its answer, to be judged by reading
//   CASES            only these files of `test/inspect/recognize/data/`
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import type * as Library from "../src/public/index.ts";
import { damaged, isRight, type Recorded, readRecorded } from "../test/inspect/recognize/faults.ts";
import { decodesAs, plantMistakes, resize } from "../test/inspect/recognize/wrong-encoders.ts";
import { hintOf, readWrongFrames } from "../test/inspect/recognize/wrong-frames.ts";
import { randomOf } from "../test/random.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    checkout: { type: "string", default: "." },
    seed: { type: "string", default: "1" },
    answers: { type: "boolean" },
  },
});
const library: typeof Library = await import(pathToFileURL(resolve(values.checkout, "src/public/index.ts")).href);
const catalog = library.defaultCatalog();
// The generator ignores the lowest bit.
const seed = 2 * Number(values.seed) - 1;
const random = randomOf(seed);
const frames = readRecorded();
const responses = frames.filter(({ direction }) => direction === "response");

/** Bytes that no encoder's mistake explains. */
const BLAMELESS: Record<string, (frame: Recorded, bytes: Buffer) => Uint8Array | undefined> = {
  "truncated frames": (_, bytes) => truncate(bytes),
  "truncated frames with a matching size": (_, bytes) => resize(truncate(bytes)),
  "random bodies": ({ direction }, bytes) => {
    const bodyStart = direction === "request" ? 14 + bytes.readInt16BE(12) : 8;
    return bytes.map((byte, at) => (at < bodyStart ? byte : 256 * random()));
  },
  "responses of another API": ({ direction, apiKey }) => {
    const others = responses.filter((other) => other.apiKey !== apiKey);
    return direction === "response" ? Buffer.from(others[Math.floor(random() * others.length)]!.hex, "hex") : undefined;
  },
};

for (const file of positionals.length > 0 ? positionals : ["wrong-encoders.jsonl", "unseen-encoders.jsonl"])
  measureCases(file);
if (positionals.length === 0) measureRecordedFrames();

function measureCases(file: string): void {
  const results = readWrongFrames(file)
    .filter(({ pattern }) => pattern)
    .map((entry) => {
      const bytes = Buffer.from(entry.hex, "hex");
      const verdict = library.explain(catalog, bytes, { as: hintOf(entry) }).verdicts[0]!;
      const isCorrected = new RegExp(`^${entry.pattern}$`).test(correct(bytes, verdict));
      if (values.answers)
        console.log(
          [`${entry.id}, ${isCorrected ? "" : "not "}corrected: ${entry.truth}`, ...verdict.faults].join("\n    "),
        );
      return isCorrected;
    });
  printShare(`${file}: the fix gives the right bytes`, results);
}

function measureRecordedFrames(): void {
  printShare(
    "valid frames: blamed",
    frames.map((frame) => explainAs(frame, Buffer.from(frame.hex, "hex")).faults.length > 0),
  );
  for (const [title, make] of Object.entries(BLAMELESS)) {
    const results = [...frames, ...frames].flatMap((frame) => {
      const bytes = make(frame, Buffer.from(frame.hex, "hex"));
      return bytes && !decodesAs(frame, bytes) ? explainAs(frame, bytes).fix !== undefined : [];
    });
    printShare(`${title}: an invented fix`, results);
  }
  const faulty = damaged(frames, seed).filter(({ frame, bytes }) => !decodesAs(frame, bytes));
  printShare(
    "single faults: restored exactly",
    faulty.map(({ frame, bytes }) => correct(bytes, explainAs(frame, bytes)) === frame.hex),
  );
  const guesses = responses.flatMap((frame) =>
    [1, 2].flatMap((count) => {
      const bytes = plantMistakes(frame, count, random);
      return bytes ? isRight(library.explain(catalog, bytes).verdicts[0]!, frame) : [];
    }),
  );
  printShare("responses with one or two mistakes, without a hint: the right API", guesses);
}

function truncate(frame: Buffer): Buffer {
  return frame.subarray(0, 9 + Math.floor(random() * (frame.length - 9)));
}

function explainAs({ apiKey, version, direction }: Recorded, bytes: Uint8Array): Library.Verdict {
  return library.explain(catalog, bytes, { as: { name: catalog.api(apiKey).name, version, direction } }).verdicts[0]!;
}

function correct(bytes: Uint8Array, { fix }: Library.Verdict): string {
  return Buffer.from(fix ? library.applyFix(bytes, fix) : bytes).toString("hex");
}

function printShare(title: string, results: readonly boolean[]): void {
  console.log(`${title}: ${results.filter(Boolean).length} of ${results.length}`);
}
