import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { presentFields, type StructLayout, structOf } from "../../../src/core/layout/index.ts";
import { encodeToken, requests, responses } from "../../../src/core/messages/index.ts";
import { frameCodecOf } from "../../../src/traffic/dissect/index.ts";
import { LinkPool } from "../../../src/troubleshoot/tap/link-pool.ts";
import { readVectors } from "../../core/vectors/vectors.ts";
import { randomOf } from "../../random.ts";
import { batch, outcome, produce, produced, scriptedLink } from "./scripted-link.ts";

const header = { correlationId: 1 };

test.each([1, 3, 13, 600, 70_000])("bytes pass unchanged in chunks of %i, also acks=0 after long IDs", (size) => {
  const { link, got } = scriptedLink();
  const silent = ([3, 9] as const).flatMap((version) => [
    requests.Produce(version).encodeFrame({ correlationId: 2, clientId: "c".repeat(900) }, { acks: 0 }),
    requests.Produce(version).encodeFrame({ correlationId: 2 }, { acks: 0, transactionalId: "t".repeat(900) }),
  ]);
  const sent = {
    client: Buffer.concat([produce(1, [batch(0, 0, 3000)]), ...silent, produce(3)]),
    broker: Buffer.concat([produced(1), produced(3)]),
  };
  for (const peer of ["client", "broker"] as const)
    for (let at = 0; at < sent[peer].length; at += size) link.push(peer, sent[peer].subarray(at, at + size));
  expect([Buffer.concat(got.broker), Buffer.concat(got.client)]).toEqual([sent.client, sent.broker]);
});

test.each([1, 3, 5, 7, 9, 11])("chunks are freed, but only after their last frame is written: seed %i", (seed) => {
  const random = randomOf(seed);
  const seen: Buffer[] = [];
  const observer = { frame: ({ bytes }: { bytes: Uint8Array }) => seen.push(Buffer.from(bytes)), close() {} };
  // Delayed frames share chunks with later ones, which the observer joins.
  const { link, got, wake, events } = scriptedLink(["Produce delay=5 every=3"], undefined, observer);
  const sent = Buffer.concat(
    Array.from({ length: 30 }, (_, i) => produce(i, [batch(-1, 0, Math.floor(random() ** 3 * 200_000))])),
  );
  const chunks: Buffer[] = [];
  for (let at = 0; at < sent.length;) {
    const chunk = Buffer.from(new Uint8Array(sent.subarray(at, at + 1 + Math.floor(random() * 65_536))).buffer);
    at += chunk.length;
    if (chunk.length > 20_000) chunks.push(chunk);
    link.push("client", chunk);
    if (random() < 0.3 && events.shift()) wake();
  }
  while (events.shift()) wake();
  expect([Buffer.concat(got.broker).equals(sent), Buffer.concat(seen).equals(sent)]).toEqual([true, true]);
  expect(chunks.filter(({ length }) => length === 0).length).toBeGreaterThan(0.9 * chunks.length);
});

test("no request that Kafka wrote makes a rule throw", () => {
  const failures: string[] = [];
  const rules = ["partition=0 error=6", "error=3", "error=41", "throttle=1"];
  for (const { id, frame } of [...readVectors()].filter(({ schema, frame }) => frame && schema.endsWith("Request")))
    for (const rule of rules)
      try {
        scriptedLink([rule]).client(Buffer.from(frame!, "hex"));
      } catch (error) {
        failures.push(`${id}, ${rule}: ${error}`);
      }
  expect(failures).toEqual([]);
});

const WITH_ADDRESSES = [
  "Metadata",
  "DescribeCluster",
  "FindCoordinator",
  "Produce",
  "Fetch",
  "ShareFetch",
  "ShareAcknowledge",
];

