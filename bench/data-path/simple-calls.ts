import { type Build, type Calls, type Consume, serialize } from "./calls.ts";
import { SAMPLED_BYTE, sumHeaders, sumJson, sumText } from "./checksum.ts";

/** `encodeBatch` and `iterateRecords`. The application writes strings as they are, and reads them with a `TextDecoder`. */
export function makeSimpleCalls({ encodeBatch, iterateRecords }: Build): Calls {
  const decoder = new TextDecoder();

  const consumeBytes: Consume = ({ records }, position) => {
    let sum = 0;
    let lastOffset = position.fetchOffset - 1n;
    for (const { offset, timestamp, key, value, headers } of iterateRecords(records)) {
      if (offset > 0n && timestamp > 0n) sum += key!.length + value!.length + value![SAMPLED_BYTE]!;
      sum += sumHeaders(headers);
      lastOffset = offset;
    }
    position.fetchOffset = lastOffset + 1n;
    return sum;
  };

  function makeStringConsumer(sumValue: (value: string) => number): Consume {
    return ({ records }, position) => {
      let sum = 0;
      let lastOffset = position.fetchOffset - 1n;
      for (const { offset, timestamp, key, value, headers } of iterateRecords(records)) {
        if (offset > 0n && timestamp > 0n) sum += decoder.decode(key!).length + sumValue(decoder.decode(value!));
        sum += sumHeaders(headers);
        lastOffset = offset;
      }
      position.fetchOffset = lastOffset + 1n;
      return sum;
    };
  }

  return {
    readerOptions: {},
    encode: (batches, compression, form) =>
      batches.map((records, index) => ({
        index,
        records: encodeBatch({ records: serialize(records, form), compression }),
      })),
    consume: { bytes: consumeBytes, text: makeStringConsumer(sumText), json: makeStringConsumer(sumJson) },
  };
}
