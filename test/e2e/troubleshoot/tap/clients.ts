// Each client is one process that runs jobs side by side. A job is a line with tabs: action, address, topic, count, pause,
// idempotence, settings. The result is a line with the topic and the numbers that were acknowledged or read.
import { execFile, spawn } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { NEWEST_RELEASE } from "../../../../scripts/catalog/releases.ts";
import { BROKER_SCRIPT } from "../../kafka/cluster.ts";

/** broker.sh and go.mod choose the versions of Java and franz-go. */
export const VERSIONS = { Java: NEWEST_RELEASE.jars, librdkafka: "2.17.0", "franz-go": "1.22.6", kafkajs: "2.2.4" };
export type ClientName = keyof typeof VERSIONS;
export const CLIENT_NAMES = Object.keys(VERSIONS) as ClientName[];
export const RECORD_COUNT = 300;

const execute = promisify(execFile);
const SOURCES = join(import.meta.dirname, "clients");
const JOB_TIMEOUT_MS = 150_000;
/** The folder with the installed clients. */
export const INSTALLED = join(
  import.meta.dirname,
  "../../../../.cache",
  `clients-${VERSIONS.librdkafka}-${VERSIONS.kafkajs}`,
);
export const CLIENT_ENV = {
  ...process.env,
  PYTHONPATH: join(INSTALLED, "python"),
  NODE_PATH: join(INSTALLED, "node_modules"),
};

/** Produces numbered records to two partitions in turn, or consumes them in a group. */
export interface Job {
  action: "produce" | "consume";
  address: string;
  topic: string;
  count?: number;
  pauseMs?: number;
  idempotent?: boolean;
  /** `key=value`, for Java and librdkafka. */
  settings?: string[];
}

/** A client still runs, but its job has outlasted the usual delivery timeout of two minutes. */
export class StuckError extends Error {}

export interface Clients extends Disposable {
  run(name: ClientName, job: Job): Promise<number[]>;
}

/** Installs the libraries for Python and Node. Two test files can do that at the same time. */
export async function installLibraries(): Promise<void> {
  if (existsSync(INSTALLED)) return;
  const partial = `${INSTALLED}.${process.pid}`;
  const packages = [`confluent-kafka==${VERSIONS.librdkafka}`, "pytest==9.2.0"];
  mkdirSync(partial, { recursive: true });
  await Promise.all([
    execute("npm", ["install", "--no-audit", "--prefix", partial, `kafkajs@${VERSIONS.kafkajs}`]),
    execute("python3", ["-m", "pip", "install", "--no-compile", "--target", join(partial, "python"), ...packages]),
  ]);
  try {
    renameSync(partial, INSTALLED);
  } catch (error) {
    if (!existsSync(INSTALLED)) throw error;
    rmSync(partial, { recursive: true });
  }
}

function startClient(command: string, ...args: string[]) {
  const child = spawn(command, args, { cwd: SOURCES, env: CLIENT_ENV });
  const lines = createInterface({ input: child.stdout }).setMaxListeners(0);
  let errors = "";
  child.stderr.on("data", (chunk) => (errors = (errors + chunk).slice(-2000)));
  const run = ({ action, address, topic, count = RECORD_COUNT, pauseMs = 0, idempotent = true, settings = [] }: Job) =>
    new Promise<number[]>((resolve, reject) => {
      const fail = (): void => reject(new Error(`${command} ended during ${action} ${topic}\n${errors}`));
      setTimeout(reject, JOB_TIMEOUT_MS, new StuckError(`${command} is stuck: ${action} ${topic}`)).unref();
      lines.on("close", fail).on("line", (line) => {
        if (`${line} `.startsWith(`${topic} `)) resolve(line.trim().split(" ").slice(1).map(Number));
      });
      child.stdin.write(`${[action, address, topic, count, pauseMs, idempotent, ...settings].join("\t")}\n`);
    });
  return { child, run };
}

/** Installs and starts the four clients. */
export async function startClients(): Promise<Clients> {
  await installLibraries();
  await execute("go", ["build", "-buildvcs=false", "-o", join(INSTALLED, "franz-go")], { cwd: SOURCES });
  const clients = {
    Java: startClient(BROKER_SCRIPT, "java", "Client.java"),
    librdkafka: startClient("python3", "client.py"),
    "franz-go": startClient(join(INSTALLED, "franz-go")),
    kafkajs: startClient(process.execPath, "client.cjs"),
  };
  return {
    run: (name, job) => clients[name].run(job),
    [Symbol.dispose]: () => {
      for (const { child } of Object.values(clients)) child.kill();
    },
  };
}
