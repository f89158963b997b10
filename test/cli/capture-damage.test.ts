import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { writePcap } from "../e2e/tools/wireshark/pcap.ts";
import { damaged, randomOf, SEED } from "../random.ts";
import { kwire } from "./run.ts";

const variant = (name: string): Buffer => gunzipSync(readFileSync(`test/traffic/capture/data/${name}.gz`));
const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");
const captureOf = (...frames: Buffer[]): Buffer =>
  writePcap(frames.map((bytes) => ({ stream: 0, isFromClient: true, bytes })));

/** Joins parts, after their size in `width` bytes. */
function sized(width: number, ...parts: Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(width), ...parts]);
  bytes.writeUIntBE(bytes.length - width, 0, width);
  return bytes;
}

const apiVersions = (): Buffer => sized(4, hex("0012 0000 00000001 0001 63"));

test("lost packets are counted and located", async () => {
  const { stderr, code } = await kwire(["capture", "-"], variant("missing.pcap"));
  expect(stderr).toBe(`24 exchanges in 115 packets. TCP data: 14,325 bytes = 7,252 in Kafka messages + 7,073 not read.
The capture is missing 1,072 bytes: packets were dropped or truncated.
  127.0.0.1:47522 > 127.0.0.1:19092: 536 bytes missing, 3,577 bytes not read, first at 2026-11-30T21:28:56.347627Z
  127.0.0.1:19092 > 127.0.0.1:47544: 536 bytes missing, 3,496 bytes not read, first at 2026-11-30T21:28:57.028981Z
2 messages couldn't be read completely. Use --tree NUMBER to see why:
  exchange 22: truncated request
  exchange 24: truncated response
To lose less, run tcpdump with -s 0 -B 65536 and a filter for the broker's port.
`);
  expect(code).toBe(1);
});

test.each([
  [
    "a frame of 4 GB",
    captureOf(apiVersions(), hex("ffffffff"), apiVersions()),
    "34 bytes = 30 in Kafka messages + 4 not read",
  ],
  [
    "a size that is too large",
    captureOf(apiVersions(), apiVersions().fill(1, 1, 2), apiVersions()),
    "exchange 2: truncated request",
  ],
  [
    "a malformed first response",
    writePcap(
      [apiVersions(), hex("00000005 00000001 00")].map((bytes, i) => ({ stream: 0, isFromClient: i === 0, bytes })),
    ),
    "exchange 1: malformed response",
  ],
  ["a packet of 4 GB", captureOf(apiVersions()).fill(0xff, 32, 36), "the rest of the file wasn't read"],
])("%s ends with exit code 1", async (_, capture, text) => {
  const { stderr, code } = await kwire(["capture", "-"], capture);
  expect(stderr).toContain(text);
  expect(code).toBe(1);
});

test("a damaged file says how many bytes weren't read", async () => {
  const path = join(mkdtempSync(join(tmpdir(), "kwire-")), "damaged.pcap");
  writeFileSync(path, Buffer.concat([captureOf(apiVersions()).fill(0xff, 32, 36), Buffer.alloc(2_000_000)]));
  const { stderr } = await kwire(["capture", path]);
  rmSync(dirname(path), { recursive: true });
  expect(stderr).toContain("the last 2000071 bytes of the file weren't read");
});

test("a capture can begin inside a record that looks like HTTP", async () => {
  const { stderr, code } = await kwire(["capture", "-"], captureOf(Buffer.from("GET / HTTP/1.1\r\n"), apiVersions()));
  expect(stderr).toContain("15 in Kafka messages + 16 not read");
  expect(code).toBe(0);
});

