import { expect, test } from "vitest";
import { recognizeForeign } from "../../../src/core/conversation/index.ts";
import { encodeUtf8, fromHex } from "../../../src/core/wire/index.ts";

test.each([
  // 369295617, 352518912, 1195725856, …: the sizes that logs of brokers and clients have.
  ["a TLS ClientHello", "16030101"],
  ["a TLS alert", "15030300"],
  ["an HTTP request", "GET "],
  ["an HTTP request", "POST"],
  ["an HTTP request", "PRI * HTTP/2.0\r\n"],
  ["an HTTP response", "HTTP"],
  ["a PROXY protocol header, version 1", "PROX"],
  ["a PROXY protocol header, version 2", "0d0a0d0a"],
  ["an SSH banner", "SSH-"],
  ["a Redis command", "*1\r\n"],
  ["a PostgreSQL SSLRequest", "0000000804d2162f"],
  // With and without the size of a frame.
  ["a Kerberos token (GSSAPI)", "608202a806092a864886f71201020201006e8202"],
  ["a Kerberos token (GSSAPI)", "000002ac608202a806092a864886f71201020201006e8202"],
])("%s begins with %j", (what, start) => {
  const foreign = recognizeForeign(fromHex(start) ?? encodeUtf8(start))!;
  expect(foreign.what).toBe(what);
  expect(foreign.why).not.toBe("");
});

test("a Kafka request is nothing else", () => {
  expect(recognizeForeign(fromHex("0000000a00120000000000010000")!)).toBeUndefined();
  expect(recognizeForeign(new Uint8Array(0))).toBeUndefined();
});

/** A ClientHello with nothing but a server name. */
function clientHello(name: string): Uint8Array {
  const size = (length: number): string => length.toString(16).padStart(4, "0");
  const text = Buffer.from(name).toString("hex");
  const { length } = Buffer.from(name);
  const extension = `0000${size(length + 5)}${size(length + 3)}00${size(length)}${text}`;
  return fromHex(`1603010100010000fc0303${"00".repeat(32)}00000200000100${size(extension.length / 2)}${extension}`)!;
}

test("a ClientHello tells the server name, unless that could harm a terminal", () => {
  expect(recognizeForeign(clientHello("broker-1.example"))!.why).toContain("it asks for broker-1.example");
  expect(recognizeForeign(clientHello("\u001b[2Jbroker"))!.why).not.toContain("asks for");
});
