// Each program makes a client for each job, and prints a line: `ok`, or why the library refuses the settings.
import { execFile } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Library } from "../../../../src/troubleshoot/advice/libraries.ts";
import { BROKER_SCRIPT, type Cluster } from "../../kafka/cluster.ts";
import { goProgram } from "./go-program.ts";
import { jobOf } from "./jobs.ts";
import type { TlsBroker } from "./tls-broker.ts";
import type { Trial } from "./trials.ts";

/** broker.sh and go.mod choose the versions of the other libraries. */
const PYTHON_PACKAGES = ["confluent-kafka==2.17.0", "kafka-python==3.0.13", "aiokafka==0.15.0"];
const NODE_PACKAGES = ["kafkajs@2.2.4", "@platformatic/kafka@2.20.0"];
const VERSIONS = [...PYTHON_PACKAGES, ...NODE_PACKAGES].map((name) => /[\d.]+$/.exec(name)![0]);
/** The folder with the installed libraries. */
export const INSTALLED = join(import.meta.dirname, "../../../../.cache", `advice-${VERSIONS.join("-")}`);
const SOURCES = join(import.meta.dirname, "clients");
const run = promisify(execFile);

/** Installs the libraries for Python and Node. */
export async function install(): Promise<void> {
  const python = join(INSTALLED, "python");
  mkdirSync(INSTALLED, { recursive: true });
  await Promise.all([
    existsSync(python) ||
      run("python3", ["-m", "pip", "install", "--no-compile", "--target", python, ...PYTHON_PACKAGES]),
    existsSync(join(INSTALLED, "node_modules")) ||
      run("npm", ["install", "--no-audit", "--prefix", INSTALLED, ...NODE_PACKAGES]),
  ]);
}

/** Gives the settings of each trial to a library, and returns its verdicts. In Go, a wrong name rejects the promise. */
export async function verdictsOf(
  library: Library,
  trials: readonly Trial[],
  cluster: Cluster,
  tlsBroker?: TlsBroker,
): Promise<string[]> {
  const jobs = trials.map((trial) => jobOf(trial, cluster, tlsBroker));
  const json = JSON.stringify(jobs);
  const { directory } = tlsBroker ?? cluster;
  const authority = join(directory, "trusted.pem");
  const trusted = [join(cluster.directory, "1/tls/ca.pem")];
  if (tlsBroker) trusted.push(join(directory, "public.pem"));
  writeFileSync(authority, trusted.map((file) => readFileSync(file, "utf8")).join(""));
  const env = {
    ...process.env,
    PYTHONPATH: join(INSTALLED, "python"),
    SSL_CERT_FILE: authority,
    NODE_EXTRA_CA_CERTS: authority,
    CERTIFICATES: directory,
  };
  const start = (program: string, ...args: string[]) => run(program, args, { cwd: SOURCES, env });
  const python = () => start("python3", "settings.py", library, json);
  const node = () => start(process.execPath, "settings.cjs", INSTALLED, library, json);
  const go = () => runGo(goProgram(library, jobs), env);
  const programs = {
    Java: () => start(BROKER_SCRIPT, "java", "Settings.java", json),
    librdkafka: python,
    "kafka-python": python,
    aiokafka: python,
    kafkajs: node,
    platformatic: node,
    "franz-go": go,
    Sarama: go,
    "kafka-go": go,
  };
  return (await programs[library]()).stdout.trimEnd().split("\n");
}

/** Settings are code in Go, so the jobs are compiled. */
function runGo(program: string, env: NodeJS.ProcessEnv): Promise<{ stdout: string }> {
  const folder = join(INSTALLED, "go");
  mkdirSync(folder, { recursive: true });
  for (const file of ["go.mod", "go.sum", "settings.go"]) copyFileSync(join(SOURCES, file), join(folder, file));
  writeFileSync(join(folder, "main.go"), program);
  return run("go", ["run", "-buildvcs=false", "."], { cwd: folder, env });
}
