import { readFileSync } from "node:fs";
import { describe, expect, expectTypeOf, test } from "vitest";
import { type Message, message } from "../../../src/core/messages/index.ts";
import { fromHex, type Input, type MessageCodec, toHex } from "../../../src/core/wire/index.ts";

/** Written by the classes of Kafka that use the messages: `oracle/written`. */
const written = new Map(
  readFileSync(new URL("data/written.txt", import.meta.url), "utf8")
    .trim()
    .split("\n")
    .map((line) => {
      const [name, version, hex] = line.split(" ");
      return [`${name} v${version}`, hex!];
    }),
);

const topics = ["orders"];
const ownedPartitions = [{ topic: "orders", partitions: [0, 1] }];
const assignment = { assignedPartitions: ownedPartitions };

/** A codec with a value, and a check against the bytes that Kafka wrote for it. */
function example<T>(codec: MessageCodec<T>, value: Input<T>) {
  const check = (hex: string): void => {
    expect(toHex(codec.encode(value))).toBe(hex);
    expect(codec.encodePieces(value).map(toHex).join("")).toBe(hex);
    const bytes = fromHex(hex)!;
    expect(toHex(codec.encode(codec.decode(bytes) as Input<T>))).toBe(hex);
    expect(codec.decodeAt(Buffer.concat([bytes, bytes]), bytes.length, 2 * bytes.length).end).toBe(2 * bytes.length);
  };
  return { subject: codec.subject, check };
}

const CASES = [
  example(message("ConsumerProtocolSubscription", 0), { topics }),
  example(message("ConsumerProtocolSubscription", 1), { topics, ownedPartitions }),
  example(message("ConsumerProtocolSubscription", 2), { topics, ownedPartitions, generationId: 7 }),
  example(message("ConsumerProtocolSubscription", 3), { topics, ownedPartitions, generationId: 7, rackId: "r1" }),
  example(message("ConsumerProtocolAssignment", 0), assignment),
  example(message("ConsumerProtocolAssignment", 1), assignment),
  example(message("ConsumerProtocolAssignment", 2), assignment),
  example(message("ConsumerProtocolAssignment", 3), assignment),
  example(message("DefaultPrincipalData", 0), { type: "User", name: "ada" }),
  example(message("ControlRecordTypeSchema", 0), { type: 1 }),
  example(message("EndTxnMarker", 0), { coordinatorEpoch: 5 }),
  example(message("LeaderChangeMessage", 1), { leaderId: 3 }),
  example(message("SnapshotFooterRecord", 0), {}),
  example(message("AbortedTxn", 0), { producerId: 7, firstOffset: 10, lastOffset: 20, lastStableOffset: 15 }),
  example(message("ProducerSnapshot", 1), {
    crc: 0x46a382e5,
    producerEntries: [
      {
        producerId: 7,
        epoch: 1,
        lastSequence: -1,
        lastOffset: -1,
        timestamp: 1_700_000_000_000,
        coordinatorEpoch: 5,
        currentTxnFirstOffset: -1,
      },
    ],
  }),
  example(message("RemotePartitionDeleteMetadataRecord", 0), {
    topicIdPartition: { name: "orders", id: "AAAAAAAAAAEAAAAAAAAAAg", partition: 1 },
    brokerId: 3,
    eventTimestampMs: 1_700_000_000_000,
  }),
];

test("the cases are all that Kafka wrote", () => {
  const messages = [...written.keys()].filter((subject) => !subject.startsWith("batch"));
  expect(CASES.map(({ subject }) => subject).sort()).toEqual(messages.sort());
});

test.each(CASES)("$subject is written and read with its version, as Kafka does", ({ subject, check }) => {
  check(written.get(subject)!);
});

describe("bytes of another version", () => {
  const read = (version: number, hex = written.get(`ConsumerProtocolSubscription v${version}`)!) =>
    message("ConsumerProtocolSubscription", 3).decode(fromHex(hex)!);

  test("get defaults for fields that an older version lacks", () => {
    expect(read(0)).toEqual({ topics, userData: null, ownedPartitions: [], generationId: -1, rackId: null });
    expect(read(2)).toEqual({ topics, userData: null, ownedPartitions, generationId: 7, rackId: null });
    expectTypeOf(read(0)).toEqualTypeOf<Message<"ConsumerProtocolSubscription", 3>>();
  });

  test("are read as the newest known version, if Kafka does that too", () => {
    const newer = written.get("ConsumerProtocolSubscription v3")!.replace(/^0003/, "0009");
    expect(read(9, `${newer}00ff`)).toEqual(read(3));
    expect(message("ConsumerProtocolSubscription", 1).decode(fromHex(`${newer}00ff`)!)).toEqual({
      topics,
      userData: null,
      ownedPartitions,
    });
  });

  test("are refused if Kafka refuses them", () => {
    const principal = written.get("DefaultPrincipalData v0")!.replace(/^0000/, "0001");
    expect(() => message("DefaultPrincipalData", 0).decode(fromHex(principal)!)).toThrow(
      "DefaultPrincipalData v0, byte 0x0: unknown version 1",
    );
    expect(() => message("ConsumerProtocolSubscription", 3).decode(fromHex("ffff")!)).toThrow("unknown version -1");
  });

  test("can have the version in their first field", () => {
    const bytes = fromHex(written.get("LeaderChangeMessage v1")!)!;
    expect(message("LeaderChangeMessage", 0).decode(bytes)).toMatchObject({ version: 1, leaderId: 3 });
    const firstVersion = fromHex("0000" + "00000003" + "010100")!;
    expect(message("LeaderChangeMessage", 1).decode(firstVersion)).toMatchObject({ version: 0, leaderId: 3 });
  });
});

test("another message's bytes are refused by the number in front of them", () => {
  const key = message("OffsetCommitKey", 0).encode({ group: "g", topic: "t", partition: 1 });
  expect(toHex(key)).toBe("0001" + "000167" + "000174" + "00000001");
  expect(() => message("GroupMetadataKey", 0).decode(key)).toThrow(
    "GroupMetadataKey v0, byte 0x0, type: expected 2, got 1",
  );
});

test("requests and responses are refused, because they need frames", () => {
  // @ts-expect-error it is a request
  expect(() => message("FetchRequest", 12)).toThrow("FetchRequest is a request: use requests.Fetch(12)");
});
