import { expect, test } from "vitest";
import { IpLayer, ProxyReader } from "../../../src/traffic/capture/index.ts";
import { kwire } from "../../cli/run.ts";

test.each([
  ...["vxlan", "geneve", "ipip", "erspan", "pktap", "nflog"].map((name) => [name, "10.0.0.7", "0 not read"]),
  ["any-nat", "10.0.0.7", "1 connection appeared again"],
  ["proxy-v1", "203.0.113.7", "45 in a PROXY"],
  ["proxy-v2", "203.0.113.7", "28 in a PROXY"],
])("%s has three exchanges of %s", async (name, client, note) => {
  const { stdout, stderr, code } = await kwire(["capture", `test/traffic/capture/wrapped/${name}.pcap`, "--ndjson"]);
  expect(stdout.trim().split("\n")).toEqual(Array(3).fill(expect.stringContaining(client)));
  expect(stderr).toContain(note);
  expect(code).toBe(0);
});

test.each([
  [8, 180, 0],
  [9, undefined, 1],
])("only 8 tunnels are opened: %i", (depth, start, tooDeep) => {
  const header = (protocol: string): string => `450000000000000040${protocol}00000a0000010a000002`;
  const bytes = Buffer.from(header("04").repeat(depth) + header("06") + "50".repeat(20), "hex");
  const ip = new IpLayer();
  expect(ip.read(bytes, new DataView(bytes.buffer, bytes.byteOffset), 0, bytes.length)?.start).toBe(start);
  expect(ip.tooDeep).toBe(tooDeep);
});

test.each([
  ["PROXY TCP6 2001:db8::7 ::1 5 9092\r\n", "[2001:db8::7]:5"],
  ["PROXY UNKNOWN\r\n", "10.0.0.1:1"],
  ["\r\n\r\n\0\r\nQUIT\n\x20\0\0\0", "10.0.0.1:1"],
])("the header %j can be split anywhere", (header, client) => {
  const bytes = Buffer.from(`${header} rest`);
  const end = { address: "10.0.0.1", port: 1, text: "10.0.0.1:1" };
  for (let at = 1; at < bytes.length; at++) {
    let seen = "";
    const reader = new ProxyReader({ endpoints: [end, end], hasStart: true, time: 0 }, ({ endpoints }) => {
      seen += endpoints[0].text;
      return {
        data(_, data) {
          seen += Buffer.from(data);
        },
        gap() {},
        end() {},
      };
    });
    reader.data(0, bytes.subarray(0, at), 0);
    reader.data(0, bytes.subarray(at), 0);
    expect(seen).toBe(`${client} rest`);
  }
});

// RFC 8200 counts the length of options in units of 8 bytes, and RFC 4302 that of authentication in units of 4.
test.each([
  ["destination options", "3c", 16],
  ["an authentication header", "33", 12],
])("TCP is found after %s in IPv6", (_, type, size) => {
  const bytes = Buffer.from(
    `600000000000${type}40${"00".repeat(32)}${"0601".padEnd(2 * size, "0")}${"50".repeat(20)}`,
    "hex",
  );
  expect(new IpLayer().read(bytes, new DataView(bytes.buffer, bytes.byteOffset), 0, bytes.length)?.start).toBe(
    40 + size,
  );
});
