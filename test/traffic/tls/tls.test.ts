import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { readCapture } from "../../../src/traffic/analysis/index.ts";
import { KeyLog, MAX_KEY_LOG_BYTES } from "../../../src/traffic/tls/index.ts";
import { kwire } from "../../cli/run.ts";
import { packetsOf } from "../../e2e/tools/wireshark/pcap.ts";
import { FIN } from "../capture/tcp-script.ts";
import { CASES, path } from "./cases.ts";

test.each(CASES)("$file has $requests requests", async ({ file, keylog, requests }) => {
  const { stderr, code } = await kwire(["capture", path(file), ...(keylog ? ["--keylog", path(keylog)] : [])]);
  expect(stderr).toMatch(new RegExp(`^${requests} exchanges .* 0 not read`));
  expect(code, stderr).toBe(0);
});

test.each([
  ["the key log has no CLIENT_RANDOM", ""],
  ["the key is wrong", `$1 ${"ab".repeat(48)}`],
])("other connections are read if %s", async (reason, line) => {
  const keylog = readFileSync(path("tls12-aes128.keylog"), "utf8").replace(/(CLIENT_RANDOM \w+) \w+/, line);
  const capture = readCapture(path("tls12-aes128.pcap.gz"), { keylog });
  const clients = new Set<string>();
  for await (const { client } of capture) clients.add(client);
  expect(clients.size).toBe(2);
  expect(capture.notRead).toMatchObject([{ kind: "tls", isFault: true, details: [expect.stringContaining(reason)] }]);
});

test.each([
  [0x80, "expected a length of at most 18432"],
  [0x20, "the connection ends inside a record"],
])("a record's length with the wrong bit %i doesn't hide the rest", async (bit, reason) => {
  const file = gunzipSync(readFileSync(path("tls13-aes128.pcap.gz")));
  // The high byte of the length in a broker's third last record.
  file[130958]! |= bit;
  const { code, stderr } = await kwire(["capture", "-", "--keylog", path("tls13-aes128.keylog")], file);
  expect([code, stderr]).toEqual([1, expect.stringContaining(reason)]);
});

test("a changed byte never crashes diagnose", async () => {
  const name = path("tls13-kcat-broker-keys");
  const whole = gunzipSync(readFileSync(`${name}.pcap.gz`));
  for (let at = 24; at < whole.length; at += 211) {
    const { code, stderr } = await kwire(["diagnose", "-", "--keylog", `${name}.keylog`], whole.with(at, ~whole[at]!));
    expect([0, 1, 3], stderr).toContain(code);
  }
});

test.each([
  ["no-such.keylog", "can't read the key log"],
  ["index.jsonl", "expected TLS secrets"],
])("--keylog %s is an error", async (name, text) => {
  const { code, stderr } = await kwire(["capture", path("tls12-aes128.pcap.gz"), "--keylog", path(name)]);
  expect(stderr).toContain(text);
  expect(code).toBe(1);
});

test("a key log has a limit", () => {
  expect(() => new KeyLog().add(new Uint8Array(MAX_KEY_LOG_BYTES + 1))).toThrow("bytes of TLS keys");
});

// tshark 4.0 wrote these with -U "OSI layer 7". It exports the first part of a long message twice.
test.each(["tls13-aes128", "tls13-java-agent"])("the export of %s has the same messages", async (name) => {
  const rowsOf = async (...args: string[]) => {
    const { stdout, code } = await kwire(["capture", "--ndjson", "--records", ...args]);
    return { code, rows: stdout.trim().split("\n") };
  };
  const exported = await rowsOf(path(`${name}-exported.pcap.gz`));
  expect(exported.rows).toHaveLength(CASES.find(({ file }) => file === `${name}.pcap.gz`)!.requests);
  expect(exported).toEqual(await rowsOf(path(`${name}.pcap.gz`), "--keylog", path(`${name}.keylog`)));
});

test("a key log in the place of a capture names the option", async () => {
  const { stderr } = await kwire(["capture", path("tls13-aes128.keylog")]);
  expect(stderr).toContain(`run kwire capture CAPTURE --keylog ${path("tls13-aes128.keylog")}`);
});

test("a client that rejects the certificate isn't blamed on the key log", async () => {
  const args = [path("handshake-ends.pcap.gz"), "--keylog", path("handshake-ends.keylog")];
  const { stderr } = await kwire(["capture", ...args]);
  // tshark shows the same three alerts.
  expect(stderr.match(/the client sent the alert unknown_ca/g)).toHaveLength(3);
  expect(stderr).toContain("3 TLS handshakes failed");
  expect(stderr).not.toContain("key");
});

test.each(["tls12-aes128", "tls13-aes128"])("a hang-up inside a record of %s isn't damage", async (name) => {
  const file = gunzipSync(readFileSync(path(`${name}.pcap.gz`)));
  const packets = packetsOf(file);
  // After the pcap, Ethernet and IP headers, brokers have the lower port.
  const at = packets.findLastIndex(
    (packet) => packet.length > 2000 && packet.readUInt16BE(50) < packet.readUInt16BE(52),
  );
  const last = Buffer.from(packets[at]!.subarray(0, -100));
  for (const length of [8, 12]) last.writeUInt32LE(last.length - 16, length);
  last.writeUInt16BE(last.length - 30, 32);
  last[63]! |= FIN;
  const capture = Buffer.concat([file.subarray(0, 24), ...packets.slice(0, at), last]);
  const { stdout, stderr, code } = await kwire(
    ["capture", "-", "--ndjson", "--keylog", path(`${name}.keylog`)],
    capture,
  );
  expect([code, stdout.match(/closed-by-broker/g)?.length], stderr).toEqual([0, 1]);
});

test("diagnose says who rejects the handshakes, and why", async () => {
  const args = [path("handshake-ends.pcap.gz"), "--keylog", path("handshake-ends.keylog"), "--json"];
  const { stdout, code } = await kwire(["diagnose", ...args]);
  expect(JSON.parse(stdout).findings).toMatchObject([
    {
      id: "tls-rejected",
      subjects: ["127.0.0.1:23404", "127.0.0.1"],
      details: ["The client sent the alert unknown_ca 3 times."],
    },
  ]);
  expect(code).toBe(3);
});
