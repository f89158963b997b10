import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";

const run = promisify(execFile);
const HERE = fileURLToPath(new URL("./", import.meta.url));
const RECORDS = "0 one\n1 two\n2 three\n";

let directory: string;
let broker: ChildProcess;
let address: string;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "kwire-clients-"));
  writeFileSync(join(directory, "package.json"), JSON.stringify({ private: true }));
  for (const file of ["kafkajs.cjs", "platformatic.cjs"])
    copyFileSync(join(HERE, "clients", file), join(directory, file));
  const clients = ["kafkajs@2.2.4", "@platformatic/kafka@2.20.0"];
  await run("npm", ["install", "--no-audit", "--no-fund", ...clients], { cwd: directory });

  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  server.close();
  address = `127.0.0.1:${port}`;
  const program = join(HERE, "../../../examples/mock-broker.ts");
  broker = spawn(process.execPath, [program, `${port}`], { stdio: ["ignore", "pipe", "inherit"] });
  await once(broker.stdout!, "data");
}, 300_000);
afterAll(() => {
  broker?.kill();
  rmSync(directory, { recursive: true, force: true });
});

test.each(["kafkajs.cjs", "platformatic.cjs"])("the mock broker of the examples serves %s", async (client) => {
  const { stdout } = await run(process.execPath, [client, address], { cwd: directory, timeout: 100_000 });
  expect(stdout).toBe(RECORDS);
});

test("the mock broker of the examples serves Kafka's console producer and consumer", async () => {
  const tool = (name: string, ...args: string[]) =>
    run(join(HERE, "broker.sh"), ["java", `org.apache.kafka.tools.${name}`, "--bootstrap-server", address, ...args]);
  const producing = tool("ConsoleProducer", "--topic", "java");
  producing.child.stdin!.end("one\ntwo\nthree\n");
  await producing;
  const reading = ["--topic", "java", "--from-beginning", "--max-messages", "3", "--timeout-ms", "60000"];
  const { stdout } = await tool("consumer.ConsoleConsumer", ...reading);
  expect(stdout).toBe("one\ntwo\nthree\n");
});
