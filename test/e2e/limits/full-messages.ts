// Messages of up to 100 MiB that take as much memory as the default limits allow. Run it with a message's name to decode that one.
import { message, requests, responses } from "../../../src/core/messages/index.ts";

const MAX_FRAME_BYTES = 100 << 20;
/** Room in the limit of 2,000,000 for the long strings, and the structs around a list. */
const ELEMENTS = 1_990_000;

type Part = string | Buffer;
const join = (...parts: Part[]): Buffer =>
  Buffer.concat(parts.map((part) => (typeof part === "string" ? Buffer.from(part.replaceAll(" ", ""), "hex") : part)));
const repeat = (count: number, item: Buffer): Buffer => Buffer.alloc(count * item.length, item);

function uvarint(value: number): Buffer {
  return value < 128 ? Buffer.of(value) : join(Buffer.of((value & 127) | 128), uvarint(value >>> 7));
}

const list = (count: number, ...item: Part[]): Buffer => join(uvarint(count + 1), repeat(count, join(...item)));
/** The first character makes V8 store two bytes for each of the others. */
const wideString = (size: number): Buffer => join(uvarint(size + 1), "c480", Buffer.alloc(size - 2, "a"));

/** Fills the frame with a list of long strings. `end` follows each of them. */
function withStrings(before: Part, end: Part, ...after: Part[]): Buffer {
  const rest = join(...after);
  return join(before, list(Math.floor((MAX_FRAME_BYTES - rest.length) / 32_800), wideString(32_767), end), rest);
}

const REPLICAS = "04 000003e8 000003e9 000003ea";
const acknowledge = (batches: Buffer): Buffer =>
  join("00 00 00000000 02", "00".repeat(16), "02 00000000", batches, "00 00 00");
const OFFSETS = "0100000000000000 0100000000000001";

/** Each row has a codec, and a function that writes its message with the given number of elements. */
export const FULL_MESSAGES: Record<
  string,
  [codec: { decode(bytes: Uint8Array): unknown }, write: (elements: number) => Buffer]
> = {
  int8: [requests.ShareAcknowledge(1), (n) => acknowledge(list(1, OFFSETS, list(4 * n, "01"), "00"))],
  int32: [requests.ElectLeaders(2), (n) => join("00 02 01", list(4 * n, "7f000001"), "00 00000000 00")],
  int64: [requests.ListTransactions(0), (n) => withStrings("", "", list(4 * n, "0100000000000001"), "00")],
  UUIDs: [
    requests.BrokerHeartbeat(1),
    (n) => {
      const ids = list(n, "00".repeat(16));
      for (let i = 1; i <= n; i++) ids.writeInt32BE(i, ids.length - 16 * i);
      return join("00".repeat(22), "01 00", uvarint(ids.length), ids);
    },
  ],
  "short int8 lists": [requests.ShareAcknowledge(1), (n) => acknowledge(list(n / 2, OFFSETS, "04 010101 00"))],
  "short int16 lists": [
    requests.StreamsGroupHeartbeat(0),
    (n) =>
      join(
        "01 01 00000000 00000000 00 00 00000000 01 00000000 02 01 01 01 01 01 01",
        list(Math.floor(n / 3), "04 000100020003".repeat(3), "00"),
        "00 00",
        "00 00 00 00 ff 00 00 00 00 00",
      ),
  ],
  "an older version": [
    message("ConsumerProtocolAssignment", 3),
    (n) => {
      const count = Buffer.alloc(4);
      count.writeInt32BE(n / 2);
      const topic = join("0056", wideString(86).subarray(1), "00000003", REPLICAS.slice(2));
      return join("0000", count, repeat(n / 2, topic), "ffffffff");
    },
  ],
  "short int32 lists": [
    responses.DescribeTopicPartitions(0),
    (n) => {
      const partitions = list(n / 4, "00".repeat(14), REPLICAS.repeat(5), "00");
      const topic = (name: Part, entries: Part) => join("0000", name, "00".repeat(17), entries, "00000000 00");
      const count = Math.floor((MAX_FRAME_BYTES - partitions.length) / 32_800);
      return join(
        "00000000",
        uvarint(count + 2),
        repeat(count, topic(wideString(32_767), "01")),
        topic("01", partitions),
        "ff 00",
      );
    },
  ],
  "structs with strings": [
    requests.CreateTopics(5),
    (n) => join("02 01 00000001 0001 01", list(n, wideString(24), wideString(24), "00"), "00 00000000 00 00"),
  ],
  "structs with bytes": [
    requests.SyncGroup(4),
    (n) => join("01 00000000 01 00", list(n / 2, wideString(100), "01 00"), "00"),
  ],
  "unknown tagged fields": [
    requests.Metadata(9),
    (n) => withStrings("", "00", "00 00 00", uvarint(n / 2), repeat(n / 2, join("07 00"))),
  ],
  "structs with a tagged field": [
    requests.CreateTopics(5),
    (n) =>
      join(
        "02 01 00000001 0001 01",
        list(Math.floor(n / 3), wideString(76), wideString(76), "01 07 00"),
        "00 00000000 00 00",
      ),
  ],
};

if (import.meta.main) {
  const [codec, write] = FULL_MESSAGES[process.argv[2]!]!;
  const tryDecode = (bytes: Buffer): string => {
    try {
      codec.decode(bytes);
      return "decoded";
    } catch (error) {
      return (error as { code: string }).code;
    }
  };
  const full = write(ELEMENTS);
  // The reference decoder reads a truncated message again, to find the place of the error.
  console.log(tryDecode(full), tryDecode(full.subarray(0, -1)), tryDecode(write(2_000_004)));
}
