// `.ci/run` with stand-ins for its parts, and the real script that stops brokers.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "../../scripts/lib/repository.mjs";

/** Starts a process that looks like a broker, as broker.sh does, and then waits. */
const FAST_PART = `
mkdir -p "$CHECKOUT/broker"
echo "$CHECKOUT/broker" >>"$KAFKA_STARTED"
setsid node -e 'setTimeout(() => {}, 60000)' "$CHECKOUT/broker/server.properties" >/dev/null 2>&1 &
echo $! >"$CHECKOUT/broker/broker.pid"
until grep -qa '^node' /proc/$!/cmdline; do sleep 0.05; done
echo "✗ an early failure"
echo "running $! $$"
sleep 60
`;

function isRunning(pid: string): boolean {
  return existsSync(`/proc/${pid}`) && !/^State:\tZ/m.test(readFileSync(`/proc/${pid}/status`, "utf8"));
}

function createCheckout(): string {
  const checkout = mkdtempSync(join(tmpdir(), "kwire-ci-"));
  onTestFinished(() => rmSync(checkout, { recursive: true, force: true }));
  for (const file of [".ci/run", "test/e2e/kafka/broker.sh", "catalog/sources.json"])
    cpSync(join(ROOT, file), join(checkout, file));
  mkdirSync(join(checkout, "scripts"));
  writeFileSync(join(checkout, "scripts/script.ts"), 'console.log("a later part");');
  writeFileSync(join(checkout, "fast.sh"), FAST_PART);
  writeFileSync(join(checkout, "package.json"), '{ "scripts": { "test": "bash fast.sh" } }');
  return checkout;
}

test.runIf(process.platform === "linux").each([
  ["SIGTERM", 143],
  ["SIGINT", 130],
] as const)(
  "at %s, .ci/run ends its part and its broker, and starts no other part",
  { timeout: 60_000 },
  async (signal, code) => {
    const checkout = createCheckout();
    const script = spawn(join(checkout, ".ci/run"), ["fast", "limits"], {
      env: { ...process.env, CHECKOUT: checkout },
    });
    let output = "";
    script.stdout.on("data", (text) => {
      output += text;
      if (output.includes("running ") && !script.killed) script.kill(signal);
    });
    expect(await once(script, "close")).toEqual([code, null]);
    expect(output).not.toContain("a later part");
    expect(output).toMatch(/\nrunning .*\n✗ an early failure\n.*tests: 0 passed, 1 failed, 0 skipped\n$/s);
    expect(/running (\d+) (\d+)/.exec(output)!.slice(1).map(isRunning)).toEqual([false, false]);
  },
);

test.runIf(process.platform === "linux")(
  "a closed pipe doesn't keep .ci/run from stopping its broker",
  async () => {
    const checkout = createCheckout();
    const script = spawn(join(checkout, ".ci/run"), ["fast"], { env: { ...process.env, CHECKOUT: checkout } });
    let pids: string[] = [];
    script.stdout.on("data", (text) => {
      pids = /running (\d+) (\d+)/.exec(text)?.slice(1) ?? [];
      if (pids.length === 0) return;
      script.stdout.destroy();
      script.stderr.destroy();
      script.kill("SIGTERM");
    });
    await once(script, "exit");
    expect(pids.map(isRunning)).toEqual([false, false]);
  },
  60_000,
);

test.runIf(process.platform !== "win32")("after a signal, a script starts no other program", () => {
  const source = `
    const { run } = await import(${JSON.stringify(pathToFileURL(join(ROOT, "scripts/lib/run.ts")))});
    await run("sh", ["-c", "kill -TERM $PPID; exec sleep 10"]);
    console.log((await run("echo", ["started"])).code);`;
  const { stdout } = spawnSync(process.execPath, ["--input-type=module", "--eval", source], { encoding: "utf8" });
  expect(stdout).toBe("143\n");
});
