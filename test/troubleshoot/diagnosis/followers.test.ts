import { expect, test } from "vitest";
import { newTopicId, requests } from "../../../src/core/messages/index.ts";
import { diagnose } from "../../../src/public/traffic.ts";
import { PCAP_HEAD, TcpScript } from "../../traffic/capture/tcp-script.ts";

const header = { correlationId: 1, clientId: "fetcher" };
const topics = [{ topicId: newTopicId(), partitions: [{ partition: 0 }] }];

// Version 15 moved the ID of a follower into a tagged field.
test.each([
  ["v14 of a follower", requests.Fetch(14).encodeFrame(header, { replicaId: 2, topics }), false],
  ["v15 of a follower", requests.Fetch(15).encodeFrame(header, { replicaState: { replicaId: 2 }, topics }), false],
  ["v15 of a consumer", requests.Fetch(15).encodeFrame(header, { topics }), true],
])("Fetch %s", async (_, request, isConsumer) => {
  const tcp = new TcpScript();
  const { notChecked } = await diagnose(Buffer.concat([PCAP_HEAD, ...tcp.handshake(), ...tcp.send("client", request)]));
  expect(!notChecked.join().includes("has no consumer")).toBe(isConsumer);
});
