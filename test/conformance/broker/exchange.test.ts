import { expect, test } from "vitest";
import { type BrokerReply, exchange } from "../../../src/conformance/broker/connections/exchange.ts";
import { requestFrame } from "../../../src/conformance/broker/model/request-frame.ts";
import { type ApiName, responses } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { type Channel, ChannelError, outgoingOf } from "../../../src/live/client/index.ts";

type Arrival = Uint8Array | ChannelError["kind"];

/** Sends a request of v4 for each arrival, with correlation IDs from 1. */
function receive(api: ApiName, arrivals: Arrival[]): Promise<BrokerReply> {
  const requests = arrivals.map((_, i) => outgoingOf(requestFrame(api, 4, { correlationId: i + 1 }, {})));
  const unread = [...arrivals];
  const channel: Pick<Channel, "read" | "write"> = {
    async write() {},
    async read() {
      const arrival = unread.shift()!;
      if (typeof arrival === "string") throw new ChannelError(arrival, arrival, "broker", new Uint8Array(0));
      return arrival;
    },
  };
  return exchange(channel as Channel, requests);
}

/** A Heartbeat v4 response. Its body has a throttle time, an error code and the number of tags. */
function heartbeat(correlationId: number, body = [0, 0, 0, 0, 0, 0, 0]): Uint8Array {
  return Uint8Array.from([0, 0, 0, 5 + body.length, 0, 0, 0, correlationId, 0, ...body]);
}

/** A Fetch v4 response with a batch in which some bits are flipped. */
function fetched(byteOffset: number, bits: number): Uint8Array {
  const records = encodeBatch({ records: [{ key: null, value: null, timestamp: 1 }] });
  records[byteOffset]! ^= bits;
  return responses.Fetch(4).encodeFrame({ correlationId: 1 }, { responses: [{ partitions: [{ records }] }] });
}

const [MAGIC_BYTE, CRC_BYTE] = [16, 17];
const FINE = { fault: undefined, missing: undefined };

// biome-ignore format: a case is a line
test.each<[string, ApiName, Arrival[], object]>([
  ["responses in order", "Heartbeat", [heartbeat(1), heartbeat(2)], { ...FINE, bytes: heartbeat(2) }],
  ["swapped responses", "Heartbeat", [heartbeat(2), heartbeat(1)], { fault: { kind: "order", reason: "expected 1, got 2, the ID of request 2 (Heartbeat v4)" } }],
  ["an unknown ID before a right one", "Heartbeat", [heartbeat(7), heartbeat(2)], { fault: { kind: "order", reason: "expected 1, got 7", byteOffset: 4 } }],
  ["a close before the last response", "Heartbeat", [heartbeat(1), "closed"], { frame: undefined, missing: { kind: "closed" } }],
  ["silence", "Heartbeat", ["silent"], { fault: undefined, missing: { kind: "silent" } }],
  ["half a frame", "Heartbeat", ["broken"], { fault: { kind: "layout", field: "size" }, missing: undefined }],
  ["a missing field", "Heartbeat", [heartbeat(1, [0, 0, 0, 0])], { fault: { kind: "layout", field: "errorCode", byteOffset: 13 } }],
  ["a byte too many", "Heartbeat", [heartbeat(1, [0, 0, 0, 0, 0, 0, 0, 0])], { fault: { kind: "layout", byteOffset: 16 } }],
  ["a long varint, which clients accept", "Heartbeat", [heartbeat(1, [0, 0, 0, 0, 0, 0, 0x80, 0])], FINE],
  ["a whole batch", "Fetch", [fetched(CRC_BYTE, 0)], FINE],
  ["a wrong CRC", "Fetch", [fetched(CRC_BYTE, 1)], { fault: { kind: "content", field: expect.stringMatching(/crc$/) } }],
  ["an unknown magic", "Fetch", [fetched(MAGIC_BYTE, 1)], { fault: { kind: "content", reason: expect.stringContaining("3") } }],
])("an exchange with %s", async (_case, api, arrivals, expected) => {
  expect(await receive(api, arrivals)).toMatchObject(expected);
});
