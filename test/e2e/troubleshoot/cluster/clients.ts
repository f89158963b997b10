import { execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { listFolder } from "../../../../src/live/folders/index.ts";
import type { Cluster } from "../../kafka/cluster.ts";

const SOURCES = join(import.meta.dirname, "clients");
const run = promisify(execFile);

/** Java clients that play the scenes of clients/Faults.java and clients/Healthy.java, in one JVM. */
export class Clients implements Disposable {
  readonly #cluster: Cluster;
  #classPath = "";
  #stop = (): void => {};
  #failure: string | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Why the JVM has ended, if it has. */
  get failure(): string | undefined {
    return this.#failure;
  }

  /** Downloads Streams, and compiles the scenes. */
  async install(): Promise<void> {
    const file = join(this.#cluster.directory, "clients.classpath");
    const pom = join(SOURCES, "pom.xml");
    await run("mvn", ["-B", "-q", "-f", pom, "dependency:build-classpath", `-Dmdep.outputFile=${file}`]);
    const classes = join(this.#cluster.directory, "classes");
    this.#classPath = classes + delimiter + readFileSync(file, "utf8");
    const sources = listFolder(SOURCES).filter((name) => name.endsWith(".java"));
    await run("javac", ["-proc:none", "-cp", this.#classPath, "-d", classes, ...sources], { cwd: SOURCES });
  }

  /** Starts the scenes, and waits until each is in its lasting state. */
  async start(scenes: readonly string[]): Promise<void> {
    const jvm = ["-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", this.#classPath];
    const folder = join(this.#cluster.directory, "streams");
    const child = spawn("java", [...jvm, "Clients", this.#cluster.address(), folder, ...scenes]);
    this.#stop = () => void child.kill("SIGKILL");
    let errors = "";
    child.stderr.on("data", (chunk) => (errors += chunk));
    child.on("close", () => (this.#failure = `the clients have ended:\n${errors}`));
    for await (const line of createInterface({ input: child.stdout })) if (line === "ready") return;
    throw new Error(`the clients have ended:\n${errors}`);
  }

  [Symbol.dispose](): void {
    this.#stop();
  }
}
