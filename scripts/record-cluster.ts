// Records `kwire diagnose --write` on three real brokers, for test/traffic/diagnosis/cluster. Needs Java 17, Maven and OpenSSL.
// Run: node scripts/record-cluster.ts
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { Clients } from "../test/live-cluster/clients.ts";
import { diagnose } from "../test/live-cluster/command.ts";
import { hangTransaction } from "../test/live-cluster/hanging-transaction.ts";
import { FAULTS, HEALTHY } from "../test/live-cluster/scenes.ts";
import { SecuredCluster } from "../test/live-cluster/secured-cluster.ts";

const FOLDER = join(import.meta.dirname, "../test/traffic/diagnosis/cluster");

mkdirSync(FOLDER, { recursive: true });
await using cluster = new SecuredCluster();
using clients = new Clients(cluster);
await Promise.all([cluster.startAll(), clients.install()]);
await clients.start(HEALTHY);
await record("healthy");
using faulty = new Clients(cluster);
await faulty.install();
await faulty.start(Object.keys(FAULTS));
await hangTransaction(cluster, "hanging-events");
await record("faults");

async function record(name: string): Promise<void> {
  const file = join(cluster.directory, `${name}.pcapng`);
  await diagnose("--config", cluster.configOf("admin"), "--write", file);
  writeFileSync(join(FOLDER, `${name}.pcapng.gz`), gzipSync(readFileSync(file), { level: 9 }));
}
