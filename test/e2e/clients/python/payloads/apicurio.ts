import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { onTestFinished } from "vitest";
import { fetchJars, type Jar, jarPath } from "../../../../../scripts/catalog/maven.ts";
import { freePort } from "../../../../troubleshoot/tap/sockets.ts";

/** This version keeps its schemas in memory, and needs no broker. */
const APP: Jar = {
  group: "io.apicurio",
  artifact: "apicurio-registry-app",
  version: "2.3.1.Final",
  classifier: "all",
  type: "tar.gz",
};
/** Runs a command until standard input ends. So the registry also stops if the tests are killed. */
const UNTIL_END_OF_INPUT = '"$@" </dev/null & exec >/dev/null 2>&1; read -r _; kill -9 $!; wait';

/** Downloads Apicurio Registry with Maven, unless it's there. */
export function fetchApicurio(): void {
  fetchJars([APP]);
}

/** Starts Apicurio Registry on loopback, and returns its root URL. It ends with the test. */
export async function startApicurio(): Promise<string> {
  fetchApicurio();
  const folder = mkdtempSync(join(tmpdir(), "kwire-apicurio-"));
  execFileSync("tar", ["-xzf", jarPath(APP), "-C", folder]);
  const port = await freePort();
  const java = [
    "java",
    "-Xmx300m",
    "-XX:TieredStopAtLevel=1",
    "-Dquarkus.http.host=127.0.0.1",
    `-Dquarkus.http.port=${port}`,
    "-jar",
    `${APP.artifact}-${APP.version}-runner.jar`,
  ];
  const child = spawn("sh", ["-c", UNTIL_END_OF_INPUT, "sh", ...java], {
    cwd: folder,
    stdio: ["pipe", "pipe", "inherit"],
  });
  const ended = once(child, "exit");
  onTestFinished(async () => {
    child.stdin.end();
    await ended;
    rmSync(folder, { recursive: true });
  });
  const log: string[] = [];
  await new Promise((resolve, reject) =>
    createInterface(child.stdout)
      .on("line", (line) => (line.includes("Listening on") ? resolve(line) : log.push(line)))
      .on("close", () => reject(new Error(`Apicurio Registry didn't start:\n${log.slice(-20).join("\n")}`))),
  );
  return `http://127.0.0.1:${port}`;
}
