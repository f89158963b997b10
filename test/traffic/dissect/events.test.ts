import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { Conversation } from "../../../src/core/conversation/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { dissectCapture, type TrafficEvent } from "../../../src/traffic/dissect/index.ts";
import { ACK, FIN, PCAP_HEAD, RST, SYN, TcpScript } from "../capture/tcp-script.ts";

const catalog = defaultCatalog();
const hex = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");
/** ApiVersions v0. */
const REQUEST = hex("0000000b 0012 0000 00000007 0001 63");
const RESPONSE = hex("0000000a 00000007 0000 00000000");

/** Reads each packet from the same memory, as a file is read in chunks. */
function eventsOf(packets: Buffer[], head = PCAP_HEAD): TrafficEvent[] {
  const events: TrafficEvent[] = [];
  const { capture } = dissectCapture({ catalog, onEvent: (event) => events.push(event) });
  const memory = new Uint8Array(70_000);
  for (const packet of [head, ...packets]) {
    memory.set(packet);
    capture.push(memory.subarray(0, packet.length));
    memory.fill(0xee);
  }
  capture.end();
  return events;
}

const exchangesOf = (packets: Buffer[], head?: Buffer) =>
  eventsOf(packets, head).flatMap((event) => (event.kind === "exchange" ? [event.exchange] : []));
const outcomesOf = (packets: Buffer[]) => exchangesOf(packets).map(({ outcome }) => outcome);

test.each([1000, 2 ** 31 - 8, 2 ** 32 - 8])(
  "segments in the wrong order are sorted, from the sequence number %i",
  (sequence) => {
    const tcp = new TcpScript({ sequence });
    const packets = [
      ...tcp.handshake(),
      ...tcp.send("client", REQUEST, 4).reverse(),
      ...tcp.send("broker", RESPONSE, 4).reverse(),
    ];
    expect(exchangesOf(packets)).toMatchObject([{ clientId: "c", correlationId: 7, outcome: "response", flaws: [] }]);
  },
);

test.each([
  ["broker", RST, "reset"],
  ["client", RST, "reset"],
  ["broker", FIN, "closed"],
  ["client", FIN, "closed"],
] as const)("the %s ends a connection with flag %i, before the next one begins", (by, flag, how) => {
  const tcp = new TcpScript();
  const packets = [...tcp.handshake(), ...tcp.send("client", REQUEST), tcp.packet(by, flag | ACK)];
  if (flag === FIN) packets.push(tcp.packet(by === "client" ? "broker" : "client", FIN | ACK));
  const next = new TcpScript({ port: 50_001 });
  expect(eventsOf([...packets, ...next.handshake(), ...next.send("client", REQUEST)]).slice(0, 5)).toMatchObject([
    { kind: "opened", connection: { client: { text: "10.0.0.7:50000" }, broker: { text: "10.0.0.1:9092" } } },
    { kind: "request" },
    { kind: "exchange", exchange: { outcome: `closed-by-${by}` } },
    { kind: "closed", by, how },
    { kind: "opened" },
  ]);
});

test("a reset counts after a long gap, if the receiver has confirmed the gap", () => {
  const tcp = new TcpScript({ sequence: 1e9 });
  const start = [...tcp.handshake(), ...tcp.send("client", REQUEST)];
  // The capture loses these.
  tcp.send("broker", new Uint8Array(200_000));
  const events = eventsOf([...start, tcp.packet("client", ACK), tcp.packet("broker", RST)]);
  expect(events.at(-1)).toMatchObject({ kind: "closed", how: "reset", by: "broker" });
});

test("a SYN that gets a reset, or nothing, is refused", () => {
  const tcp = new TcpScript();
  const syn = tcp.packet("client", SYN);
  expect(eventsOf([syn, tcp.packet("broker", RST | ACK)])).toMatchObject([{ kind: "refused", how: "reset" }]);
  expect(eventsOf([syn, syn])).toMatchObject([{ kind: "refused", how: "silence" }]);
});

test("the time offset of a pcapng interface is in seconds", () => {
  const section = "0a0d0d0a 1c000000 4d3c2b1a 01000000 ffffffffffffffff 1c000000";
  // Raw IP, with if_tsoffset 100.
  const link = "01000000 24000000 65000000 00000000 0e000800 6400000000000000 00000000 24000000";
  const packet = new TcpScript().packet("client", ACK, REQUEST).subarray(16);
  const block = Buffer.concat([
    hex("06000000 58000000 00000000 00000000 05000000 37000000 37000000"),
    packet,
    hex("00 58000000"),
  ]);
  expect(exchangesOf([block], hex(section + link))).toMatchObject([{ time: 100_000_005 }]);
});

test.each([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13] as const)(
  "only acks=0 has no response in Produce v%i",
  (version) => {
    const tcp = new TcpScript();
    const frames = [0, 1].map((acks) => requests.Produce(version).encodeFrame({ correlationId: acks }, { acks }));
    expect(outcomesOf([...tcp.handshake(), ...tcp.send("client", Buffer.concat(frames))])).toEqual([
      "acks-0",
      "waiting",
    ]);
  },
);

test("a frame may be as large as the limit", () => {
  const kindAt = (maxFrameBytes: number) =>
    new Conversation({ apis: catalog, onFault: "pass", maxFrameBytes }).push("request", REQUEST).next().value?.kind;
  expect([kindAt(11), kindAt(10)]).toEqual(["request", "unknown"]);
});

test("answered requests don't count against the limit for waiting ones", () => {
  const tcp = new TcpScript();
  const codec = requests.SaslAuthenticate(0);
  const packets = tcp.handshake();
  // 40 MB, with eight requests in flight.
  for (let round = 0; round < 5; round++) {
    const headers = Array.from({ length: 8 }, (_, i) => ({ correlationId: 8 * round + i }));
    for (const header of headers)
      packets.push(...tcp.send("client", codec.encodeFrame(header, { authBytes: new Uint8Array(1e6) })));
    for (const header of headers) packets.push(...tcp.send("broker", codec.response.encodeFrame(header, {})));
  }
  expect(outcomesOf(packets)).toEqual(new Array(40).fill("response"));
});
