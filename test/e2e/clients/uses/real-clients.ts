// Plays the uses with the real libraries, through their adapters.
import { type ChildProcess, spawn } from "node:child_process";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import type { UseStage } from "../../../../src/conformance/broker/uses/stage.ts";
import type { BrokerUse } from "../../../../src/conformance/broker/uses/uses.ts";
import { prepareGo, prepareNode, preparePython, run, TAP } from "../install.ts";
import { LIBRARIES } from "../libraries.ts";

const ADMIN = "test/e2e/clients/uses/admin";
const KADM = "github.com/twmb/franz-go/pkg/kadm@v1.20.0";
const ROUND_MS = 300;
const MAX_ERRORS_LENGTH = 600;
/** Two members have shared the partitions if each has read its own for this many rounds. That leaves time for heartbeats. */
const SHARED_ROUNDS = 8;

/** The commands of a library: its adapter, and a program that manages a topic, which no adapter can. */
export interface RealClient {
  adapter: string[];
  admin: string[];
}

interface AdapterEvent {
  event: string;
  member: number;
  partition?: number;
  offset?: string;
  committed?: boolean;
}

/** Installs a library. Prepare one at a time. */
export async function prepareRealClient(name: string): Promise<RealClient> {
  const adapter = await LIBRARIES.find((library) => library.name === name)!.prepare();
  const prepareAdmin: Record<string, () => Promise<string[]>> = {
    java: async () => {
      const jars = adapter[adapter.indexOf("-cp") + 1]!.split(delimiter).slice(1).join(delimiter);
      return ["java", "-XX:TieredStopAtLevel=1", "-cp", jars, join(import.meta.dirname, "admin/java.java")];
    },
    librdkafka: () => preparePython(`${ADMIN}/librdkafka.py`, TAP),
    kafkajs: () => prepareNode(`${ADMIN}/kafkajs.mjs`, TAP),
    "franz-go": () => prepareGo(`${ADMIN}/franz-go.go`, async (cwd) => void (await run("go", ["get", KADM], { cwd }))),
  };
  return { adapter, admin: await prepareAdmin[name]!() };
}

/** Plays a use. If the library doesn't finish before the stage's deadline, this returns its last errors. */
export async function playRealUse(
  client: RealClient,
  use: BrokerUse,
  { stage, bootstrap, name }: { stage: UseStage; bootstrap: string; name: string },
): Promise<{ isFinished: boolean; errors?: string }> {
  let errors = "";
  const noteErrors = (text: unknown): void => {
    errors = `${errors}${text}`.slice(-MAX_ERRORS_LENGTH);
  };
  const children: ChildProcess[] = [];
  const events: AdapterEvent[] = [];
  const start = ([program, ...args]: string[], job: object = {}): void => {
    const member = children.length;
    const child = spawn(program!, args, { stdio: "pipe" });
    child.stderr.on("data", noteErrors);
    children.push(child);
    child.stdin.on("error", () => {}).end(JSON.stringify({ contract: 1, bootstrap, sasl: null, ...job }));
    createInterface(child.stdout).on("line", (line) => {
      events.push({ ...JSON.parse(line), member });
      if (["error", "failed"].includes(events.at(-1)!.event)) noteErrors(line);
    });
  };
  const list = (kind: string): AdapterEvent[] => events.filter(({ event }) => event === kind);
  const consume = { action: "consume", topics: [name], group: name, groupProtocol: "classic" };
  const needs = ["consume", "classic-groups", "commit"];
  let isFinished: () => boolean | Promise<boolean>;
  if (use.partitionCount > 0) await stage.createTopic(name, use.partitionCount, () => {});
  if (use.role === "admin") {
    start([...client.admin, bootstrap, name]);
    isFinished = () => list("done").length > 0;
  } else if (use.role === "producer") {
    const isTransaction = use.name === "transaction";
    const records = [0, 1, 2].map((id) => ({
      id,
      topic: name,
      partition: 0,
      timestamp: Date.now(),
      key: "6b",
      value: `3${id}`,
      headers: [],
    }));
    const rounds = [{ pauseMs: 0, end: isTransaction ? "commit" : "wait", records }];
    const job = {
      idempotent: use.name !== "write",
      transactionalId: isTransaction ? name : null,
      compression: "none",
      rounds,
    };
    start(client.adapter, { action: "produce", needs: ["produce"], ...job });
    isFinished = () => list("confirmed").length === 3 && (!isTransaction || list("transaction")[0]?.committed === true);
  } else if (use.clientCount === 1) {
    await stage.append(name, 0, ["0", "1", "2"]);
    start(client.adapter, { ...consume, needs: [...needs, "close"], closeAfter: 3 });
    isFinished = () => list("committed").some(({ offset }) => offset === "3") && list("closed").length > 0;
  } else {
    for (let member = 0; member < use.clientCount; member++) start(client.adapter, { ...consume, needs });
    let sharedRounds = 0;
    let countedRecords = 0;
    isFinished = async () => {
      for (const index of [0, 1]) await stage.append(name, index, ["0"]);
      const records = list("record");
      if (records.length === countedRecords) return false;
      countedRecords = records.length;
      const readers = [0, 1].map((index) => records.findLast(({ partition }) => partition === index)?.member);
      sharedRounds = readers.includes(0) && readers.includes(1) ? sharedRounds + 1 : 0;
      return sharedRounds >= SHARED_ROUNDS;
    };
  }
  try {
    for (; Date.now() < stage.clock.deadline - 2 * ROUND_MS; await sleep(ROUND_MS))
      if (await isFinished()) return { isFinished: true };
    return { isFinished: false, errors };
  } finally {
    for (const child of children) child.kill("SIGKILL");
  }
}
