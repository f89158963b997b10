import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { listFolder } from "../../../src/live/folders/index.ts";
import { readVectors } from "../../core/vectors/vectors.ts";
import { copyInstalledProject } from "./installed-project.ts";
import { outputOf, ROOT } from "./packed.ts";

const FOLDER = join(ROOT, "examples");
const programs = listFolder(FOLDER).filter((file) => file.endsWith(".ts"));
/** What a program prints can come a little later. */
const POLL = { timeout: 30_000 };
/** Programs that need each other, or a browser. */
const CONNECTED = ["browser.ts", "client.ts", "consumer.ts", "mock-broker.ts", "proxy.ts", "small-broker.ts"];

let directory: string;
/** A folder with the package installed, and the examples. */
let consumer: string;

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "kwire-examples-"));
  consumer = copyInstalledProject(join(directory, "consumer"));
  writeFileSync(join(consumer, "package.json"), JSON.stringify({ private: true, type: "module" }));
  for (const program of [...programs, "broker.pcap.gz"]) copyFileSync(join(FOLDER, program), join(consumer, program));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const NODE = process.execPath;
const expectedOf = (program: string): string => readFileSync(join(FOLDER, program.replace(/ts$/, "out")), "utf8");

test.each(programs.filter((program) => !CONNECTED.includes(program)))(
  "examples/%s prints what is beside it",
  async (program) => {
    const output = await outputOf(NODE, [program], { cwd: consumer });
    expect(output).toBe(expectedOf(program));
    expect(output).not.toContain("false");
  },
);

test("examples/client.ts talks to mock-broker.ts through proxy.ts, and consumer.ts reads its records", async () => {
  const broker = await startServer("mock-broker.ts");
  const proxy = await startServer("proxy.ts", `127.0.0.1:${broker.port}`);
  try {
    const output = await outputOf(NODE, ["client.ts", `127.0.0.1:${proxy.port}`], { cwd: consumer });
    expect(output).toBe(expectedOf("client.ts"));
    // Neither ends because of bytes that aren't Kafka.
    for (const { port } of [proxy, broker]) expect(await replyOf(port, new TextEncoder().encode("GET /"))).toBe("");
    await expect.poll(broker.output, POLL).toBe(expectedOf("mock-broker.ts"));
    await expect.poll(proxy.output, POLL).toBe(expectedOf("proxy.ts"));
    using reading = spawn(NODE, ["consumer.ts", `127.0.0.1:${broker.port}`], { cwd: consumer });
    const chunks: Buffer[] = [];
    reading.stdout.on("data", (chunk) => chunks.push(chunk));
    await expect.poll(() => chunks.join(""), POLL).toBe(expectedOf("consumer.ts"));
  } finally {
    proxy.stop();
    broker.stop();
  }
});

test("the reference's fast consumer prints what its fast producer wrote", async () => {
  const page = ["library", "library-reference"]
    .map((name) => readFileSync(join(ROOT, `docs/${name}.md`), "utf8"))
    .join("");
  const broker = await startServer("mock-broker.ts");
  onTestFinished(() => void broker.stop());
  let output = "";
  for (const [, file, code] of page.matchAll(/```ts title="((?:topics|fast-\w+)\.mts)"\n(.*?)```/gs)) {
    writeFileSync(join(consumer, file!), code!);
    output = await outputOf(NODE, [file!, `${broker.port}`, "orders"], { cwd: consumer });
  }
  expect(output).toBe(/```text\n(.*?)```/s.exec(page)![1]);
});

/** It only prints what the example delivers. */
const CONSUMER_ADAPTER = `import { json } from "node:stream/consumers";
  import { consume } from "./consumer.ts";
  const { bootstrap, topics } = await json(process.stdin);
  const print = (line) => console.log(JSON.stringify(line));
  const toHex = (bytes) => bytes && Buffer.from(bytes).toString("hex");
  for (const topic of topics)
    consume(bootstrap, topic, ({ offset, timestamp, key, value, headers }, partition) => print({
      event: "record", topic, partition, offset: String(offset), timestamp: Number(timestamp),
      key: toHex(key), value: toHex(value), headers: headers.map(({ key, value }) => ({ key, value: toHex(value) })),
    }));`;