test("a compression bomb is an error in its exchange", async () => {
  const batch = sized(
    4,
    hex("00000000 02 00000000 0001"),
    Buffer.alloc(34),
    hex("00000001"),
    gzipSync(Buffer.alloc(65 << 20), { level: 1 }),
  );
  const head = hex("0000 0007 00000001 0001 63 ffff 0000 00000000 00000001 0001 74 00000001 00000000");
  const capture = captureOf(sized(4, head, sized(4, Buffer.alloc(8), batch)));
  const { stdout, stderr, code } = await kwire(["capture", "-", "--ndjson", "--records"], capture);
  const error = "the decompressed data exceeds the limit of 67108864 bytes";
  expect(JSON.parse(stdout).request.topicData[0].partitionData[0].records).toEqual([{ error }]);
  expect(stderr).toContain(`exchange 1: ${error}`);
  expect(code).toBe(1);
}, 60_000);

test.each([[[]], [["--summary"]], [["--ndjson"]], [["--tree", "2"]], [["--upgrade-to", "4.4"]]])(
  "a client ID can't control the terminal or add a line: %j",
  async (options) => {
    const { stdout } = await kwire(
      ["capture", "-", ...options],
      // OffsetFetch v0 for no topics.
      captureOf(
        apiVersions(),
        sized(
          4,
          hex("0009 0000 00000001"),
          sized(2, Buffer.from("\u001b[2J\u009b\u202e\nforged")),
          hex("0000 00000000"),
        ),
      ),
    );
    expect(stdout).toContain(String.raw`\u001b[2J\u009b\u202e\nforged`);
  },
);

test("a topic ID without a name doesn't get the name of the topic before it", async () => {
  const metadata = hex(`0003 000c 00000001 0001 63 00 03 ${"00".repeat(16)} 0274 00 ${"ff".repeat(16)} 00 00 00 00 00`);
  const { stdout } = await kwire(["capture", "-", "--ndjson"], captureOf(sized(4, metadata)));
  expect(JSON.parse(stdout).topics).toEqual(["t", "_____________________w"]);
});

test("an unknown API or version is an error in its row", async () => {
  const { stdout, stderr } = await kwire(["capture", "test/traffic/dissect/data/raw-unknown.pcap.gz", "--errors"]);
  expect(stdout).toMatch(
    /Produce v99 +37 \S+ unknown API or version\n.*API 999 v0 +17 \S+ unknown API or version, no response/,
  );
  expect(stderr).toContain("exchange 1: unknown API or version");
});

test("--tree doesn't read a response of an unknown version as a request", async () => {
  const frames = [
    apiVersions(),
    sized(4, hex("0024 0063 00000002 0001 63")),
    sized(4, hex("00000002 00000000"), sized(2, Buffer.from("hunter2"))),
  ];
  const capture = writePcap(frames.map((bytes, i) => ({ stream: 0, isFromClient: i < 2, bytes })));
  const { stdout } = await kwire(["capture", "-", "--tree", "1"], capture);
  expect(stdout).toContain("SaslAuthenticate v99 response\n21 bytes, correlation ID 2\n");
  expect(stdout).not.toContain("hunter2");
});

test("an empty result says why it is empty", async () => {
  expect((await kwire(["capture", "-", "--topic", "x"], captureOf(apiVersions()))).stderr).toMatch(
    /^No exchange matches/,
  );
  expect((await kwire(["capture", "-", "--upgrade-to", "4.4"], captureOf())).stdout).toMatch(
    /^No clients were checked/,
  );
});

test("a missing file doesn't hide the next one", async () => {
  const { stderr, code } = await kwire(["capture", "no-such.pcap", "-"], variant("vlan.pcap"));
  expect(stderr).toMatch(/^no-such.pcap: no such file\n24 exchanges/);
  expect(code).toBe(1);
});

test("damaged captures give lines of JSON, and never a crash", async () => {
  const random = randomOf(SEED);
  for (const file of ["interfaces.pcapng", "reordered-retransmitted.pcap"].map(variant))
    for (let run = 0; run < 50; run++) {
      const { stdout, stderr } = await kwire(["capture", "-", "--ndjson", "--records"], damaged(file, random));
      expect(stderr).not.toContain("bug in kwire");
      for (const line of stdout.split("\n").filter(Boolean)) expect(JSON.parse(line)).toHaveProperty("request");
    }
}, 60_000);
