// The peak memory of `kwire tap` for a million different records with their verdict, and the time of its last read of the log.
// It starts a real broker, so it needs Java, Maven and a build. Run: node bench/tap-million.ts [RECORDS] [RECORDS_PER_BATCH]
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import type { TapReport } from "../src/public/live.ts";
import { errorCodes, requests } from "../src/public/messages.ts";
import { encodeBatch } from "../src/public/records.ts";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import { ask, dial } from "../test/troubleshoot/tap/sockets.ts";

const [total = 1_000_000, perBatch = 100] = process.argv.slice(2).map(Number);
const VALUE_BYTES = 200;
const FAILURE = "Produce error=NOT_LEADER_OR_FOLLOWER skip=10 times=1";
const PRINT_PEAK = `data:text/javascript,process.on("exit",()=>console.error("peak",process.resourceUsage().maxRSS))`;
const PRODUCE = requests.Produce(12);

interface Ready {
  bootstrap: string;
  control: string;
  token: string;
}

/** Writes as an idempotent producer, which retries after the injected error. */
async function produce(address: string, name: string): Promise<void> {
  await ask(address, requests.Metadata(12), { topics: [{ name }] });
  let producerId = -1n;
  while (producerId < 0) ({ producerId } = await ask(address, requests.InitProducerId(4), { transactionalId: null }));
  const socket = dial(address).setNoDelay();
  for (let sent = 0, correlationId = 0; sent < total; correlationId++) {
    const records = Array.from({ length: Math.min(perBatch, total - sent) }, (_, i) => ({
      timestamp: BigInt(Math.round(performance.timeOrigin)),
      key: Buffer.from(`order-${sent + i}`),
      value: Buffer.alloc(VALUE_BYTES, `${sent + i} `),
      headers: [],
    }));
    const batch = encodeBatch({ producerId, producerEpoch: 0, baseSequence: sent, records });
    const body = { acks: -1, timeoutMs: 30_000, topicData: [{ name, partitionData: [{ index: 0, records: batch }] }] };
    socket.write(PRODUCE.encodeFrame({ correlationId, clientId: "bench" }, body));
    const [frame] = await once(socket, "data");
    const { errorCode } = PRODUCE.response.decodeFrame(frame).body.responses[0]!.partitionResponses[0]!;
    if (errorCode === 0) sent += records.length;
    else if (errorCode !== errorCodes.NOT_LEADER_OR_FOLLOWER) throw new Error(`Produce got the error ${errorCode}`);
  }
  await once(socket.end(), "close");
}

async function finalReport({ control, token }: Ready): Promise<TapReport> {
  const response = await fetch(`${control}/final-report`, { headers: { Authorization: `Bearer ${token}` } });
  return (await response.json()) as TapReport;
}

async function measure(cluster: Cluster, mode: "-- COMMAND" | "--control"): Promise<void> {
  const topic = await cluster.createTopic();
  const file = join(cluster.directory, `${topic}.json`);
  const hasControl = mode === "--control";
  const tap = spawn(process.execPath, [
    ...["--import", PRINT_PEAK, "dist/bin/kwire.cjs", "tap", "--to", cluster.address(), "--listen", "0", "--quiet"],
    ...["--ready-json", "--fault", FAILURE, "--expect", `count ${topic} = ${total}`],
    // `cat` ends with its input.
    ...(hasControl ? ["--control", "0"] : ["--report", file, "--", "cat"]),
  ]);
  try {
    const stderr = text(tap.stderr);
    const { value: line } = await createInterface(tap.stdout)[Symbol.asyncIterator]().next();
    if (!line) throw new Error(await stderr);
    const ready: Ready = JSON.parse(line);
    await produce(ready.bootstrap, topic);
    const start = performance.now();
    tap.stdin.end();
    const report: TapReport = hasControl
      ? await finalReport(ready)
      : await stderr.then(() => JSON.parse(readFileSync(file, "utf8")));
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    tap.kill();
    const megabytes = Math.round(Number(/^peak (\d+)$/m.exec(await stderr)![1]) * 0.001024);
    const result = `${report.verdict} by the ${report.basis}, ${report.records.stored} stored`;
    console.log(`tap ${mode}: peak ${megabytes} MB; last read and verdict ${seconds} s; ${result}`, ...report.reasons);
  } finally {
    tap.kill();
  }
}

await using cluster = new Cluster();
await cluster.start(1);
console.log(`${total} records with keys and values of ${VALUE_BYTES} bytes, ${perBatch} in a batch, and one error`);
await measure(cluster, "-- COMMAND");
await measure(cluster, "--control");
