import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Duplex } from "node:stream";
import { connect } from "node:tls";
import { describe, expect, test } from "vitest";
import { PCAP_HEAD, TcpScript } from "../traffic/capture/tcp-script.ts";
import { kwire } from "./run.ts";

const MIXED = "test/traffic/tls/data/mixed.pcap.gz";
const KEYS = ["--keylog", "test/traffic/tls/data/mixed.keylog"];
const CHECKS = [["diagnose"], ["capture", "--upgrade-to", "4.0"]];

describe("a capture whose failing client uses TLS", () => {
  test.each([
    [["diagnose"], "No problem proven in the readable part of 20 s"],
    [["capture", "--upgrade-to", "3.0"], "0 of 1 client would break with Kafka 3.0. Some traffic wasn't read"],
  ])("doesn't pass %j, and each flag that the message names helps", async (command, headline) => {
    const { code, stdout, stderr } = await kwire([...command, MIXED]);
    expect([code, stdout.slice(0, headline.length)]).toEqual([1, headline]);
    expect(stdout + stderr).toContain("pass its keys with --keylog. To leave that traffic out, add --address :26700.");
    expect((await kwire([...command, MIXED, ...KEYS])).code).toBe(3);
    expect((await kwire([...command, MIXED, "--address", ":26700"])).code).toBe(0);
  });

  test.each([
    [[], "incomplete"],
    [["--client-id", "monitor"], "incomplete"],
    [["--address", "127.0.0.1"], "incomplete"],
    [["--address", ":26700"], "clean"],
    [KEYS, "problems"],
  ])("with %j has the result %s", async (flags, result) => {
    expect(JSON.parse((await kwire(["diagnose", MIXED, "--json", ...flags])).stdout).result).toBe(result);
  });

  test.each([
    [[], 1],
    [["--address", ":26700"], 0],
  ])("has a copy that, made with %j, gives exit code %i", async (flags, code) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "kwire-copy-"));
    const copy = join(folder.path, "copy.pcapng");
    await kwire(["capture", MIXED, "--write", copy, ...flags]);
    for (const command of CHECKS) expect((await kwire([...command, copy])).code, command[0]).toBe(code);
  });

  test("names the connections that a filter leaves out", async () => {
    expect((await kwire(["diagnose", MIXED, "--address", ":26700"])).stdout).toMatch(
      /Not checked\n.*leaves it out.*:26702/,
    );
  });

  test("has its problem in the first line if you give the keys", async () => {
    expect((await kwire(["diagnose", MIXED, ...KEYS])).stdout).toMatch(/^1 problem in /);
  });

  test("is listed with exit code 0", async () => {
    expect((await kwire(["capture", MIXED])).code).toBe(0);
  });
});

test("an upgrade doesn't pass if kwire can't tell for a client", async () => {
  const file = "test/cli/data/late-list-groups.pcapng";
  const { code, stdout } = await kwire(["capture", file, "--upgrade-to", "3.0"]);
  expect([code, stdout]).toEqual([1, expect.stringContaining("Can't tell for 1")]);
});

/** A client that asks 10.0.0.1:9092 for Metadata v1, which names the broker `kafka:9094`. */
function healthyPackets(brokerPort = 9092): Buffer[] {
  const tcp = new TcpScript({ port: 40_000 + brokerPort, brokerPort });
  const hex = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");
  return [
    ...tcp.handshake(),
    ...tcp.send("client", hex("0000000f 0003 0001 00000001 0001 61 00000000")),
    ...tcp.send("broker", hex("00000021 00000001 00000001 00000001 0005 6b61666b61 00002386 ffff 00000001 00000000")),
  ];
}

async function helloWith(ALPNProtocols: string[]): Promise<Buffer> {
  const { promise, resolve } = Promise.withResolvers<Buffer>();
  const socket = new Duplex({ read() {}, write: (hello) => resolve(Buffer.from(hello)) });
  const client = connect({ socket, ALPNProtocols }).on("error", () => {});
  return promise.finally(() => client.destroy());
}

const RECORD = Buffer.concat([Buffer.of(0x17, 3, 3, 0, 40), Buffer.alloc(40, 0x9c)]);
const HTTP = Buffer.from("GET /index.html HTTP/1.1\r\n\r\n");
const NOISE = Buffer.alloc(60, 0x9c);

