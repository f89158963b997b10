// CPU time of `kwire tap` next to a Node pipe and toxiproxy, and its memory with many connections. Needs Linux, Go and a build.
// This process is the client, and a broker with fixed responses. Run: node bench/tap.ts [cpu|memory] [ROUNDS]
// `node bench/tap.ts recorded [ROUNDS] [CAPTURE]` sends the Produce requests of a capture instead, by default that of `record-busy.sh`.
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { resolve } from "node:path";
import { newTopicId, requests, responses } from "../src/public/messages.ts";
import { encodeBatch } from "../src/public/records.ts";
import { until } from "../test/e2e/kafka/cluster.ts";
import { dial, freePort } from "../test/troubleshoot/tap/sockets.ts";
import { busyInput } from "./busy-inputs.ts";
import { type RecordedExchange, recordedWrites } from "./tap-recorded.ts";

const [only, rounds = "5", capture] = process.argv.slice(2);
const [topicId, header] = [newTopicId(), { correlationId: 0, clientId: "bench" }];
const batch = (length: number, size: number): Uint8Array =>
  encodeBatch({
    records: Array.from({ length }, () => ({ timestamp: 1n, key: null, headers: [], value: Buffer.alloc(size, 97) })),
  });
const produce = (records: Uint8Array): Uint8Array =>
  requests.Produce(12).encodeFrame(header, { acks: 1, topicData: [{ name: "t", partitionData: [{ records }] }] });
const [LARGE, SMALL] = [produce(batch(64, 1000)), produce(batch(1, 100))];
const FETCH = requests.Fetch(17).encodeFrame(header, { topics: [{ topicId, partitions: [{}] }] });
const PRODUCED = responses.Produce(12).encodeFrame(header, { responses: [{ name: "t", partitionResponses: [{}] }] });
const FETCHED = responses
  .Fetch(17)
  .encodeFrame(header, { responses: [{ topicId, partitions: [{ records: batch(1000, 1000) }] }] });
const LOADS = [
  { name: "Produce, s/GB", frame: LARGE, count: 6000, inFlight: 5, units: LARGE.length },
  { name: "Fetch, s/GB", frame: FETCH, count: 400, inFlight: 1, units: FETCHED.length },
  { name: "small Produce, µs", frame: SMALL, count: 10_000, inFlight: 1, units: 1000 },
];
const PROGRAM = ["--", "sleep", "3600"];
const ONE_FAULT = ["--fault", "Produce delay=1 times=1"];
/** Unlike a delay, it fails a write. The next request is the retry. */
const ONE_ERROR = ["--fault", "Produce error=NOT_LEADER_OR_FOLLOWER times=1"];

/** Emits `frame` with the first 12 bytes of each complete frame. */
function framed(socket: Socket): Socket {
  const head = Buffer.alloc(12);
  let seen = 0;
  return socket.setNoDelay().on("data", (chunk: Buffer) => {
    for (let at = 0; at < chunk.length;) {
      const count = seen < 12 ? chunk.copy(head, seen, at) : Math.min(head.readInt32BE() + 4 - seen, chunk.length - at);
      at += count;
      seen += count;
      if (seen < 12 || seen < head.readInt32BE() + 4) continue;
      seen = 0;
      socket.emit("frame", head);
    }
  });
}

function write(socket: Socket, frame: Uint8Array, idAt: number, correlationId: number): void {
  const head = Buffer.from(frame.subarray(0, idAt + 4));
  head.writeInt32BE(correlationId, idAt);
  socket.cork();
  socket.write(head);
  socket.write(frame.subarray(idAt + 4));
  socket.uncork();
}

function exchange(socket: Socket, frame: Uint8Array | Uint8Array[], count: number, inFlight: number): Promise<void> {
  return new Promise((done) => {
    let [sent, received] = [0, 0];
    const send = () => sent < count && write(socket, Array.isArray(frame) ? frame[sent]! : frame, 8, ++sent);
    socket.removeAllListeners("frame").on("frame", () => (++received === count ? done() : send()));
    for (let i = 0; i < inFlight; i++) send();
  });
}

