// Compares files of settings with Kafka's Java code and with kcat. KWIRE_FUZZ_SEED chooses other files.
import { execFile, spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { KwireError } from "../../../../src/core/error/index.ts";
import { targetOf } from "../../../../src/live/client/index.ts";
import { temporaryFiles } from "../../../live/client/temporary-files.ts";
import { JAVA_CASES, JAVA_LINES, KCAT_CASES, startTlsServer } from "../../../live/client/trust-cases.ts";
import { longTest } from "../../../long.ts";
import { javaFiles, kcatFiles } from "./seeded-files.ts";

const SEED = Number(process.env.KWIRE_FUZZ_SEED ?? 1);
const { file } = temporaryFiles();
const run = promisify(execFile);
const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

async function askJava(mode: "read" | "connect", paths: string[]): Promise<string[]> {
  const { stdout } = await run(pathOf("../../kafka/broker.sh"), ["java", pathOf("ReadConfigs.java"), mode, ...paths]);
  return stdout.match(/(?<=^= ).*/gm)!;
}

/** Returns the servers, the client ID, the user name, the password and the mechanism. */
function readWithKwire(configFile: string): string[] | "refused" {
  try {
    const { bootstrap, clientId, login } = targetOf({ configFile });
    const { username, password, mechanism } = login as Extract<typeof login, { username: string }>;
    return [bootstrap.map(({ text }) => text).join(","), clientId, username, password, mechanism];
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    expect(error.message).toMatch(/, line \d+: |^PLAIN needs a /);
    return "refused";
  }
}

longTest("200 seeded files give the same login as in Java, and the same ones are refused", async () => {
  vi.stubEnv("KWIRE_SECRET", "from env");
  const variables = [`\${env:KWIRE_SECRET}`, `\${file:${file("key : grö\\u00dfe")}:key}`];
  const paths = (await javaFiles(SEED, 200, variables)).map((bytes) => file(bytes));
  const decoded = (line: string): string[] => line.split(",").map((part) => Buffer.from(part, "base64").toString());
  const expected = (await askJava("read", paths)).map((line) =>
    line === "refused" ? line : [...decoded(line), "PLAIN"],
  );
  expect(paths.map(readWithKwire)).toEqual(expected);
  expect(expected.filter((login) => login !== "refused").length).toBeGreaterThan(100);
  expect(expected).toContain("refused");
});

test("Java has the trust and the user that the tests of kwire expect", async () => {
  const servers = await Promise.all(JAVA_CASES.map(() => startTlsServer()));
  onTestFinished(() => {
    for (const server of servers) server[Symbol.dispose]();
  });
  await askJava(
    "connect",
    JAVA_CASES.map(([settings], i) => file(`bootstrap.servers=${servers[i]!.to}\nsecurity.protocol=SSL\n${settings}`)),
  );
  expect(JAVA_CASES.map(([settings], i) => [settings, servers[i]!.users[0]])).toEqual(JAVA_CASES);
});

test("100 seeded files give the same login as in kcat", async () => {
  const keys = ["metadata.broker.list", "client.id", "sasl.username", "sasl.password", "sasl.mechanisms"];
  for (const text of await kcatFiles(SEED, 100)) {
    const path = file(text);
    const lines = (await run("kcat", ["-F", path, "-X", "dump"])).stdout.split("\n");
    const expected = keys.map((key) => lines.find((line) => line.startsWith(`${key} = `))?.slice(key.length + 3));
    expect(readWithKwire(path), text).toEqual(expected);
  }
});

test.each(JAVA_LINES)("kcat refuses %j", async (line) => {
  await expect(run("kcat", ["-F", file(`${line}\n`), "-X", "dump"])).rejects.toThrow("ERROR");
});

test.each(KCAT_CASES)("kcat has the trust and the user that the tests of kwire expect: %#", async (settings, user) => {
  using server = await startTlsServer();
  const path = file(`bootstrap.servers=${server.to}\nsecurity.protocol=SSL\n${settings}\n`);
  const kcat = spawn("kcat", ["-F", path, "-L", "-m", "60"]);
  onTestFinished(() => void kcat.kill("SIGKILL"));
  let log = "";
  kcat.stderr.on("data", (chunk) => (log += chunk));
  await expect.poll(() => server.users.length > 0 || /FAIL|ERROR/.test(log)).toBe(true);
  expect(server.users[0], log).toBe(user);
});
