import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { expect, test } from "vitest";
import type { Block, Part } from "../../../../site/src/guides/guide.ts";
import { guides } from "../../../../site/src/guides/index.ts";
import { request } from "../../../../site/src/guides/message.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { encodeUtf8 } from "../../../../src/core/wire/index.ts";

// The Python that guides show, run as it is, on bytes that kwire writes.

function pythonOf(part: Part | Block): string[] {
  if (part.kind === "chapter" || part.kind === "pair") return part.blocks.flatMap(pythonOf);
  return part.kind === "code" && part.language === "python" ? [part.text] : [];
}
const programs = guides.flatMap(({ parts }) => parts.flatMap(pythonOf));

/** The program that defines a name. */
function programWith(name: string): string {
  return programs.find((program) => program.includes(name))!;
}

/** Runs Python and returns what it prints. */
function python(...lines: string[]): string {
  return execFileSync("python3", ["-c", lines.join("\n")], { encoding: "utf8" }).trim();
}

const inPython = (bytes: Uint8Array): string => `bytes.fromhex("${Buffer.from(bytes).toString("hex")}")`;
const records = [
  { timestamp: 1000n, key: encodeUtf8("a"), value: encodeUtf8("1") },
  { timestamp: 1100n, key: encodeUtf8("b"), value: null },
];
const batch = encodeBatch({ records });

test("every program in the guides is tested here", () => {
  const tested = [
    "uvarint(",
    "def varint(",
    "crc32c(data)",
    "batches(data)",
    "def read(",
    "read_committed(",
    "REFRESH_METADATA",
    "def wait(",
    "scram_proof(",
    "def serve(",
  ];
  expect(programs.filter((program) => !tested.some((name) => program.includes(name)))).toEqual([]);
  expect(programs).toHaveLength(tested.length);
});

test("uvarint reads lengths of one and two bytes", () => {
  const long = request("Metadata", 9, {}, { topics: [{ name: "a".repeat(249) }] }).traced.bytes;
  const at = long.indexOf(0xfa);
  expect(python(programWith("uvarint("), `print(uvarint(${inPython(long)}, ${at}))`)).toBe(`(250, ${at + 2})`);
});

test("varint reads a record's numbers", () => {
  const program = programWith("def varint(");
  expect(python(program, "print([varint(bytes([n]), 0)[0] for n in range(5)])")).toBe("[0, -1, 1, -2, 2]");
  expect(python(program, `print(varint(${inPython(batch)}, 61))`)).toBe(`(${batch[61]! / 2}, 62)`);
});

test("crc32c calculates the CRC of a batch", () => {
  const output = python(
    `batch = ${inPython(batch)}`,
    programWith("crc32c(data)"),
    "print(crc32c(batch[21:]) == int.from_bytes(batch[17:21], 'big'))",
  );
  expect(output).toBe("True");
});

test("batches stops before a truncated batch", () => {
  const data = Uint8Array.from([...batch, ...batch, ...batch.subarray(0, 40)]);
  const int32 = "int32 = lambda data, at: int.from_bytes(data[at:at + 4], 'big')";
  expect(python(int32, programWith("batches(data)"), `print([len(b) for b in batches(${inPython(data)})])`)).toBe(
    `[${batch.length}, ${batch.length}]`,
  );
});

const NAMESPACE = "from types import SimpleNamespace as S";

test("read skips control batches and records before the offset, and returns the next one", () => {
  const output = python(
    NAMESPACE,
    "crc32c = lambda data: 7",
    programWith("def read("),
    "def batch(base, count, attributes=0, complete=True, crc=7):",
    "    records = [S(offset_delta=i, name=base + i) for i in range(count)]",
    "    return S(is_complete=complete, covered=b'', crc=crc, base_offset=base, last_offset_delta=count - 1, attributes=attributes, records=lambda: records)",
    "used = []",
    "print(read([batch(10, 3), batch(13, 1, 0x20), batch(14, 2), batch(16, 1, complete=False)], 11, lambda r: used.append(r.name)), used)",
    "try: read([batch(1, 1, crc=8)], 1, print)",
    "except ValueError as error: print(error)",
  );
  expect(output).toBe("16 [11, 12, 14, 15]\ndamaged batch");
});