/** While a recording is sent, the broker gives its responses. */
let replayed: readonly RecordedExchange[] = [];
const broker = createServer((socket) => {
  framed(socket).on("frame", (head) => {
    const correlationId = head.readInt32BE(8);
    write(socket, replayed[correlationId - 1]?.response ?? (head[5] ? FETCHED : PRODUCED), 4, correlationId);
  });
});
await once(broker.listen({ host: "127.0.0.1", port: 0, backlog: 4096 }), "listening");
const to = (broker.address() as AddressInfo).port;

async function connectTo(port: number): Promise<Socket> {
  const socket = dial(`:${port}`);
  await once(socket, "connect");
  return framed(socket).on("close", () => {
    throw new Error(`the proxy on port ${port} closed a connection`);
  });
}

const children: ChildProcess[] = [];
process.on("exit", () => {
  for (const child of children) child.kill();
});

async function start(name: string, commandOf: (port: number) => string[]) {
  const port = await freePort();
  const [command, ...args] = commandOf(port);
  const child = spawn(command!, args, { stdio: "ignore" });
  children.push(child);
  const socket = await until(name, () => connectTo(port).catch(() => undefined));
  return { name, port, pid: child.pid!, socket, costs: LOADS.map((): number[] => []) };
}

const tap =
  (...flags: string[]) =>
  (port: number) => [process.execPath, "dist/bin/kwire.cjs", "tap", "--to", `${to}`, "--listen", `${port}`, ...flags];

function pipe(port: number): string[] {
  const join = `(client) => client.pipe(net.connect({ port: ${to}, host: "127.0.0.1", noDelay: true })).pipe(client)`;
  return [process.execPath, "-e", `net.createServer({ noDelay: true }, ${join}).listen(${port}, "127.0.0.1")`];
}

function toxiproxy(port: number): string[] {
  const version = "2.13.0";
  const GOBIN = resolve(`.cache/toxiproxy-${version}`);
  if (!existsSync(`${GOBIN}/server`))
    execFileSync("go", ["install", `github.com/Shopify/toxiproxy/v2/cmd/server@v${version}`], {
      env: { ...process.env, GOBIN },
    });
  writeFileSync(
    `${GOBIN}/config.json`,
    JSON.stringify([{ name: "kafka", listen: `127.0.0.1:${port}`, upstream: `127.0.0.1:${to}` }]),
  );
  return [`${GOBIN}/server`, "-host", "127.0.0.1", "-port", "0", "-config", `${GOBIN}/config.json`];
}

/** User and system time of all threads. The kernel counts in ticks of 10 ms. */
function cpuNanoseconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ");
  return (Number(fields[11]) + Number(fields[12])) * 1e7;
}

async function measureCpu(): Promise<void> {
  const proxies = [
    await start("pipe", pipe),
    await start("toxiproxy", toxiproxy),
    await start("tap --quiet", tap("--quiet")),
    // The rule matches every request, but is never due.
    await start("tap, a rule", tap("--quiet", "--fault", "error=NOT_LEADER_OR_FOLLOWER skip=2000000000")),
    await start("tap, its view", tap()),
    await start("tap -- COMMAND", tap("--quiet", ...PROGRAM)),
    await start("tap --control", tap("--quiet", "--control", "0")),
    await start("after a fault", tap("--quiet", ...ONE_FAULT, ...PROGRAM)),
    await start("after an error", tap("--quiet", ...ONE_ERROR, ...PROGRAM)),
  ];
  for (let round = 0; round <= Number(rounds); round++)
    for (const [i, { frame, count, inFlight, units }] of LOADS.entries())
      for (const { pid, socket, costs } of proxies) {
        const before = cpuNanoseconds(pid);
        await exchange(socket, frame, count, inFlight);
        if (round > 0) costs[i]!.push((cpuNanoseconds(pid) - before) / count / units);
      }
  for (const [i, load] of LOADS.entries()) {
    const medians = proxies.map(({ costs }) => costs[i]!.sort((a, b) => a - b)[Number(rounds) >> 1]!);
    console.log(load.name);
    for (const [k, { name }] of proxies.entries()) {
      const [cost, ofPipe, ofToxiproxy] = [1, medians[0]!, medians[1]!].map((base) => (medians[k]! / base).toFixed(2));
      console.log(`  ${name.padEnd(14)} ${cost!.padStart(7)}  ${ofPipe} × pipe  ${ofToxiproxy} × toxiproxy`);
    }
  }
}

