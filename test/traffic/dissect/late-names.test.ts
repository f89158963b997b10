import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { CaptureFiles } from "../../../src/traffic/dissect/index.ts";
import { PCAP_HEAD, TcpScript } from "../capture/tcp-script.ts";

const NAMED = "N4gBbtrPQKyacB4UIurH5g";
const UNNAMED = "cp_pGQyhScWJ5gZNw7BObg";

test("after an ID that never gets a name, other IDs have their late names from their first event on", async () => {
  const clients = Array.from({ length: 20 }, (_, i) => new TcpScript({ port: 50_000 + i }));
  const header = { correlationId: 1, clientId: "writer" };
  const produce = (topicId: string) =>
    requests.Produce(13).encodeFrame(header, { acks: 0, topicData: [{ topicId, partitionData: [] }] });
  const metadata = responses.Metadata(13).encodeFrame(header, { topics: [{ name: "orders", topicId: NAMED }] });
  const file = Buffer.concat([
    PCAP_HEAD,
    ...clients.flatMap((tcp) => tcp.handshake()),
    ...clients.flatMap((tcp, i) => tcp.send("client", produce(i === 0 ? UNNAMED : NAMED), 10)),
    ...clients[7]!.send("client", requests.Metadata(13).encodeFrame(header, {})),
    ...clients[7]!.send("broker", metadata, 10),
  ]);
  const seen: string[] = [];
  const traffic = new CaptureFiles([{ name: "late", isPipe: false, size: () => file.length, chunks: () => [file] }], {
    catalog: defaultCatalog(),
    findsNames: true,
    onError: (error) => expect.unreachable(error.message),
    onEvent(event) {
      if ("exchange" in event && event.exchange.apiName === "Produce")
        seen.push(`${event.kind} ${event.exchange.topics}`);
    },
  });
  for await (const _ of traffic.read());
  const topics = clients.map((_, i) => (i === 0 ? UNNAMED : "orders"));
  expect(seen).toEqual(topics.flatMap((topic) => [`request ${topic}`, `exchange ${topic}`]));
});

/** Frames of one connection. The search for a name passes over the two Produce exchanges. */
function framesBeforeName(acks = 1): { from: "client" | "broker"; frame: Buffer }[] {
  const header = (correlationId: number) => ({ correlationId, clientId: "writer" });
  const topicData = [{ topicId: NAMED, partitionData: [{ index: 0, records: new Uint8Array(200) }] }];
  const produce = (id: number) => [
    ["client", requests.Produce(13).encodeFrame(header(id), { acks, topicData })] as const,
    ...(acks === 0 ? [] : [["broker", responses.Produce(13).encodeFrame(header(id), {})] as const]),
  ];
  return [
    ...produce(1),
    ...produce(2),
    ["client", requests.Metadata(13).encodeFrame(header(3), {})] as const,
    [
      "broker",
      responses.Metadata(13).encodeFrame(header(3), { topics: [{ name: "orders", topicId: NAMED }] }),
    ] as const,
  ].map(([from, frame]) => ({ from, frame: Buffer.from(frame) }));
}

async function firstTopics(packets: readonly Buffer[]): Promise<readonly string[] | undefined> {
  const file = Buffer.concat([PCAP_HEAD, ...packets]);
  let topics: readonly string[] | undefined;
  const traffic = new CaptureFiles([{ name: "late", isPipe: false, size: () => file.length, chunks: () => [file] }], {
    catalog: defaultCatalog(),
    findsNames: true,
    onError: (error) => expect.unreachable(error.message),
    onEvent(event) {
      if (event.kind === "request") topics ??= event.exchange.topics;
    },
  });
  for await (const _ of traffic.read());
  return topics;
}

test.each([0, 1])("with acks=%i, the search finds a name wherever packets split the frames before it", async (acks) => {
  for (let size = 1; size < 300; size++) {
    const tcp = new TcpScript();
    const packets = tcp.handshake();
    for (const side of ["client", "broker"] as const) {
      const frames = framesBeforeName(acks).flatMap(({ from, frame }) => (from === side ? [frame] : []));
      packets.push(...tcp.send(side, Buffer.concat(frames), size));
    }
    expect(await firstTopics(packets), `packets of ${size} bytes`).toEqual(["orders"]);
  }
});

test.each([
  { mistake: "a request's size counts itself", side: "client", at: 0, added: 4 },
  { mistake: "a response's size counts itself", side: "broker", at: 0, added: 4 },
  { mistake: "a correlation ID is wrong", side: "broker", at: 4, added: 1 },
])("the search finds a name if $mistake", async ({ side, at, added }) => {
  const tcp = new TcpScript();
  const packets = tcp.handshake();
  for (const { from, frame } of framesBeforeName()) {
    if (from === side) frame.writeInt32BE(frame.readInt32BE(at) + added, at);
    packets.push(...tcp.send(from, frame));
  }
  expect(await firstTopics(packets)).toEqual(["orders"]);
});

test("the search finds a name after a packet is lost in a frame that it passes over", async () => {
  const tcp = new TcpScript();
  const packets = tcp.handshake();
  for (const [i, { from, frame }] of framesBeforeName().entries())
    packets.push(...tcp.send(from, frame, 100).filter((_, k) => i !== 2 || k !== 1));
  expect(await firstTopics(packets)).toEqual(["orders"]);
});