test("read_committed leaves out aborted transactions, up to their marker", () => {
  const output = python(
    NAMESPACE,
    programWith("read_committed("),
    "def batch(offset, producer, transactional=True, control=False, abort=False):",
    "    return S(last_offset=offset, producer_id=producer, is_transactional=transactional, is_control=control, is_abort=abort, records=offset)",
    "batches = [batch(1, 7), batch(2, 8), batch(3, 7, False), batch(4, 7, control=True, abort=True), batch(5, 7), batch(6, 7, control=True)]",
    "used = []",
    "read_committed(batches, [S(first_offset=1, producer_id=7)], used.append)",
    "print(used)",
  );
  expect(output).toBe("[2, 3, 5]");
});

test("the lists of errors are Python", () => {
  expect(
    python(
      programWith("REFRESH_METADATA"),
      "print(6 in REFRESH_METADATA, 16 in FIND_COORDINATOR, 27 in REJOIN, 14 in WAIT)",
    ),
  ).toBe("True True True True");
});

test("wait doubles, up to a second", () => {
  const output = python(
    "import random",
    "random.uniform = lambda a, b: (a + b) / 2",
    programWith("def wait("),
    "print([round(wait(n)) for n in range(6)])",
  );
  expect(output).toBe("[100, 200, 400, 800, 1000, 1000]");
});

test("scram_proof computes the proof that a broker accepted", () => {
  const texts = guides
    .find(({ slug }) => slug === "authentication")!
    .parts.flatMap((part) => (part.kind === "talk" && part.id.startsWith("scram") ? [part.message] : []))
    .map(({ traced }) => new TextDecoder("latin1").decode(traced.bytes));
  const [first, challenge, last] = [/n=alice,r=[^,\0]+/, /r=.*i=4096/, /c=biws,r=[^,]+/].map(
    (pattern) => texts.map((text) => pattern.exec(text)?.[0]).find(Boolean)!,
  );
  const [, salt] = /s=([^,]+)/.exec(challenge!)!;
  const output = python(
    programWith("scram_proof("),
    "import base64",
    `proof = scram_proof(b"alice-secret", base64.b64decode("${salt}"), 4096, b"${first},${challenge},${last}")`,
    "print(base64.b64encode(proof).decode())",
  );
  // From the log of the login.
  expect(output).toBe("a7HVTt1GqMjc3stGNC0Uup3Z66LNhGb4Q8WtUEMcZRM=");
  expect(texts.some((text) => text.includes(`p=${output}`))).toBe(true);
});

test("the server responds to two clients at once, in order", async () => {
  const free = createServer().listen(0, "127.0.0.1");
  await once(free, "listening");
  const { port } = free.address() as { port: number };
  await new Promise((done) => free.close(done));
  const program = programWith("def serve(").replace("9092", String(port));
  const respond = "def respond(request): return (4).to_bytes(4, 'big') + request[4:8]";
  const server = spawn("python3", ["-c", `${respond}\n${program}`], { stdio: "inherit" });
  try {
    const ask = (id: number): Uint8Array => request("ApiVersions", 4, { correlationId: id }, {}).traced.bytes;
    const clients = [await connected(port), await connected(port)];
    // The second client is the first to ask.
    for (const [i, client] of [...clients.entries()].reverse())
      client.write(Buffer.concat([ask(10 * i + 1), ask(10 * i + 2)]));
    const responses = await Promise.all(clients.map((client) => received(client, 16)));
    expect(responses.map((bytes) => [bytes.readInt32BE(4), bytes.readInt32BE(12)])).toEqual([
      [1, 2],
      [11, 12],
    ]);
    for (const client of clients) client.destroy();
  } finally {
    server.kill();
  }
});

/** Connects as soon as the server listens. */
async function connected(port: number): Promise<ReturnType<typeof connect>> {
  for (;;) {
    const socket = connect(port, "localhost");
    try {
      await once(socket, "connect");
      return socket;
    } catch {
      await new Promise((done) => setTimeout(done, 50));
    }
  }
}

async function received(socket: ReturnType<typeof connect>, size: number): Promise<Buffer> {
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length >= size) break;
  }
  return bytes;
}
