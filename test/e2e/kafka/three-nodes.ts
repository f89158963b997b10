// What `examples/start-kafka-node` needs, from Maven's jars.
import { execFile } from "node:child_process";
import { mkdirSync, symlinkSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { promisify } from "node:util";
import { findFirstPort } from "../../troubleshoot/tap/sockets.ts";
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