test("examples/consumer.ts passes the reading checks of conformance --client", async () => {
  writeFileSync(join(consumer, "adapter.mjs"), CONSUMER_ADAPTER);
  const only = ["records", "compaction", "transactions"].flatMap((topic) => ["--only", `consumer/${topic}`]);
  const args = ["test", "client", "--json", ...only, "--", NODE, "adapter.mjs"];
  const output = await outputOf(NODE, ["node_modules/kafka-wire/dist/bin/kwire.cjs", ...args], { cwd: consumer });
  const checks: { result: string }[] = JSON.parse(output).checks;
  expect(checks).toHaveLength(27);
  expect(checks.filter(({ result }) => result !== "pass")).toEqual([]);
});

test("examples/small-broker.ts responds to two requests", async () => {
  const broker = await startServer("small-broker.ts");
  try {
    expect(await replyOf(broker.port, new TextEncoder().encode("GET /"))).toBe("");
    // ApiVersions v4 of Kafka's Java client.
    const request = "000000190012000400000001000473686f70000573686f7004312e3000";
    expect(await replyOf(broker.port, Buffer.from(request, "hex"))).toMatch(/^0000001a00000001/);
    // kafkajs starts with v2.
    const older = Buffer.from("00000011001200020000000100076b61666b616a73", "hex");
    expect(await replyOf(broker.port, older)).toBe("0000001a0000000100000000000200120000000500030000000c00000000");
    expect(broker.output()).toBe(expectedOf("small-broker.ts"));
  } finally {
    broker.stop();
  }
});

interface Server {
  port: number;
  /** What it has printed, with the port that it has by default. */
  output(): string;
  stop(): void;
}

async function startServer(program: string, ...args: string[]): Promise<Server> {
  const port = await freePort();
  const child = spawn(NODE, [program, `${port}`, ...args], { cwd: consumer, stdio: ["ignore", "pipe", "inherit"] });
  let output = "";
  await new Promise<void>((resolve, reject) => {
    child.stdout.on("data", (chunk) => {
      output += chunk;
      resolve();
    });
    child.on("exit", () => reject(new Error(`${program} ended`)));
  });
  const usual = program === "proxy.ts" ? "19092" : "9092";
  return { port, output: () => output.replaceAll(`${port}`, usual), stop: () => child.kill() };
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
}

/** Sends bytes, and returns the first bytes that come back as hex; nothing if the connection is closed. */
async function replyOf(port: number, bytes: Uint8Array): Promise<string> {
  const socket = connect(port, "127.0.0.1");
  socket.write(bytes);
  const [reply] = await Promise.race([once(socket, "data"), once(socket, "close").then(() => [Buffer.alloc(0)])]);
  socket.destroy();
  return reply.toString("hex");
}

test("the bytes in them were written by Kafka", () => {
  const frames = readFileSync(new URL("data/kafka-frames.jsonl", import.meta.url), "utf8");
  const records = gunzipSync(readFileSync(join(ROOT, "test/core/records/data/records.jsonl.gz"))).toString();
  const written = readFileSync(join(ROOT, "test/core/messages/data/written.txt"), "utf8");
  const known = [frames, records, written, ...Array.from(readVectors(), ({ frame, body }) => frame ?? body)].join("\n");
  const without: string[] = [];
  const strange = programs.flatMap((program) => {
    // Lines of one literal, and bytes with spaces between them, belong together.
    const text = readFileSync(join(FOLDER, program), "utf8").replace(/" \+\s*"/g, "");
    const hexes = [...text.matchAll(/"((?:[0-9a-f]{8}: )?(?:[0-9a-f]{2} ?){8,})"/g)];
    if (hexes.length === 0) without.push(program);
    const bytes = hexes.flatMap(([, hex]) => piecesOf(hex!.replace(/^[0-9a-f]{8}: | /g, "")));
    return bytes.filter((hex) => !known.includes(hex)).map((hex) => `${program}: ${hex}`);
  });
  expect(strange).toEqual([]);
  expect(without).toEqual(
    [...CONNECTED, "fill-batches.ts", "first-frame.ts", "read-capture.ts", "reuse-memory.ts"].sort(),
  );
});

/** The frames of a stream, or all of it where it is none. */
function piecesOf(hex: string): string[] {
  const size = 8 + 2 * Number.parseInt(hex.slice(0, 8), 16);
  return size > 8 && size < hex.length ? [hex.slice(0, size), ...piecesOf(hex.slice(size))] : [hex];
}