/** Each round has its own part of the recording, because the tap would take the same batches for retries. */
async function measureRecorded(kind: string, writes: readonly RecordedExchange[]): Promise<void> {
  const count = Math.floor(writes.length / (Number(rounds) + 1));
  if (count < 1000) return console.log(`${kind} Produce: expected 1000 requests for each round, got ${count}`);
  const proxies = [
    await start("pipe", pipe),
    await start("tap --quiet", tap("--quiet")),
    await start("tap -- COMMAND", tap("--quiet", ...PROGRAM)),
    await start("tap --control", tap("--quiet", "--control", "0")),
    await start("after an error", tap("--quiet", ...ONE_ERROR, ...PROGRAM)),
  ];
  await exchange(proxies.at(-1)!.socket, writes[0]!.request, 1, 1);
  const totals = proxies.map(() => 0);
  for (let round = 0; round <= Number(rounds); round++) {
    replayed = writes.slice(round * count, (round + 1) * count);
    const frames = replayed.map(({ request }) => request);
    for (const [i, { pid, socket }] of proxies.entries()) {
      const before = cpuNanoseconds(pid);
      // With more in flight, a pipe would pass several in one read. Recorded clients seldom send so fast.
      await exchange(socket, frames, count, 1);
      if (round > 0) totals[i]! += cpuNanoseconds(pid) - before;
    }
  }
  const bytes = Math.round(writes.reduce((sum, { request }) => sum + request.length, 0) / writes.length);
  console.log(`${kind} Produce, ${writes.length} requests of ${bytes} bytes on average, µs`);
  for (const [i, { name }] of proxies.entries()) {
    const cost = (totals[i]! / count / Number(rounds) / 1000).toFixed(2);
    console.log(`  ${name.padEnd(14)} ${cost.padStart(7)}  ${(totals[i]! / totals[0]!).toFixed(2)} × pipe`);
  }
}

async function measureMemory(name: string, ...flags: string[]): Promise<void> {
  const { pid, port } = await start(name, tap(...flags));
  const sockets = await Promise.all(Array.from({ length: 2000 }, () => connectTo(port)));
  const megabytes = (key: string): number =>
    Math.round(Number.parseInt(readFileSync(`/proc/${pid}/status`, "utf8").split(`${key}:`)[1]!, 10) * 0.001024);
  const sizes: number[] = [];
  for (let step = 0; step < 10; step++) {
    await Promise.all(sockets.map((socket) => exchange(socket, SMALL, 50, 1)));
    sizes.push(megabytes("VmRSS"));
  }
  console.log(`${name}, MB after each 100,000 requests: ${sizes.join(" ")}; peak ${megabytes("VmHWM")}`);
  // Otherwise the runs together would use up this process's file descriptors.
  for (const socket of sockets) socket.removeAllListeners("close").destroy();
}

if (only === "recorded")
  for (const [kind, writes] of Object.entries(await recordedWrites(capture ?? busyInput("busy"))))
    await measureRecorded(kind, writes);
if (!only || only === "cpu") await measureCpu();
if (!only || only === "memory") {
  await measureMemory("tap --quiet", "--quiet");
  await measureMemory("tap, its view");
  await measureMemory("tap -- COMMAND", "--quiet", ...PROGRAM);
  await measureMemory("tap --control", "--quiet", "--control", "0");
  await measureMemory("after a fault", "--quiet", ...ONE_FAULT, ...PROGRAM);
}
process.exit();
