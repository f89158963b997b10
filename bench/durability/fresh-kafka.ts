// The command for a real Kafka that kwire starts itself.
import { randomInt } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BROKER_SCRIPT } from "../../test/e2e/kafka/cluster.ts";

/** After SIGKILL, Kafka only starts once its old session has expired. By default, that takes 9 s. */
export const SHORT_SESSION: readonly string[] = ["broker.session.timeout.ms=2000", "broker.heartbeat.interval.ms=200"];

/** A broker that hasn't started yet. Disposing of it removes its data. */
export interface FreshKafka extends Disposable {
  address: string;
  command: string[];
}

/** Chooses free ports and an empty folder. `settings` are more lines for the broker's properties. */
export async function prepareKafka(version: string, settings: readonly string[] = []): Promise<FreshKafka> {
  const port = await findFirstPort();
  const directory = mkdtempSync(join(tmpdir(), "kwire-durability-"));
  const settingsPath = join(directory, "extra.properties");
  writeFileSync(settingsPath, settings.join("\n"));
  const variables = [`KAFKA_VERSION=${version}`, `KAFKA_EXTRA=${settingsPath}`, "KAFKA_REQUEST_LOG=0"];
  return {
    address: `127.0.0.1:${port}`,
    command: ["env", ...variables, BROKER_SCRIPT, "run", directory, "--port", `${port}`],
    [Symbol.dispose]: () => rmSync(directory, { recursive: true, force: true }),
  };
}

/** broker.sh needs four in a row. They are below the ports that it or the system picks, so they stay free during a restart. */
async function findFirstPort(): Promise<number> {
  for (let attempt = 0; attempt < 50; attempt++) {
    const port = randomInt(12_000, 19_000);
    if ((await Promise.all([0, 1, 2, 3].map((offset) => isFree(port + offset)))).every(Boolean)) return port;
  }
  throw new Error("found no four free ports in a row");
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().on("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
