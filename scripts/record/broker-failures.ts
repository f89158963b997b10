// Makes real brokers fail, and writes what they log to test/troubleshoot/error-texts/logs/broker.txt.
// Needs Linux with util-linux and `ip`, Java, Maven and OpenSSL. To record only some failures, name them:
//   npm run script -- record/broker-failures [FAILURE...]
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BROKER_SCRIPT } from "../../test/e2e/kafka/cluster.ts";
import { ROOT } from "../lib/repository.mjs";
import { killBrokers } from "./broker-failures/broker.ts";
import { condense } from "./broker-failures/condense.ts";
import { CONFIGURATION_FAILURES } from "./broker-failures/configuration.ts";
import { CONNECTION_FAILURES } from "./broker-failures/connections.ts";
import type { BrokerFailure } from "./broker-failures/failure.ts";
import { GROUP_FAILURES } from "./broker-failures/groups.ts";
import { setUpHost } from "./broker-failures/host.ts";
import { MEMBERSHIP_FAILURES } from "./broker-failures/membership.ts";
import { STORAGE_FAILURES } from "./broker-failures/storage.ts";
import { WRITE_FAILURES } from "./broker-failures/writes.ts";
import { isIsolated, runIsolated } from "./client-failures/network.ts";

const FILE = join(ROOT, "test/troubleshoot/error-texts/logs/broker.txt");
const FAILURES = [
  ...CONFIGURATION_FAILURES,
  ...STORAGE_FAILURES,
  ...MEMBERSHIP_FAILURES,
  ...CONNECTION_FAILURES,
  ...GROUP_FAILURES,
  ...WRITE_FAILURES,
];

const names = process.argv.slice(2);
const known = FAILURES.map(({ id }) => id);
const unknown = names.find((name) => !known.includes(name));
if (unknown) throw new Error(`expected one of ${known.join(", ")}, got "${unknown}"`);

/** Replaces the section of one failure in the file. */
function save(failureId: string, log: string): void {
  const saved = existsSync(FILE) ? readFileSync(FILE, "utf8").split(/^(?==== )/m) : [];
  const sections = known.map((id) => {
    const heading = `=== ${id}\n`;
    return id === failureId ? `${heading}${log}\n` : (saved.find((section) => section.startsWith(heading)) ?? "");
  });
  writeFileSync(FILE, sections.join(""));
}

async function record(failure: BrokerFailure): Promise<void> {
  try {
    const broker = await failure.cause();
    await broker.waitFor(failure.proof);
    await broker.waitForRest();
    save(failure.id, condense(broker.log, failure));
    console.log(failure.id);
  } catch (error) {
    console.error(`${failure.id} wasn't recorded: ${error}`);
    process.exitCode = 1;
  } finally {
    await killBrokers();
  }
}

if (isIsolated()) {
  setUpHost();
  for (const failure of FAILURES) if (names.length === 0 || names.includes(failure.id)) await record(failure);
  // Some failures leave sockets open.
  process.exit();
} else {
  execFileSync(BROKER_SCRIPT, ["resolve"], { stdio: "inherit" });
  const directory = mkdtempSync(join(tmpdir(), "kwire-broker-failures-"));
  process.exitCode = runIsolated([import.meta.filename, ...names], directory);
  rmSync(directory, { recursive: true });
}
