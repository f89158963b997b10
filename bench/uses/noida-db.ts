// noida-db is an independent broker, written in Rust.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installWithPip } from "../../test/e2e/clients/install.ts";
import { until } from "../../test/e2e/kafka/cluster.ts";
import { freePort } from "../../test/troubleshoot/tap/sockets.ts";

/** Installs noida-db, and starts an empty broker on loopback. */
export async function startNoidaDb(): Promise<{ port: number } & Disposable> {
  const program = join(await installWithPip("noida-db", ["noida-db==0.2.3"]), "noida_db/noida-db");
  const folder = mkdtempSync(join(tmpdir(), "kwire-noida-db-"));
  const port = await freePort();
  const args = ["start", "--only", "kafka", "--kafka-port", `${port}`, "--data-dir", folder];
  const child = spawn(program, args, { stdio: "ignore" });
  child.on("exit", () => rmSync(folder, { recursive: true }));
  await until("noida-db to listen", () => {
    const socket = connect(port, "127.0.0.1");
    return once(socket, "connect").then(
      () => socket.destroy(),
      () => undefined,
    );
  });
  return { port, [Symbol.dispose]: () => void child.kill() };
}
