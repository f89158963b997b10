import type { Build, Calls } from "./calls.ts";
import { makeFastCalls } from "./fast-calls.ts";
import type { Library } from "./serve-tasks.ts";
import { makeSimpleCalls } from "./simple-calls.ts";
import { convertBatches, type InputRecord } from "./workloads.ts";

/** The columns of kwire, by name. */
export const CALLS: Record<string, (build: Build) => Calls> = { simple: makeSimpleCalls, fast: makeFastCalls };

const HEADER = { correlationId: 1 };

/** Writes whole requests and reads whole responses with the given calls. */
export function makeLibrary({ createFrameReader, requests }: Build, calls: Calls): Library<InputRecord<unknown>[][]> {
  const fetchRequest = requests.Fetch(17).encodeFrame(HEADER, {});
  const reader = createFrameReader("client", calls.readerOptions);
  return {
    prepare: convertBatches,
    produce(batches, compression, form) {
      const topicData = [{ name: "orders", partitionData: calls.encode(batches, compression, form) }];
      return requests.Produce(11).encodeFramePieces(HEADER, { acks: -1, timeoutMs: 30_000, topicData });
    },
    bodyStart: 15,
    fetch(chunks, form) {
      let sum = 0;
      reader.sent(fetchRequest);
      for (const chunk of chunks)
        for (const frame of reader.push(chunk))
          if (frame.kind === "response" && frame.is("Fetch", 17))
            for (const partition of frame.decode().responses[0]!.partitions)
              sum += calls.consume[form](partition, { fetchOffset: 0n });
      return sum;
    },
  };
}
