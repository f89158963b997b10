import { expect, test } from "vitest";
import type { Peer } from "../../diagnosis/script.ts";
import { ledgerOf, plainAll } from "../plain-facts.ts";

async function clientOf(play: (peer: Peer) => unknown): Promise<object | undefined> {
  return plainAll((await ledgerOf((script) => play(script.connect("c")))).clients.all.values())[0];
}

test("a client is an ID on a host, and the host stands in for an empty ID", async () => {
  const { clients } = await ledgerOf((script) => {
    script.connect("a").metadata(1);
    script.connect("a", { broker: 2 }).metadata(2);
    script.connect("a", { host: 101 }).metadata(3);
    script.connect("").metadata(4);
  });
  expect(plainAll(clients.all.values())).toMatchObject([
    { name: "a", host: "10.0.0.100", first: 1, last: 2, broker: "10.0.0.2:9092" },
    { name: "a", host: "10.0.0.101", first: 3, last: 3 },
    { name: "10.0.0.100" },
  ]);
});

test("a client that only finds brokers and logs in hasn't worked", async () => {
  const client = await clientOf((peer) => {
    peer.speaks({ Metadata: 5 }).ask(1, "GetTelemetrySubscriptions", {}, {});
    for (const api of [
      "ApiVersions",
      "SaslHandshake",
      "SaslAuthenticate",
      "Metadata",
      "FindCoordinator",
      "InitProducerId",
    ] as const)
      peer.ask(1, api, {}, {});
  });
  expect(client).toMatchObject({
    hasWorked: false,
    lastWork: 0,
    isSecured: true,
    throttles: undefined,
  });
  expect(client).toMatchObject({ apiVersionsVersion: 2, metadataVersion: 5 });
});

test("a client's last work is no failure, commit, farewell or telemetry", async () => {
  const client = await clientOf((peer) =>
    peer
      .produce(1, { latency: 0.5 })
      .produce(2, { errorCode: 6 })
      .commit(3, 1)
      .leave(4, "m")
      .ask(5, "PushTelemetry", {}, {}),
  );
  expect(client).toMatchObject({ hasWorked: true, lastWork: 1, last: 5, isSecured: false });
  expect(client).toMatchObject({ apiVersionsVersion: -1, metadataVersion: -1 });
});

test("a broker that doesn't respond isn't the client's broker", async () => {
  expect(await clientOf((peer) => peer.produce(1, { latency: null }))).toMatchObject({ broker: undefined });
});

test("pauses that overlap count once, and the first of the longest names the API", async () => {
  const client = await clientOf((peer) =>
    peer
      .ask(1, "Metadata", {}, { throttleTimeMs: 1000 })
      .ask(10, "Heartbeat", {}, { throttleTimeMs: 4000 })
      .ask(11, "Metadata", {}, { throttleTimeMs: 500 })
      .ask(12, "Metadata", {}, { throttleTimeMs: 4000 }),
  );
  expect(client).toMatchObject({
    throttles: { responses: [1, 10, 11, 12], totalMs: 7000, maxMs: 4000, until: 16, api: "Heartbeat" },
  });
  expect(client).toMatchObject({
    throttles: {
      series: [
        [1, 1000],
        [10, 4000],
        [11, 500],
        [12, 4000],
      ],
    },
  });
});

test.each<[object, "Produce" | "Fetch" | "JoinGroup", string | undefined]>([
  [{}, "Produce", "kafkajs"],
  [{}, "Fetch", "kafkajs"],
  [{ JoinGroup: 7 }, "JoinGroup", undefined],
  [{ Produce: 11 }, "Produce", undefined],
  [{ Fetch: 7 }, "Fetch", undefined],
  [{ ApiVersions: 0 }, "Produce", undefined],
  [{ Metadata: 7 }, "Produce", undefined],
])("kafkajs is known by its versions: with %j, %s shows %s", async (versions, api, library) => {
  const client = await clientOf((peer) =>
    peer
      .speaks(versions)
      .ask(1, "ApiVersions", {}, {})
      .metadata(2)
      .ask(3, api, api === "Produce" ? { acks: 1 } : {}, {}),
  );
  expect(client).toMatchObject({ library });
});

test("a library that tells its name later is still known", async () => {
  const software = { clientSoftwareName: "apache-kafka-java", clientSoftwareVersion: "4.0.0" };
  const client = await clientOf((peer) =>
    peer.metadata(1).speaks({ ApiVersions: 3 }).ask(2, "ApiVersions", software, {}),
  );
  expect(client).toMatchObject({ library: "Java" });
});
