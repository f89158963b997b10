import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { until } from "../../test/e2e/kafka/cluster.ts";
import { freePort } from "../../test/troubleshoot/tap/sockets.ts";

/** Starts an empty broker with one shell command, which gets PORT, DIR and `variables` in its environment. */
export async function startWithCommand(
  command: string,
  variables: Record<string, string>,
): Promise<{ port: number } & Disposable> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-broker-"));
  const port = await freePort();
  const env = { ...process.env, ...variables, PORT: `${port}`, DIR: folder };
  const child = spawn("sh", ["-c", `exec ${command}`], { env, stdio: "ignore" });
  child.on("exit", () => rmSync(folder, { recursive: true }));
  await until("the broker to listen", () => {
    const socket = connect(port, "127.0.0.1");
    return once(socket, "connect").then(
      () => socket.destroy(),
      () => undefined,
    );
  });
  return { port, [Symbol.dispose]: () => void child.kill("SIGKILL") };
}
