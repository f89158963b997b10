// `node bench/log-running.ts [RUNS]`: runs `kwire log` on the folder of a running broker with 1 MB segments, retention,
// compaction and transactions. No run should find damage or a loss. You need the built package, Java and Maven.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const BROKER = `${ROOT}test/e2e/kafka/broker.sh`;
const runs = Number(process.argv[2] ?? 20);
const directory = mkdtempSync(join(tmpdir(), "kwire-log-running-"));
const extra = join(directory, "extra.properties");
const SETTINGS = [
  "log.retention.check.interval.ms=300",
  "log.initial.task.delay.ms=0",
  "log.cleaner.backoff.ms=100",
  "log.segment.delete.delay.ms=100",
  "log.flush.offset.checkpoint.interval.ms=100",
];
writeFileSync(extra, SETTINGS.join("\n"));
const env = { ...process.env, KAFKA_EXTRA: extra, KAFKA_HEAP: "384m", KAFKA_REQUEST_LOG: "0" };

/** Returns whether kwire called something damaged or missing. */
function check(title: string): boolean {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [`${ROOT}dist/bin/kwire.cjs`, "log", join(directory, "data")],
    { encoding: "utf8" },
  );
  const [gone, others = 0] = /Went away.*?(?:for (\d+) other.*)?$/m.exec(stderr) ?? [];
  const changed = stderr.match(/Changed while/g)?.length ?? 0;
  const gaps = stdout.match(/offset gap/g)?.length ?? 0;
  const total = /\d+ files, .*/.exec(stdout)?.[0];
  console.log(
    `${title}: exit ${status}, ${total}; ${gone ? 1 + Number(others) : 0} went away, ${changed} changed, ${gaps} with gaps`,
  );
  const isAlarm = status !== 0 || stderr.includes("Records may be missing");
  if (isAlarm) console.log(stderr);
  return isAlarm;
}

execFileSync(BROKER, ["start", directory, "--port", "0"], { env, stdio: "inherit" });
const address = /PLAINTEXT=(.*)/.exec(readFileSync(join(directory, "env"), "utf8"))![1]!;
const load = spawn(BROKER, ["java", `${ROOT}bench/logs/Load.java`, address], {
  env,
  stdio: ["pipe", "pipe", "inherit"],
});
let alarms = 0;
try {
  await new Promise((resolve, reject) => {
    load.stdout.on("data", (text) => String(text).includes("busy") && resolve(undefined));
    load.on("exit", () => reject(new Error("the producers have stopped")));
  });
  for (let run = 1; run <= runs; run++) alarms += Number(check(`run ${run}`));
} finally {
  load.stdin.end();
  execFileSync(BROKER, ["stop", directory], { stdio: "inherit" });
}
const isDamaged = check("after the stop");
const log = readFileSync(join(directory, "broker.log"), "utf8");
const count = (pattern: RegExp): number => log.match(pattern)?.length ?? 0;
console.log(
  `${alarms} false alarms in ${runs} runs. The broker rolled ${count(/Rolled new log segment/g)} segments and compacted ${count(/cleaned log /g)} times.`,
);
process.exitCode = Number(alarms > 0 || isDamaged);
if (process.exitCode === 0) rmSync(directory, { recursive: true });
else console.log(`The files are in ${directory}`);
