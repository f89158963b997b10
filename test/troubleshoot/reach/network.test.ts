import net from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { endpointOf } from "../../../src/traffic/capture/index.ts";
import { Dialer } from "../../../src/troubleshoot/reach/index.ts";
import { startServer } from "../../live/client/brokers.ts";
import { stored } from "../../live/client/trust-cases.ts";
import { freePort } from "../tap/sockets.ts";
import { dial, toldOf } from "./dial.ts";
import { startIssuer } from "./issuer.ts";
import { BROKER_TLS, startListener, stubDns } from "./listeners.ts";

const closedPort = async (): Promise<string> => `127.0.0.1:${await freePort()}`;
const TRUST = { ca: stored("root-a.pem") };

test("a healthy cluster has no finding, and its channels take requests", async () => {
  using listener = await startListener();
  const dialer = new Dialer({ to: listener.to }, {}, undefined);
  const { channel } = (await dialer.bootstrap("test"))!;
  expect(await channel.ask(requests.Metadata(1), { topics: [] })).toMatchObject({ topics: [] });
  channel.close();
  expect(await dialer.result()).toEqual({
    found: [],
    status: { part: "Connection", result: "ok", text: "plaintext, without a login" },
    notChecked: [],
    allows: "clean",
  });
});

test("an unknown name differs from a DNS server that doesn't respond", async () => {
  stubDns();
  const { found, status } = await dial({ to: "a.invalid:1,b.invalid:1,slow.invalid:1", timeoutMs: 500 });
  expect(found.map(({ kind, details }) => [kind.id, details[0]])).toEqual([
    ["bootstrap-unresolved", "DNS doesn't know hosts `a.invalid` and `b.invalid`."],
    ["bootstrap-unresolved", "The DNS server failed or didn't respond for host `slow.invalid`."],
  ]);
  expect(status).toMatchObject({ result: "failed", text: "DNS failed" });
});

test("a refused address is a problem, and a note if another one works", async () => {
  using listener = await startListener();
  const dead = await closedPort();
  const alone = await dial({ to: dead });
  expect([alone.ids, alone.found[0]!.isNote, alone.status.text]).toEqual([
    ["bootstrap-refused"],
    undefined,
    "TCP failed",
  ]);
  const listed = await dial({ to: `${dead},${listener.to}` });
  expect([listed.ids, listed.found[0]!.isNote, listed.status.result]).toEqual([["bootstrap-refused"], true, "ok"]);
});

test("silence at TCP differs from silence after it", async () => {
  using server = await startServer(() => {});
  expect((await dial({ to: server.to, timeoutMs: 500 })).text).toContain("accepts the connection, but doesn't respond");
  const spy = vi.spyOn(net.Socket.prototype, "connect").mockReturnThis();
  onTestFinished(() => spy.mockRestore());
  const { ids, text } = await dial({ to: server.to, timeoutMs: 100 });
  expect([ids, text]).toEqual([["bootstrap-silent"], expect.stringContaining("neither a connection nor a refusal")]);
});

test("a silent address holds up no other, and an abort makes it not checked", async () => {
  using silent = await startServer(() => {});
  using listener = await startListener();
  const stop = new AbortController();
  const dialer = new Dialer({ to: `${silent.to},${listener.to}`, timeoutMs: 600_000 }, {}, stop.signal);
  (await dialer.bootstrap("test"))!.channel.close();
  const node = dialer.reach(endpointOf("127.0.0.1", Number(silent.to.split(":")[1])), 2, "test");
  stop.abort();
  expect(await node).toBeUndefined();
  const { found, notChecked, status } = await dialer.result();
  expect([found, notChecked.length, status.result]).toEqual([[], 2, "unknown"]);
});

test("after an abort, kwire connects to nothing", async () => {
  using listener = await startListener();
  const { ids, status } = await dial({ to: listener.to }, [], AbortSignal.abort());
  expect([ids, status.result, listener.requests]).toEqual([[], "unknown", []]);
});

test.each([undefined, TRUST])("a port that closes each connection gets candidates, and no cause: %#", async (tls) => {
  using server = await startServer((socket) => socket.destroy());
  expect(await dial({ to: server.to, tls })).toMatchObject({ ids: ["closed-at-start"], settings: undefined });
});

test.each([
  [false, undefined],
  [false, TRUST],
  [true, undefined],
  [true, TRUST],
  [true, {}],
])("a web server is named as such, whatever its TLS and ours: %#", async (hasTls, tls) => {
  using web = await startIssuer(hasTls ? { tls: BROKER_TLS } : {});
  const { ids, text } = await dial({ to: new URL(web.url).host, tls });
  expect([ids, text]).toEqual([["other-protocol"], expect.stringContaining("an HTTP response")]);
});

test("a response may not be large before the login", async () => {
  using server = await startServer((socket) => socket.write(Buffer.from("0500000000", "hex")));
  expect((await dial({ to: server.to, timeoutMs: 600_000 })).ids).toEqual(["other-protocol"]);
});

test("a controller's port gets no credentials", async () => {
  using listener = await startListener({ apiKeys: [17, 18, 52], mechanisms: ["PLAIN"] });
  const { ids } = await dial({ to: listener.to, sasl: { username: "a", password: "b" } });
  expect([ids, listener.logins]).toEqual([["controller-port"], []]);
});

test("brokers that fail for one cause make one finding", async () => {
  stubDns();
  using listener = await startListener();
  const advertised = [listener.to, "kafka-2:9092", "kafka-3:9092", await closedPort()];
  const { ids, found, unreached, status } = await dial({ to: listener.to }, advertised);
  expect([ids, unreached]).toEqual([
    ["advertised-unresolved", "advertised-address"],
    [2, 3, 4],
  ]);
  expect(found[0]!.summary).toBe("The name of brokers 2 and 3 (`kafka-2:9092` and `kafka-3:9092`) doesn't resolve");
  expect(status.result).toBe("failed");
});

test("a remote cluster that advertises a loopback address is a known cause", async () => {
  stubDns();
  using listener = await startListener();
  const { text } = await dial({ to: `local.test:${listener.port}` }, [await closedPort()]);
  expect(text).toContain("leads each client to its own host");
});

test.each(["", "a\nb", "x".repeat(30_000)])(
  "an invalid host in Metadata isn't dialed, and stays in one line: %#",
  async (host) => {
    using listener = await startListener();
    const dialer = new Dialer({ to: listener.to }, {}, undefined);
    await dialer.reach(endpointOf(host, listener.port), 1, "test");
    const { found, ids } = toldOf(await dialer.result());
    expect([ids, listener.requests]).toEqual([["advertised-address"], []]);
    expect(found[0]!.summary).toMatch(/^.{1,400}$/);
  },
);

test("a broker that advertises another kind of listener gets no lines for the client's file", async () => {
  using open = await startListener();
  using guarded = await startListener({ mechanisms: ["PLAIN"] });
  const { ids, settings, found } = await dial({ to: open.to }, [guarded.to]);
  expect([ids, settings, found[0]!.fix]).toEqual([
    ["login-missing"],
    undefined,
    expect.stringContaining("advertised.listeners"),
  ]);
});
