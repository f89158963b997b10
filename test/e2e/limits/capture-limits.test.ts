import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { afterAll, expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { MAX_KEY_LOG_BYTES } from "../../../src/traffic/tls/index.ts";
import { longTest } from "../../long.ts";
import { SEED } from "../../random.ts";
import { ACK, PCAP_HEAD, TcpScript } from "../../traffic/capture/tcp-script.ts";

/** SECURITY.md has this cap. */
const CAP_MB = 600;
const REPORT = 'process.on("exit", () => console.error("peak", process.resourceUsage().maxRSS * 0.001024))';
const folder = mkdtempSync(join(tmpdir(), "kwire-limits-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Pipes packets into `kwire diagnose`, which tracks the most, and returns all that it prints. */
async function diagnosed(packets: Iterable<Buffer[]>, ...options: string[]): Promise<string> {
  const flags = ["--max-old-space-size=400", "--import", `data:text/javascript,${encodeURIComponent(REPORT)}`];
  const child = spawn(process.execPath, [...flags, "dist/bin/kwire.cjs", "diagnose", "-", ...options]);
  const printed = Promise.all([child.stdout.toArray(), child.stderr.toArray(), once(child, "close")]);
  function* file(): Generator<Buffer> {
    yield PCAP_HEAD;
    for (const some of packets) yield Buffer.concat(some);
  }
  await pipeline(file(), child.stdin).catch(() => {});
  const [stdout, stderr, [code]] = await printed;
  const text = Buffer.concat([...stdout, ...stderr]).toString();
  expect([0, 1, 3], text).toContain(code);
  expect(Number(/peak (\S+)/.exec(text)![1])).toBeLessThan(CAP_MB);
  return text;
}

function* times(count: number, make: (i: number) => Buffer[]): Generator<Buffer[]> {
  for (let i = 0; i < count; i++) yield make(i);
}

/** A connection that sends some bytes and stays open. */
function opened(i: number, bytes: Uint8Array): Buffer[] {
  const tcp = new TcpScript({ port: 10_000 + i });
  return [...tcp.handshake(), ...tcp.send("client", bytes)];
}

test("packets in 3,000 tunnels each", async () => {
  const packet = new TcpScript().packet("client", ACK, Buffer.alloc(60_000, "x"));
  for (let at = 16; at + 20 <= packet.length; at += 20) packet.write("450000000000000040040000", at, "hex");
  expect(await diagnosed(times(10_000, () => [packet]))).toContain("10000 packets had too many nested tunnels");
});

test("a key log at its limit, and one above it", async () => {
  let lineCount = 0;
  const nextRandom = (): string => createHash("sha256").update(`${SEED} ${lineCount++}`).digest("hex");
  const line = (): string => `CLIENT_RANDOM ${nextRandom()} ${"ab".repeat(48)}\n`;
  const keys = Array.from({ length: Math.floor(MAX_KEY_LOG_BYTES / line().length) }, line).join("");
  const [file, request] = [join(folder, "keys"), requests.ApiVersions(0).encodeFrame({ correlationId: 1 }, {})];
  writeFileSync(file, keys);
  expect(await diagnosed([opened(0, request)], "--keylog", file)).toContain("No problems found");
  writeFileSync(file, keys + line());
  expect(await diagnosed([opened(0, request)], "--keylog", file)).toMatch(/keys: .*16/);
});

longTest("600 MB in TLS handshakes that never end", async () => {
  const start = Buffer.alloc(60_000, "x");
  // Four records of 15,000 bytes have the start of one ClientHello.
  for (let at = 0; at < start.length; at += 15_000) start.write("1603013a93", at, "hex");
  start.write("0100fff0", 5, "hex");
  expect(await diagnosed(times(10_000, (i) => opened(i, start)))).toMatch(/connections didn't fit into memory/);
});

test("600 MB that wait for a lost packet", async () => {
  const data = Buffer.alloc(60_000, "x");
  const afterGap = (i: number): Buffer[] => {
    const tcp = new TcpScript({ port: 10_000 + i });
    // Nothing searches another protocol for frames, which would take most of the time.
    const start = [...tcp.handshake(), tcp.packet("client", ACK, Buffer.from("GET / HTTP/1.1\r\n"))];
    tcp.packet("client", ACK, data.subarray(0, 1));
    return [...start, tcp.packet("client", ACK, data)];
  };
  expect(await diagnosed(times(10_000, afterGap))).toContain("The capture is missing");
});

longTest("10,000 open connections, each with a client ID of 30 KB", async () => {
  const request = (i: number): Uint8Array =>
    requests.ApiVersions(0).encodeFrame({ correlationId: 1, clientId: `${i}`.padEnd(30_000, "x") }, {});
  expect(await diagnosed(times(10_000, (i) => opened(i, request(i))))).toContain("There were too many clients");
});
