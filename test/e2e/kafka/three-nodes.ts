// What `examples/start-kafka-node` needs, from Maven's jars.
import { execFile } from "node:child_process";
import { randomInt } from "node:crypto";
import { mkdirSync, symlinkSync } from "node:fs";
import { createServer } from "node:net";
import { basename, delimiter, join } from "node:path";
import { promisify } from "node:util";
import { BROKER_SCRIPT } from "./cluster.ts";

/** The brokers' ports and the controllers', from the first. */
const PORT_OFFSETS = [0, 1, 2, 100, 101, 102];

/** Makes a folder that looks like a download of Kafka. Returns the script's variables. */
export async function prepareThreeNodes(
  folder: string,
  version: string,
): Promise<{ KAFKA_HOME: string; FIRST_PORT: string }> {
  const env = { ...process.env, KAFKA_VERSION: version };
  const { stdout: classPath } = await promisify(execFile)(BROKER_SCRIPT, ["classpath"], { env });
  const home = join(folder, "kafka");
  mkdirSync(join(home, "libs"), { recursive: true });
  for (const jar of classPath.trim().split(delimiter)) symlinkSync(jar, join(home, "libs", basename(jar)));
  return { KAFKA_HOME: home, FIRST_PORT: `${await findFirstPort(PORT_OFFSETS)}` };
}

/** Finds free ports below those that broker.sh or the system picks, so that they stay free during a restart. */
export async function findFirstPort(offsets: readonly number[]): Promise<number> {
  for (let attempt = 0; attempt < 50; attempt++) {
    const port = randomInt(12_000, 18_900);
    if ((await Promise.all(offsets.map((offset) => isFree(port + offset)))).every(Boolean)) return port;
  }
  throw new Error(`found no ${offsets.length} free ports`);
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().on("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