function connection(
  brokerPort: number,
  first: Buffer | undefined,
  data: Buffer,
  senders: ("client" | "broker")[] = ["client", "broker"],
): Buffer[] {
  const tcp = new TcpScript({ port: 50_001, brokerPort });
  const start = first ? [...tcp.handshake(), ...tcp.send("client", first)] : [];
  return [...start, ...senders.flatMap((sender) => tcp.send(sender, data))];
}

test.each([
  ["TLS without ALPN", 1, async () => connection(9093, await helloWith([]), RECORD)],
  ["TLS without ALPN on port 443", 1, async () => connection(443, await helloWith([]), RECORD)],
  ["Istio's tunnel", 1, async () => connection(9093, await helloWith(["istio-peer-exchange", "istio"]), RECORD)],
  ["Linkerd's tunnel", 1, async () => connection(4143, await helloWith(["transport.l5d.io/v1"]), RECORD)],
  ["HTTP through Istio", 0, async () => connection(8080, await helloWith(["istio-h2", "istio", "h2"]), RECORD)],
  ["TLS that offers Kafka and HTTP", 1, async () => connection(9094, await helloWith(["kafka", "h2"]), RECORD)],
  ["HTTPS", 0, async () => connection(8443, await helloWith(["h2", "http/1.1"]), RECORD)],
  ["TLS without a handshake", 1, () => connection(9093, undefined, RECORD)],
  ["TLS without a handshake on port 443", 0, () => connection(443, undefined, RECORD)],
  ["SSH", 0, () => connection(22, Buffer.from("SSH-2.0-OpenSSH_9.2\r\n"), NOISE)],
  ["unidentified bytes on port 22", 0, () => connection(22, undefined, NOISE)],
  ["unidentified bytes to a broker", 1, () => connection(9092, undefined, NOISE)],
  ["unidentified bytes to a port in Metadata", 1, () => connection(9094, undefined, NOISE)],
  ["bytes to a broker that look like HTTP", 1, () => connection(9092, undefined, HTTP)],
  ["HTTP without a handshake", 0, () => connection(8080, undefined, HTTP)],
  ["a keepalive with one byte", 0, () => connection(9092, undefined, Buffer.of(0), ["client"])],
  ["only the end of a broker's response", 0, () => connection(9092, undefined, NOISE, ["broker"])],
])("next to a healthy client, %s gives exit code %i", async (_, code, makePackets) => {
  const capture = Buffer.concat([PCAP_HEAD, ...(await makePackets()), ...healthyPackets()]);
  for (const command of CHECKS) expect((await kwire([...command, "-"], capture)).code, command[0]).toBe(code);
  expect((await kwire(["capture", "-"], capture)).code).toBe(0);
});

test("with keys, HTTPS fails a listing, but no check", async () => {
  const capture = Buffer.concat([PCAP_HEAD, ...connection(443, await helloWith(["h2"]), RECORD), ...healthyPackets()]);
  const results = await Promise.all(
    [["capture"], ...CHECKS].map((command) => kwire([...command, "-", ...KEYS], capture)),
  );
  expect(results.map(({ code }) => code)).toEqual([1, 0, 0]);
});

test('"Not checked" names TLS on port 443', async () => {
  const capture = Buffer.concat([PCAP_HEAD, ...connection(443, undefined, RECORD), ...healthyPackets()]);
  expect(JSON.parse((await kwire(["diagnose", "-", "--json"], capture)).stdout)).toMatchObject({
    result: "clean",
    notChecked: expect.arrayContaining([expect.stringMatching(/^TLS on port 443 wasn't read.*10\.0\.0\.1:443/)]),
  });
});

test("one refused handshake proves no problem, and hides its client's versions", async () => {
  const alert = Buffer.of(0x15, 3, 3, 0, 2, 2, 40);
  const capture = Buffer.concat([
    PCAP_HEAD,
    ...healthyPackets(),
    ...connection(9092, await helloWith([]), alert, ["broker"]),
  ]);
  expect(JSON.parse((await kwire(["diagnose", "-", "--json"], capture)).stdout).result).toBe("unproven");
  expect((await kwire(["capture", "-", "--upgrade-to", "4.0"], capture)).code).toBe(1);
});

test("no filter is advised that would keep the unread traffic", async () => {
  const packets = [...healthyPackets(9092), ...healthyPackets(9095), ...connection(9095, undefined, NOISE)];
  const { code, stdout } = await kwire(["diagnose", "-"], Buffer.concat([PCAP_HEAD, ...packets]));
  expect([code, stdout]).toEqual([1, expect.not.stringContaining("--address")]);
});
