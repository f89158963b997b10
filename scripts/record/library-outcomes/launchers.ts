// Starts the libraries' programs with little CPU time: Java's share a JVM, and a program that spins is ended.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { type Launch, launchProcess, type ProgramListener } from "../../../test/e2e/clients/uses/launch.ts";
import { compileJava, prepareRealClient, type RealClient } from "../../../test/e2e/clients/uses/prepare-client.ts";

/** An unchanged run needs about one second at most. */
const CPU_LIMIT_SECONDS = 10;
/** A stopped thread leaves its sockets and buffers, so each JVM is replaced after a while. */
const RUNS_PER_JVM = 100;

/** A library for first runs, and for the runs that confirm them. The two never share a process. */
export type ClientPair = readonly [first: RealClient, confirming: RealClient];

/** Installs a library. Its JVMs end with this process. */
export async function prepareClientPair(library: string): Promise<ClientPair> {
  const client = await prepareRealClient(library);
  const jvm =
    library === "java" &&
    (await compileJava("scripts/record/library-outcomes/shared-jvm.java", "SharedJvm", client.program));
  const createClient = (): RealClient => ({ ...client, launch: jvm ? shareJvms(jvm) : launchWithCpuLimit });
  return [createClient(), createClient()];
}

const launchWithCpuLimit: Launch = (command, input, listener) => {
  const limited = ["sh", "-c", `ulimit -c 0; ulimit -t ${CPU_LIMIT_SECONDS}; exec "$@"`, "sh", ...command];
  const stop = launchProcess(limited, input, listener);
  // A library that hangs would outlive a recorder that is interrupted.
  process.setMaxListeners(0).once("exit", stop);
  return () => {
    process.off("exit", stop);
    stop();
  };
};

function shareJvms(jvmCommand: readonly string[]): Launch {
  let launch: Launch;
  let runCount = 0;
  return (...args) => {
    if (runCount++ % RUNS_PER_JVM === 0) launch = startJvm(jvmCommand);
    return launch(...args);
  };
}

function startJvm([java, ...options]: readonly string[]): Launch {
  const jvm = spawn(java!, [...options, `${CPU_LIMIT_SECONDS}`], { stdio: ["pipe", "pipe", "inherit"] });
  const listeners = new Map<string, ProgramListener>();
  let runCount = 0;
  jvm.on("exit", () => {
    if (!jvm.stdin.writableEnded) throw new Error("A shared JVM has crashed. Run the recorder again to resume.");
  });
  createInterface(jvm.stdout).on("line", (line) => {
    const [id, ...text] = line.split("\t");
    if (text.length > 0) listeners.get(id!)?.onLine(text.join(" "));
    else listeners.get(id!)?.onEnd();
  });
  return (command, input, listener) => {
    const id = `${++runCount}`;
    listeners.set(id, listener);
    jvm.stdin.write(`${[id, input, ...command.slice(command.indexOf("-cp") + 2)].join("\t")}\n`);
    return () => {
      listeners.delete(id);
      jvm.stdin.write(`${id}\n`);
      if (runCount === RUNS_PER_JVM && listeners.size === 0) jvm.stdin.end();
    };
  };
}