/** Returns a body with the node in the place where the schema has a host, if it has one. */
function bodyWith(struct: StructLayout, node: object): object | undefined {
  const hasHost = (one: StructLayout | undefined) => one && presentFields(one).some(({ key }) => key === "host");
  if (hasHost(struct)) return node;
  const list = presentFields(struct).find(({ type }) => hasHost(structOf(type)));
  return list && { [list.key]: [node] };
}

test.each(WITH_ADDRESSES)("%s gets the tap's address in every version that has one", (name) => {
  const { apiKey, response } = defaultCatalog().api(name);
  const layouts = defaultCatalog()
    .versions(response.name)
    .map((version) => defaultCatalog().layout(response.name, version))
    .filter(({ struct }) => bodyWith(struct, {}));
  expect(layouts).not.toEqual([]);
  // With the second port, the response ends with the same bytes as one without addresses.
  for (const { version, struct } of layouts)
    for (const port of [9092, 0x2400, 1, 65535]) {
      const { client, broker, got } = scriptedLink();
      const codec = frameCodecOf(apiKey, "response", version);
      client(frameCodecOf(apiKey, "request", version).encodeFrame(header, (apiKey === 0 ? { acks: 1 } : {}) as never));
      broker(codec.encodeFrame(header, bodyWith(struct, { host: "kafka", port }) as never));
      expect(codec.decodeFrame(got.client[0]!).body).toMatchObject(bodyWith(struct, { host: "tap", port: 1 })!);
    }
});

test("all other hosts in responses are for servers, or aren't brokers", () => {
  const hasHost = (struct: StructLayout | undefined): boolean =>
    struct?.allFields.some(({ name, type }) => /host/i.test(name) || hasHost(structOf(type))) ?? false;
  const others = defaultCatalog().liveApis.filter(
    ({ name, response, versions }) =>
      !WITH_ADDRESSES.includes(name) && hasHost(defaultCatalog().layout(response.name, versions.highest).struct),
  );
  const forServers = "Vote BeginQuorumEpoch EndQuorumEpoch DescribeQuorum FetchSnapshot UpdateRaftVoter";
  const notBrokers =
    "DescribeAcls DeleteAcls DescribeGroups ConsumerGroupDescribe ShareGroupDescribe StreamsGroupHeartbeat StreamsGroupDescribe";
  expect(others.map(({ name }) => name).sort()).toEqual(`${forServers} ${notBrokers}`.split(" ").sort());
});

test("a tap that only watches caps only the APIs with addresses", () => {
  const { client, broker, got, events } = scriptedLink([], undefined, undefined, true);
  client(requests.ApiVersions(3).encodeFrame(header, {}));
  broker(
    responses
      .ApiVersions(3)
      .encodeFrame(header, { apiKeys: [3, 12, 999].map((apiKey) => ({ apiKey, maxVersion: 99 })) }),
  );
  expect(
    responses
      .ApiVersions(3)
      .decodeFrame(got.client[0]!)
      .body.apiKeys.map((one) => one.maxVersion),
  ).toEqual([13, 99, 99]);
  expect(events).toEqual([expect.stringContaining("Metadata v99")]);
});

test("an ApiVersions request that is too new gets the newest version that the tap can read", () => {
  const { client, got, events } = scriptedLink([], undefined, undefined, true);
  const { highest } = defaultCatalog().api(18).versions;
  client(
    requests
      .ApiVersions(3)
      .encodeFrame(header, {})
      .with(7, highest + 2),
  );
  expect([got.broker, responses.ApiVersions(0).decodeFrame(got.client[0]!).body]).toEqual([
    [],
    { errorCode: 35, apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: highest }] },
  ]);
  expect(events).toEqual([expect.stringContaining(`a client sent ApiVersions v${highest + 2}`)]);
});

test("an unknown tag after the addresses doesn't hide them", () => {
  const { client, broker, got } = scriptedLink();
  const codec = requests.Produce(10);
  const unknownTaggedFields = [{ tag: 1, data: new Uint8Array(8) }];
  client(codec.encodeFrame(header, { acks: 1 }));
  broker(codec.response.encodeFrame(header, { nodeEndpoints: [{ host: "kafka", port: 9092 }], unknownTaggedFields }));
  expect(codec.response.decodeFrame(got.client[0]!).body).toMatchObject({
    nodeEndpoints: [{ host: "tap" }],
    unknownTaggedFields,
  });
});

