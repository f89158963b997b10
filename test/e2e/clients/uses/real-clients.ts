// Plays the uses with the real libraries, through their adapters.
import { type ChildProcess, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import type { Links } from "../../../../src/conformance/broker/connections/links.ts";
import { ClientPreparation } from "../../../../src/conformance/broker/imitation/client-preparation.ts";
import { UseProblem } from "../../../../src/conformance/broker/imitation/problem.ts";
import { createStage } from "../../../../src/conformance/broker/imitation/stage.ts";
import type { UseCheck } from "../../../../src/conformance/broker/uses/uses.ts";
import { buildOnce, copyAdapter, prepareGo, prepareNode, preparePython, run, TAP } from "../install.ts";
import { LIBRARIES } from "../libraries.ts";

const ADMIN = "test/e2e/clients/uses/admin";
const KADM = "github.com/twmb/franz-go/pkg/kadm@v1.20.0";
const ROUND_MS = 300;
const MAX_ERRORS_LENGTH = 1500;
/** Two members have shared the partitions if each has read its own for this many rounds. */
const SHARED_ROUNDS = 8;

/** The commands of a library: its adapter, and a program that manages a topic, which no adapter can. */
export interface RealClient {
  adapter: string[];
  admin: string[];
}

/** How a real library ended a use. */
export interface RealOutcome {
  isFinished: boolean;
  /** Its last errors, if it didn't finish. */
  errors?: string;
}

interface RealUseOptions {
  /** Where kwire prepares the topic and the records. */
  links: Links;
  /** How long the library may take, once its topic is ready. */
  limitMs: number;
  bootstrap: string;
  /** The name of its topic, group and transactional ID. */
  name: string;
  /** Only Java's admin program takes these. */
  adminSettings?: readonly string[] | undefined;
  /** Two members keep reading until this is true. */
  mayEnd?: () => boolean;
}

interface AdapterEvent {
  event: string;
  member: number;
  partition?: number;
  offset?: string;
  committed?: boolean;
  partitionCount?: number;
}

/** Installs a library. Prepare one at a time. */
export async function prepareRealClient(name: string): Promise<RealClient> {
  const adapter = await LIBRARIES.find((library) => library.name === name)!.prepare();
  const prepareAdmin: Record<string, () => Promise<string[]>> = {
    java: () => compileJavaAdmin(adapter),
    librdkafka: () => preparePython(`${ADMIN}/librdkafka.py`, TAP),
    kafkajs: () => prepareNode(`${ADMIN}/kafkajs.mjs`, TAP),
    "franz-go": () => prepareGo(`${ADMIN}/franz-go.go`, async (cwd) => void (await run("go", ["get", KADM], { cwd }))),
  };
  return { adapter, admin: await prepareAdmin[name]!() };
}

/** Java would compile the source at each start, which takes longer than the use. */
async function compileJavaAdmin(adapter: string[]): Promise<string[]> {
  const cwd = copyAdapter(`${ADMIN}/java.java`);
  // With the adapter's class path in front, the program can use the adapter's archive of loaded classes.
  const classPath = ["-cp", [adapter[adapter.indexOf("-cp") + 1], cwd].join(delimiter)];
  await buildOnce(cwd, [readFileSync(join(cwd, "adapter.java"), "utf8"), ...classPath], () =>
    run("javac", ["-J-XX:TieredStopAtLevel=1", ...classPath, "adapter.java"], { cwd }),
  );
  return [...adapter.slice(0, adapter.indexOf("-cp")), ...classPath, "Topics"];
}

/** Plays a use, until the library has finished it, its program has ended, or its time is up. */
export async function playRealUse(
  client: RealClient,
  { profile, use }: UseCheck,
  { links, limitMs, bootstrap, name, adminSettings = [], mayEnd = () => true }: RealUseOptions,
): Promise<RealOutcome> {
  let errors = "";
  const noteErrors = (text: unknown): void => {
    errors = `${errors}${text}`.slice(-MAX_ERRORS_LENGTH);
  };
  const children: ChildProcess[] = [];
  const events: AdapterEvent[] = [];
  let hasEnded = false;
  const start = ([program, ...args]: string[], job: object = {}): void => {
    const member = children.length;
    const child = spawn(program!, args, { stdio: "pipe" });
    child.stderr.on("data", noteErrors);
    child.on("close", () => {
      hasEnded = true;
    });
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
  const pulse = {
    get responsiveMs() {
      return Date.now();
    },
  };
  const stage = createStage(links, { deadline: Infinity, lastingMs: limitMs / 4, pulse, signal: undefined });
  const preparation = new ClientPreparation(stage, profile);
  // The broker may have stored the records although it reports a failure, so the library still gets its chance.
  const append = (index: number, values: string[]): Promise<void> =>
    preparation.append(name, index, values, stage.clock).catch((error) => {
      if (!(error instanceof UseProblem)) throw error;
      noteErrors(error.message);
    });
  if (use.partitionCount > 0) await preparation.createTopic(name, use.partitionCount, () => {});
  if (use.role === "admin") {
    start([...client.admin, bootstrap, name, ...adminSettings]);
    isFinished = () => list("done")[0]?.partitionCount === 2;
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
    await append(0, ["0", "1", "2"]);
    start(client.adapter, { ...consume, needs: [...needs, "close"], closeAfter: 4 });
    let secondBatch: Promise<void> | undefined;
    isFinished = async () => {
      if (list("record").length >= 3) secondBatch ??= append(0, ["3"]);
      await secondBatch;
      return list("committed").some(({ offset }) => offset === "4") && list("closed").length > 0;
    };
  } else {
    for (let member = 0; member < use.clientCount; member++) start(client.adapter, { ...consume, needs });
    let sharedRounds = 0;
    let countedRecords = 0;
    isFinished = async () => {
      for (const index of [0, 1]) await append(index, ["0"]);
      const records = list("record");
      if (records.length === countedRecords) return false;
      countedRecords = records.length;
      const readers = [0, 1].map((index) => records.findLast(({ partition }) => partition === index)?.member);
      sharedRounds = readers.includes(0) && readers.includes(1) ? sharedRounds + 1 : 0;
      return sharedRounds >= SHARED_ROUNDS && mayEnd();
    };
  }
  try {
    for (const end = Date.now() + limitMs; Date.now() < end; await sleep(ROUND_MS)) {
      const isLastRound = hasEnded;
      if (await isFinished()) return { isFinished: true };
      if (isLastRound) break;
    }
    if (use.role === "consumer") noteErrors(`It has read ${list("record").length} records.`);
    return { isFinished: false, errors };
  } finally {
    for (const child of children) child.kill("SIGKILL");
  }
}
