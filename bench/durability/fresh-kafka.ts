// The command for a real Kafka that kwire starts itself.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BROKER_SCRIPT } from "../../test/e2e/kafka/cluster.ts";
import { findFirstPort } from "../../test/troubleshoot/tap/sockets.ts";

/** After SIGKILL, Kafka only starts once its old session has expired. By default, that takes 9 s. */
export const SHORT_SESSION: readonly string[] = ["broker.session.timeout.ms=2000", "broker.heartbeat.interval.ms=200"];

/** A broker that hasn't started yet. Disposing of it removes its data. */
export interface FreshKafka extends Disposable {
  address: string;
  command: string[];
  logDirectory: string;
}

/** Chooses free ports and an empty folder. `settings` are more lines for the broker's properties. */
export async function prepareKafka(version: string, settings: readonly string[] = []): Promise<FreshKafka> {
  const port = await findFirstPort([0, 1, 2, 3]);
  const directory = mkdtempSync(join(tmpdir(), "kwire-durability-"));
  const settingsPath = join(directory, "extra.properties");
  writeFileSync(settingsPath, settings.join("\n"));
  const variables = [`KAFKA_VERSION=${version}`, `KAFKA_EXTRA=${settingsPath}`, "KAFKA_REQUEST_LOG=0"];
  return {
    address: `127.0.0.1:${port}`,
    command: ["env", ...variables, BROKER_SCRIPT, "run", directory, "--port", `${port}`],
    logDirectory: join(directory, "data"),
    [Symbol.dispose]: () => rmSync(directory, { recursive: true, force: true }),
  };
}
