import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { ACK, FIN, PCAP_HEAD, RST, TcpScript } from "../capture/tcp-script.ts";

const hex = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");
/** Metadata v0 for the topic "t", and a response without brokers and topics. */
const REQUEST = hex("00000012 0003 0000 00000007 0001 63 00000001 0001 74");
const RESPONSE = hex("0000000c 00000007 00000000 00000000");
const ENDINGS = [
  ["client", FIN],
  ["client", RST],
  ["broker", FIN],
  ["broker", RST],
] as const;

async function read(script: (tcp: TcpScript) => Buffer[]) {
  const tcp = new TcpScript();
  const capture = Buffer.concat([PCAP_HEAD, ...tcp.handshake(), ...script(tcp)]);
  const { stdout, code } = await kwire(["capture", "-", "--ndjson"], capture);
  const { outcome, warnings } = JSON.parse(stdout);
  return { outcome, warnings, codes: [code, (await kwire(["diagnose", "-"], capture)).code] };
}

test.each(ENDINGS)("a %s that ends with flag %i at any byte of a response does no damage", async (by, flag) => {
  for (let size = 1; size < RESPONSE.length; size++) {
    const result = await read((tcp) => [
      ...tcp.send("client", REQUEST),
      ...tcp.send("broker", RESPONSE.subarray(0, size)),
      tcp.packet(by, flag | ACK),
    ]);
    expect(result, `${size} bytes`).toEqual({
      outcome: `closed-by-${by}`,
      warnings: [size < 8 ? "no response" : "truncated response", `closed by the ${by}`],
      codes: [0, 0],
    });
  }
});

test.each(ENDINGS)("if a %s ends with flag %i after a lost packet, the exit code is 1", async (by, flag) => {
  const { codes } = await read((tcp) => [
    ...tcp.send("client", REQUEST),
    tcp.send("broker", RESPONSE, 10)[0]!,
    tcp.packet(by, flag | ACK),
  ]);
  expect(codes).toEqual([1, 1]);
});

test("a client that dies in the middle of a request does no damage", async () => {
  const result = await read((tcp) => [...tcp.send("client", REQUEST.subarray(0, 18)), tcp.packet("client", RST | ACK)]);
  // The diagnosis has no whole message to check, so it doesn't pass.
  expect(result).toMatchObject({ outcome: "closed-by-client", codes: [0, 1] });
});

test.each(["fffffffb", "7fffffff"])("the count %s is damage, although the broker hangs up after it", async (count) => {
  const result = await read((tcp) => [
    ...tcp.send("client", REQUEST),
    ...tcp.send("broker", hex(`0000000c 00000007 ${count}`)),
    tcp.packet("broker", FIN | ACK),
  ]);
  expect(result).toEqual({ outcome: "response", warnings: ["truncated response"], codes: [1, 1] });
});

test("a size that is too large is damage, although the client hangs up", async () => {
  const result = await read((tcp) => [
    ...tcp.send("client", REQUEST),
    ...tcp.send("broker", Buffer.from(RESPONSE).fill(0x11, 3, 4)),
    tcp.packet("client", FIN | ACK),
  ]);
  expect(result).toEqual({ outcome: "response", warnings: ["truncated response"], codes: [1, 1] });
});
