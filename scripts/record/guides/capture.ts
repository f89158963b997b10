import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";

/** How long dumpcap gets to start, and to write its last packets. */
const MARGIN_MS = 2000;

/** Captures these loopback ports while `play` runs, and stores the packets for the guide. */
export async function captureGuide(slug: string, ports: readonly number[], play: () => Promise<void>): Promise<void> {
  const filter = ports.map((port) => `tcp port ${port}`).join(" or ");
  const dumpcap = spawn("dumpcap", ["-q", "-P", "-i", "lo", "-f", filter, "-w", "-"], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const packets = buffer(dumpcap.stdout);
  try {
    await sleep(MARGIN_MS);
    if (dumpcap.exitCode !== null) throw new Error("dumpcap can't capture on the loopback interface");
    await play();
    await sleep(MARGIN_MS);
  } finally {
    dumpcap.kill("SIGINT");
  }
  const path = join(import.meta.dirname, `../../../site/src/guides/captures/${slug}.pcap.gz`);
  writeFileSync(path, gzipSync(await packets, { level: 9 }));
}
