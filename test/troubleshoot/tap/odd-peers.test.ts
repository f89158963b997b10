import { readFileSync } from "node:fs";
import { connect } from "node:tls";
import { expect, test } from "vitest";
import { encodeToken, requests, responses } from "../../../src/core/messages/index.ts";
import { startTap } from "../../../src/troubleshoot/tap/index.ts";
import { startScripted } from "../../live/client/brokers.ts";
import { STORES } from "../../live/client/temporary-files.ts";
import { outcome, produce, produced, scriptedLink } from "./scripted-link.ts";
import { ask, dial } from "./sockets.ts";

const header = { correlationId: 1 };
/** A response with correlation ID 1, whose body ends too early. */
const MALFORMED = Buffer.from("000000060000000100ff", "hex");

test("a response out of order is refused", () => {
  const { client, broker } = scriptedLink();
  client(produce(1), produce(2));
  expect(() => broker(produced(2))).toThrow("expected correlation ID 1, got 2");
});

test("a malformed response is refused if it may have addresses", () => {
  const { client, broker } = scriptedLink();
  client(requests.Metadata(1).encodeFrame(header, {}));
  expect(() => broker(MALFORMED)).toThrow("Metadata v1 is malformed");
});

test.each([
  [requests.ApiVersions(0).encodeFrame(header, {}), [expect.stringContaining("cannot check the broker's versions")]],
  [produce(1), []],
])("other malformed responses pass: case %#", (request, notices) => {
  const { client, broker, got, events } = scriptedLink();
  client(request);
  broker(MALFORMED);
  expect([got.client, events]).toEqual([[MALFORMED], notices]);
});

test("a request has at most 100 MiB, and a response 256 MiB", () => {
  const accepts = (peer: "client" | "broker", size: string) => () => scriptedLink()[peer](Buffer.from(size, "hex"));
  expect(accepts("client", "06400000")).not.toThrow();
  expect(accepts("client", "06400001")).toThrow("at most");
  expect(accepts("broker", "10000000")).not.toThrow();
  expect(accepts("broker", "10000001")).toThrow("at most");
});

test("an incomplete frame counts with the cost of each chunk", () => {
  const { client, link } = scriptedLink();
  const held = [
    [0, 13],
    [13, 14],
    [14, 15],
    [15, Infinity],
  ].map(([start, end]) => {
    client(produce(1).subarray(start, end));
    return link.partialBytes("client");
  });
  expect(held).toEqual([13, 14 + 256, 15 + 512, 0]);
});

test("a broker leaves all requests but one unread", () => {
  const { client, link } = scriptedLink();
  client(produce(1));
  expect(link.hasUnreadRequests).toBe(false);
  client(produce(2));
  expect(link.hasUnreadRequests).toBe(true);
});

test("a broker that has closed gets no delayed request", () => {
  const { client, link, got, wake, events } = scriptedLink(["delay=1"]);
  client(produce(1));
  link.end("broker");
  wake();
  expect([got.broker, events.at(-1)]).toEqual([[], "close"]);
});

test("a Kerberos token without a response doesn't hold up later responses", () => {
  const { client, broker, got, link } = scriptedLink();
  client(requests.SaslHandshake(0).encodeFrame(header, { mechanism: "GSSAPI" }));
  broker(responses.SaslHandshake(0).encodeFrame(header, {}));
  client(encodeToken(Buffer.from("\0alice\0alice-secret")), produce(2));
  broker(produced(2));
  expect([outcome(got.client[1]!), link.queuedBytes]).toEqual(["2: 0=0", { client: 0, broker: 0 }]);
});

test("the observer gets each frame as the client saw it, with its position and its rule", () => {
  const seen: unknown[] = [];
  const { client, broker } = scriptedLink(["truncate skip=1"], undefined, {
    frame: (piece, _, rule) => seen.push([piece.byteOffset, "isTruncated" in piece && piece.isTruncated, rule]),
    close() {},
  });
  client(produce(1), produce(2));
  broker(produced(1), produced(2));
  expect(seen).toEqual([
    [0, false, undefined],
    [produce(1).length, false, "truncate skip=1"],
    [0, false, undefined],
    [produced(1).length, true, "truncate skip=1"],
  ]);
});

test("a port with TLS serves a client with TLS, and reports one without", async () => {
  using broker = await startScripted((request) => responses.Heartbeat(0).encodeFrame(request, { errorCode: 27 }));
  const cert = readFileSync(`${STORES}/broker.pem`, "utf8");
  const key = readFileSync(`${STORES}/broker.key`, "utf8");
  const lines: string[] = [];
  await using tap = await startTap({ to: broker.to, listenTls: { cert, key }, onWarning: (line) => lines.push(line) });
  const socket = connect({ socket: dial(tap.address), rejectUnauthorized: false });
  expect(await ask(socket, requests.Heartbeat(0), {})).toEqual({ errorCode: 27 });
  dial(tap.address).end(produce(1)).resume();
  await expect
    .poll(() => lines, { timeout: 30_000 })
    .toContain(
      "TLS handshake with a client failed: expected TLS, got plaintext. Set security.protocol=SSL (SASL_SSL with a login) in the client, and let it trust the certificate of --listen-cert.",
    );
});
