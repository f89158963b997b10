// Counts the false alarms of `kwire conformance --write` on real Kafka brokers, and times it. Needs Java 17 and Maven.
// Each broker is new. Its first run is cold, and the others are warm.
// Run: node bench/conformance.ts [RELEASE=4.4.0] [BROKERS=1] [WARM_RUNS=1]
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const [release = "4.4.0", brokers = "1", warmRuns = "1"] = process.argv.slice(2);
const BROKER = join(import.meta.dirname, "../test/live-broker/broker.sh");
const KWIRE = join(import.meta.dirname, "../src/cli/main.ts");
const env = { ...process.env, KAFKA_VERSION: release, KAFKA_HEAP: "512m", KAFKA_REQUEST_LOG: "0" };

/** Prints a line for a run, and one for each false alarm. */
function run(title: string, to: string, ...flags: string[]): void {
  const start = performance.now();
  const args = [KWIRE, "conformance", to, "--write", "--json", ...flags];
  const { stdout, stderr, status } = spawnSync(process.execPath, args, { encoding: "utf8", maxBuffer: 1 << 26 });
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  const { counts, checks, leftovers } = JSON.parse(stdout || '{"checks": [], "leftovers": []}');
  console.log(`Kafka ${release}, ${title}: ${seconds} s, ${JSON.stringify(counts)}, ${leftovers.length} leftovers`);
  for (const { id, result, field, reason } of checks)
    if (result === "fail") console.log(`  ${id}, ${field}: ${reason}`);
  if (status === 1) console.log(stderr);
  if (status !== 0) process.exitCode = 1;
}

for (let broker = 1; broker <= Number(brokers); broker++) {
  const directory = mkdtempSync(join(tmpdir(), "kwire-conformance-"));
  try {
    const ready = execFileSync(BROKER, ["start", directory, "--port", "0"], { env, encoding: "utf8" });
    const to = /PLAINTEXT=(\S+)/.exec(ready)![1]!;
    run("cold", to);
    for (let i = 0; i < Number(warmRuns); i++) run("warm", to);
    if (broker === 1) run("bytes and manners", to, "--only", "bytes,manners");
  } finally {
    execFileSync(BROKER, ["stop", directory], { env });
    rmSync(directory, { recursive: true, force: true });
  }
}
