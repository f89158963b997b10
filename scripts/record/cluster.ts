// Records `kwire diagnose --write` on three real brokers, for a test and an example. Needs Java 25, Maven and OpenSSL.
// Run: npm run script -- record/cluster
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";
import { Clients } from "../../test/e2e/troubleshoot/cluster/clients.ts";
import { diagnose } from "../../test/e2e/troubleshoot/cluster/command.ts";
import { hangTransaction } from "../../test/e2e/troubleshoot/cluster/hanging-transaction.ts";
import { FAULTS, HEALTHY } from "../../test/e2e/troubleshoot/cluster/scenes.ts";
import { SecuredCluster } from "../../test/e2e/troubleshoot/cluster/secured-cluster.ts";

await using cluster = new SecuredCluster();
using clients = new Clients(cluster);
await Promise.all([cluster.startAll(), clients.install()]);
await clients.start([...Object.keys(FAULTS), ...HEALTHY]);
await hangTransaction(cluster, "hanging-events");
await record("test/troubleshoot/diagnosis/cluster/scenes.pcapng.gz", "--config", cluster.configOf("admin"));
await record("examples/stuck-group.pcap.gz", "--config", cluster.configOf("app"), "--group", "stuck-json");

async function record(path: string, ...args: string[]): Promise<void> {
  const file = join(cluster.directory, `${basename(path)}.pcapng`);
  await diagnose(...args, "--write", file);
  writeFileSync(join(import.meta.dirname, "../..", path), gzipSync(readFileSync(file), { level: 9 }));
}