test("a client that repeats its correlation ID stays with the tap after a fault", () => {
  const { client, broker, got } = scriptedLink(["Produce error=6 skip=1"]);
  client(produce(1), produce(1));
  broker(produced(1));
  client(requests.Metadata(12).encodeFrame(header, {}));
  broker(responses.Metadata(12).encodeFrame(header, { brokers: [{ host: "kafka", port: 9092 }] }));
  expect(responses.Metadata(12).decodeFrame(got.client[2]!).body.brokers).toMatchObject([{ host: "tap" }]);
});

test("AWS_MSK_IAM gets a warning", () => {
  const { client, events } = scriptedLink();
  client(requests.SaslHandshake(1).encodeFrame(header, { mechanism: "AWS_MSK_IAM" }));
  expect(events).toEqual([expect.stringContaining("AWS_MSK_IAM uses the host name")]);
});

test("a broker that goes away gets one line", () => {
  const { client, link, events } = scriptedLink();
  client(produce(1));
  link.end("broker");
  expect(events).toEqual(["the broker closed the connection, with 1 request waiting", "close"]);
});

test("tokens pass after SaslHandshake v0, and GSSAPI gets a warning", () => {
  const { client, broker, got, events } = scriptedLink(["Produce error=6"]);
  const [token, empty] = [Buffer.from("\0alice\0alice-secret"), Buffer.alloc(0)].map((one) =>
    Buffer.from(encodeToken(one)),
  );
  client(requests.SaslHandshake(0).encodeFrame(header, { mechanism: "GSSAPI" }));
  broker(responses.SaslHandshake(0).encodeFrame(header, {}));
  client(token!);
  broker(empty!);
  client(produce(2));
  expect([got.broker[1], got.client[1], outcome(got.client[2]!)]).toEqual([token, empty, "2: 0=6"]);
  expect(events).toEqual([expect.stringContaining("GSSAPI uses the host name")]);
});

test.each([
  ["client", "7fffffff", "expected a frame of at most 104857600 bytes"],
  ["client", "ffffffff", "expected the size of a frame"],
  ["client", "00000000", "expected at least 8 bytes"],
  ["client", "160301020001", "add --listen-cert"],
  ["broker", "15030300020250", "add --tls"],
  ["broker", "0000000400000005", "no request waits"],
] as const)("a %s that sends %s is refused", (peer, hex, message) => {
  expect(() => scriptedLink()[peer](Buffer.from(hex, "hex"))).toThrow(message);
});

test("beyond the total limit, only the largest connection is closed", () => {
  const pool = new LinkPool();
  const closed: number[] = [];
  for (const mib of [200, 250, 100, 150]) {
    const destroy = (): void => {
      closed.push(mib);
      pool.remove(link);
    };
    const link = { heldBytes: 0, tick: () => {}, destroy };
    pool.add(link);
    pool.hold(link, mib << 20);
  }
  expect(closed).toEqual([250]);
  pool.close();
});

test("a token keeps its place among responses, also among those of the tap", () => {
  const { client, broker, got } = scriptedLink(["Produce error=6 skip=1"]);
  const empty = Buffer.from("00000000", "hex");
  const handshake = requests.SaslHandshake(0).encodeFrame(header, { mechanism: "PLAIN" });
  client(handshake, encodeToken(Buffer.from("\0alice\0alice-secret")), produce(2), produce(3));
  broker(responses.SaslHandshake(0).encodeFrame(header, {}));
  expect(got.client).toHaveLength(1);
  broker(empty, produced(2));
  expect([got.client[1], ...got.client.slice(2).map(outcome)]).toEqual([empty, "2: 0=0", "3: 0=6"]);
});
