// The jobs that each library's adapter does for the census. docs/adapters-reference.md describes their keys.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { COMPRESSION_TYPES } from "../../../src/core/compression/index.ts";

/** The number of partitions of each topic. */
export const PARTITION_COUNT = 3;
const JOB_TIMEOUT_MS = 120_000;
/** How long a consumer runs on after its first record, to commit, send heartbeats and rebalance. */
const CONSUMING_MS = 8000;

/** Lets an adapter write to two topics in every way that it can, and then read them in each kind of group. */
export async function runAdapterJobs(command: string[], bootstrap: string, topics: string[]): Promise<void> {
  const produce = (needs: string[], rounds: object[][], settings: object, ends = ["wait"]): Promise<void> => {
    let id = 0;
    const createRecord = (fields: object, index: number): object => ({
      id: id++,
      topic: topics[index % topics.length],
      partition: index % PARTITION_COUNT,
      timestamp: Date.now(),
      key: null,
      value: "76",
      headers: [],
      ...fields,
    });
    return runJob(command, {
      action: "produce",
      needs,
      bootstrap,
      idempotent: false,
      transactionalId: null,
      compression: "none",
      rounds: rounds.map((records, i) => ({
        pauseMs: 0,
        end: ends[i % ends.length],
        records: records.map(createRecord),
      })),
      ...settings,
    });
  };
  const many = Array(1200).fill({});
  const large = [{ value: "76".repeat(600_000) }];
  const varied = ["6b", "", null].map((bytes) => ({ key: bytes, value: bytes }));
  const withHeaders = (...values: (string | null)[]): object => ({
    headers: values.map((value, i) => ({ key: `h${i}`, value })),
  });
  for (const compression of COMPRESSION_TYPES)
    await produce(compression === "none" ? [] : [compression], [varied, many, large], { compression });
  await produce(["idempotence"], [many, [withHeaders("31"), withHeaders("31", "")]], { idempotent: true });
  await produce(["null-headers"], [[withHeaders(null)]], {});
  const transactional = { idempotent: true, transactionalId: topics[0] };
  await produce(["transactions"], [many, [{}], many], transactional, ["commit", "abort"]);

  for (const groupProtocol of ["classic", "consumer"]) {
    const consume = (group: string, needs: string[], settings: object): Promise<void> =>
      runJob(command, {
        action: "consume",
        needs: [`${groupProtocol}-groups`, ...needs],
        bootstrap,
        topics,
        group: `${topics[0]}-${groupProtocol}-${group}`,
        groupProtocol,
        ...settings,
      });
    const closing = { topics: topics.slice(0, 1), closeAfter: 10 };
    await consume("static", ["close", "static-membership"], { ...closing, instanceId: "instance" });
    await consume("shared", ["close"], closing);
    // Both members are slow, so that records are left for the one that joins second.
    const slow = { processingMs: 20 };
    await Promise.all([
      consume("shared", ["slow-processing"], slow),
      consume("shared", ["slow-processing", "rack"], { ...slow, rack: "rack" }),
    ]);
    await consume("alone", [], {});
  }
}

async function runJob([program, ...args]: string[], job: object): Promise<void> {
  const child = spawn(program!, args, { stdio: ["pipe", "pipe", "ignore"], timeout: JOB_TIMEOUT_MS });
  child.stdin.end(JSON.stringify({ contract: 1, sasl: null, ...job }));
  let ending: NodeJS.Timeout | undefined;
  let eventCount = 0;
  for await (const line of createInterface({ input: child.stdout })) {
    const { event, message } = JSON.parse(line);
    if (event !== "library") eventCount++;
    if (message) console.warn(message);
    if (event === "record") ending ??= setTimeout(() => child.kill(), CONSUMING_MS);
  }
  clearTimeout(ending);
  if (eventCount === 0) throw new Error(`the adapter printed nothing for ${JSON.stringify(job).slice(0, 200)}`);
}
