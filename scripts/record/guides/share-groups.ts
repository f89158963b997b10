import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { captureGuide } from "./capture.ts";

const BROKER = join(import.meta.dirname, "../../../test/e2e/kafka/broker.sh");
const CLIENT = join(import.meta.dirname, "ShareClient.java");
const PORT = 19192;
const run = promisify(execFile);

/** Records Java's share consumer, which accepts, releases and rejects a record. */
export async function recordShareGroup(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "kwire-share-"));
  try {
    await run(BROKER, ["start", directory, "--port", String(PORT)]);
    await runClient("prepare");
    await captureGuide("share-groups", [PORT], () => runClient("consume"));
  } finally {
    await run(BROKER, ["stop", directory]);
    rmSync(directory, { recursive: true, force: true });
  }
}

async function runClient(step: "prepare" | "consume"): Promise<void> {
  await run(BROKER, ["java", CLIENT, `127.0.0.1:${PORT}`, step], { timeout: 120_000 });
}
