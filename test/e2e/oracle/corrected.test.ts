import { expect, onTestFinished, test } from "vitest";
import { defaultCatalog, headerVersionOf } from "../../../src/core/catalog/index.ts";
import { explainAndFix, hintOf, readWrongFrames, type WrongFrame } from "../../inspect/recognize/wrong-frames.ts";
import { sample } from "../../long.ts";
import { FIRST_BUILDS_MS, RELEASES, startDecoder, versionsOf } from "./client.ts";

/** Files in test/inspect/recognize/data. */
const FILES = ["wrong-batches.jsonl", "wrong-encoders.jsonl", "unseen-encoders.jsonl"];

type Decoder = ReturnType<typeof startDecoder>;

async function checkBatches(kafka: Decoder, id: string, hex: string): Promise<void> {
  const answer = await kafka.ask({ schema: "records", hex });
  expect.soft(answer.error, id).toBeUndefined();
  expect.soft(answer, id).toMatchObject({ validBytes: hex.length / 2 });
  for (const batch of answer.batches ?? []) expect.soft(batch, id).toMatchObject({ valid: true });
}

async function checkFrame(kafka: Decoder, frame: WrongFrame, hex: string): Promise<void> {
  const { id, message, version } = frame;
  const { name, direction } = hintOf(frame);
  expect.soft(Number.parseInt(hex.slice(0, 8), 16), id).toBe(hex.length / 2 - 4);
  const header = await kafka.ask({
    schema: direction === "request" ? "RequestHeader" : "ResponseHeader",
    version: headerVersionOf(defaultCatalog(), defaultCatalog().api(name), direction, version),
    hex: hex.slice(8),
  });
  const body = await kafka.ask({ schema: message, version, hex: hex.slice(hex.length - 2 * header.remaining!) });
  expect.soft([header.error, body.error, body.remaining], id).toEqual([undefined, undefined, 0]);
  if (frame.batch) expect.soft(body.records, id).toHaveLength(1);
  for (const records of body.records ?? []) if (records.hex) await checkBatches(kafka, id, records.hex);
}

test.each(FILES)("Kafka reads each corrected frame and batch of %s", { timeout: FIRST_BUILDS_MS }, async (file) => {
  const frames = readWrongFrames(file);
  const unread = new Set(sample(frames, frames.length / 6));
  let fixCount = 0;
  for (const release of RELEASES) {
    const versions = versionsOf(release);
    const kafka = startDecoder(release);
    onTestFinished(() => kafka.close());
    for (const frame of [...unread].filter(({ message, version }) => versions.has(`${message}/${version}`))) {
      unread.delete(frame);
      const batch = frame.batch && explainAndFix(frame.batch).fixed;
      if (batch) await checkBatches(kafka, frame.id, batch);
      const { fixed } = explainAndFix(frame.hex, hintOf(frame));
      if (!fixed) continue;
      fixCount++;
      await checkFrame(kafka, frame, fixed);
    }
    await kafka.close();
  }
  expect(Array.from(unread, ({ id }) => id)).toEqual([]);
  expect(fixCount).toBeGreaterThan(0);
});
