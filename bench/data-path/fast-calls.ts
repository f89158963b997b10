import { type Build, type Calls, type Consume, serialize } from "./calls.ts";
import { SAMPLED_BYTE, sumHeaders, sumJson, sumText } from "./checksum.ts";

/** `encodeBatchInto` with one buffer for all requests, `reuseMemory` and `RecordCursor`. */
export function makeFastCalls({ encodeBatchInto, RecordCursor }: Build): Calls {
  const memory = new Uint8Array(2 << 20);
  const cursor = new RecordCursor();

  const consumeBytes: Consume = (partition, position) => {
    let sum = 0;
    cursor.open(partition, position.fetchOffset);
    while (cursor.next()) {
      if (cursor.offset > 0n && cursor.timestamp > 0n)
        sum += cursor.keySize + cursor.valueSize + cursor.bytes[cursor.valueStart + SAMPLED_BYTE]!;
      sum += sumHeaders(cursor.headers());
    }
    position.fetchOffset = cursor.nextOffset;
    return sum;
  };

  function makeStringConsumer(sumValue: (value: string) => number): Consume {
    return (partition, position) => {
      let sum = 0;
      cursor.open(partition, position.fetchOffset);
      while (cursor.next()) {
        if (cursor.offset > 0n && cursor.timestamp > 0n)
          sum += cursor.keyText()!.length + sumValue(cursor.valueText()!);
        sum += sumHeaders(cursor.headers());
      }
      position.fetchOffset = cursor.nextOffset;
      return sum;
    };
  }

  return {
    readerOptions: { reuseMemory: true },
    encode(batches, compression, form) {
      let used = 0;
      return batches.map((records, index) => {
        const { bytes, size } = encodeBatchInto(
          { records: serialize(records, form), compression },
          memory.subarray(used),
        );
        used += size;
        return { index, records: bytes! };
      });
    },
    consume: { bytes: consumeBytes, text: makeStringConsumer(sumText), json: makeStringConsumer(sumJson) },
  };
}
