import { setTimeout as sleep } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import type { ClientCheck, ClientResult } from "../../../src/conformance/client/check.ts";
import { type AdapterSettings, CheckRun } from "../../../src/conformance/client/check-run.ts";
import type { JobRecord, JobRound } from "../../../src/conformance/client/job-records.ts";
import { AdapterError, AdapterProcess } from "../../../src/conformance/shared/adapter-process.ts";
import { encodeBatch, type NewBatch } from "../../../src/core/records/index.ts";
import { DirectClient } from "../cluster/direct-client.ts";
import { inVirtualTime } from "../cluster/virtual-time.ts";

const toBytes = (hex: string | null) => (hex === null ? null : Buffer.from(hex, "hex"));
const toHex = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString("hex");

/** Takes the place of an adapter's process and its library. A test decides each request and each line. */
export class MadeUpClient extends DirectClient {
  job!: { rounds: JobRound[]; transactionalId: string | null };
  exitCode: number | undefined;
  badOutput: string | undefined;
  isKilled = false;
  onLine!: (line: object, text: string) => string | undefined;

  get records(): JobRecord[] {
    return this.job.rounds.flatMap(({ records }) => records);
  }

  readStderr(): string[] {
    return ["a log line"];
  }

  kill(): void {
    this.isKilled = true;
  }

  exit(code: number): void {
    this.exitCode = code;
  }

  print(line: object): void {
    this.badOutput ??= this.onLine(line, "");
  }

  /** Writes records of the job as one batch, by default to their partition's leader. */
  write(ids: number[], fields: Partial<NewBatch> & { nodeId?: number; index?: number } = {}) {
    const { topic, partition } = this.records[ids[0]!]!;
    const { index = partition!, nodeId = this.cluster.getPartition(`${topic}-${index}`).leader, ...batch } = fields;
    const records = ids
      .map((id) => this.records[id]!)
      .map(({ timestamp, key, value, headers }) => ({
        timestamp,
        key: toBytes(key),
        value: toBytes(value),
        headers: headers.map((header) => ({ ...header, value: toBytes(header.value) })),
      }));
    return this.produce(encodeBatch({ records, ...batch }), {
      name: topic,
      index,
      nodeId,
      transactionalId: this.job.transactionalId,
    });
  }

  /** Delivers records of partition `a-0` as the log has them, except for the changes. */
  deliver(offsets: readonly number[], changes: object = {}, partition = "a-0"): void {
    const { topic, index, batches } = this.cluster.getPartition(partition);
    for (const offset of offsets) {
      const { timestamp, key, value, headers } = batches
        .flatMap(({ records }) => records)
        .find((record) => record.offset === BigInt(offset))!;
      const content = {
        timestamp: Number(timestamp),
        key: toHex(key),
        value: toHex(value),
        headers: headers.map((header) => ({ key: header.key, value: toHex(header.value) })),
      };
      this.print({ event: "record", topic, partition: index, offset: String(offset), ...content, ...changes });
    }
  }
}

/** Something that a client does. */
export type Step = (client: MadeUpClient) => unknown;

export const connect: Step = (client) => client.send("Metadata", 1, { topics: null });
export const reconnect: Step = (client) => client.connections.clear();
export const exit: Step = (client) => client.exit(1);
export const wait =
  (ms = 100): Step =>
  () =>
    sleep(ms);
export const print =
  (line: object): Step =>
  (client) =>
    client.print(line);
export const reportError: Step = print({ event: "error", message: "oops" });
export const write =
  (...batch: Parameters<MadeUpClient["write"]>): Step =>
  (client) =>
    client.write(...batch);
export const confirm = (id: number, offset: string | null = null): Step => print({ event: "confirmed", id, offset });
export const confirmAll: Step = (client) => client.records.map(({ id }) => confirm(id)(client));
export const fail = (id: number): Step => print({ event: "failed", id, message: "oops" });
export const fetchFrom =
  (offset: bigint): Step =>
  (client) =>
    client.fetch(offset);
export const deliver =
  (...records: Parameters<MadeUpClient["deliver"]>): Step =>
  (client) =>
    client.deliver(...records);
export const repeat = (count: number, ...steps: Step[]): Step[] => new Array(count).fill(steps).flat();

/** Runs a check, or the one with an ID, in virtual time. It needs no process and no socket. */
export async function runHistory(
  check: ClientCheck | string,
  steps: readonly Step[],
  settings: Partial<AdapterSettings> = {},
): Promise<ClientResult> {
  let client!: MadeUpClient;
  const close = vi.fn();
  const stop = new AbortController();
  const takeSteps = async (job: object): Promise<void> => {
    client.job = structuredClone(job) as MadeUpClient["job"];
    await sleep(1);
    for (const step of steps) await step(client);
  };
  const spies = [
    vi.spyOn(CheckRun, "serveCluster").mockImplementation(async (cluster, { onCall }) => {
      client = Object.assign(new MadeUpClient(cluster), { onCall });
      return { bootstrap: "127.0.0.1:9092", close };
    }),
    vi.spyOn(AdapterProcess, "start").mockImplementation(async (_, onLine) => {
      const sendJob = (job: object) => takeSteps(job).catch((error) => stop.abort(error));
      return Object.assign(client, { onLine, sendJob }) as unknown as AdapterProcess;
    }),
  ];
  try {
    const found = typeof check === "string" ? CLIENT_CHECKS.find(({ id }) => id === check)! : check;
    const result = await inVirtualTime(() =>
      new CheckRun(found, { command: [], timeoutMs: 2000, signal: stop.signal, ...settings }).run(),
    );
    expect([client.isKilled, close.mock.calls.length]).toEqual([true, 1]);
    return result;
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/**
 * Adds a test for each history. Its outcome is `pass`, `RESULT: REASON`, or `adapter: ERROR`.
 * If the reason is about another rule than the check's, that follows the result.
 */
export function testHistories(
  check: ClientCheck | string,
  histories: [name: string, steps: Step[], outcome: string][],
  settings: Partial<AdapterSettings> = {},
): void {
  const id = typeof check === "string" ? check : check.id;
  test.each(histories)(`${id}: %s`, async (_, steps, expected) => {
    const outcome = await runHistory(check, steps, settings).then(
      ({ result, ruleId, reason, check: { rule } }) =>
        `${result}${ruleId === rule ? "" : ` ${ruleId}`}${reason ? `: ${reason}` : ""}`,
      (error) =>
        error instanceof AdapterError ? `adapter: ${error.message.replace(`${id}: `, "")}` : Promise.reject(error),
    );
    expect(outcome).toBe(expected);
  });
}
