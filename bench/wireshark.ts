// `node bench/wireshark.ts [--packets N] [--pairs N] [--tshark installed|newest]`: the CPU time of tshark with kwire's plugin,
// divided by its time with Wireshark's own dissector, on traffic of real clients that is repeated. The clients are older ones,
// because Wireshark gives up on newer versions. For the newest tshark, run `test/wireshark/tshark.sh fetch` first.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { defaultCatalog } from "../src/core/catalog/index.ts";
import { generateWireshark } from "../src/generate/index.ts";
import { readData } from "../test/traffic/dissect/data.ts";
import { joinCaptures, packetsOf } from "../test/wireshark/pcap.ts";
import { cpuTime } from "./cpu-time.ts";

const { values } = parseArgs({
  options: {
    packets: { type: "string", default: "20000" },
    pairs: { type: "string", default: "7" },
    tshark: { type: "string", default: "installed" },
  },
});
const SCRIPT = new URL("../test/wireshark/tshark.sh", import.meta.url).pathname;
const CLIENTS = ["kafkajs-group", "kafkajs-txn", "kcat-group", "franz-old"];
const PORT = 19_092;
const PLUGINS = { kwire: generateWireshark(defaultCatalog()), kafka: "" };

const directory = mkdtempSync(join(tmpdir(), "kwire-wireshark-"));
try {
  writeFileSync(join(directory, "capture"), traffic());
  writeFileSync(join(directory, "keys"), "");
  compare("packet list", []);
  compare("all details", ["-V"]);
} finally {
  rmSync(directory, { recursive: true });
}

function compare(title: string, args: readonly string[]): void {
  const ratios = Array.from(
    { length: Number(values.pairs) },
    () => secondsWith("kwire", args) / secondsWith("kafka", args),
  );
  const texts = ratios.sort((a, b) => a - b).map((ratio) => ratio.toFixed(2));
  console.log(`${title}: ${texts[texts.length >> 1]} times the CPU time (${texts[0]} to ${texts.at(-1)})`);
}

function secondsWith(protocol: keyof typeof PLUGINS, args: readonly string[]): number {
  writeFileSync(join(directory, "kwire.lua"), PLUGINS[protocol]);
  const command = [SCRIPT, values.tshark, directory, "capture", "-d", `tcp.port==${PORT},${protocol}`, "-Y", protocol];
  const { seconds, stderr } = cpuTime([...command, ...args]);
  if (stderr.includes("Lua")) throw new Error(stderr);
  return seconds;
}

/** Repeats the captures. Each time, the clients have other ports, as new connections would. */
function traffic(): Buffer {
  const captures: Buffer[] = [];
  for (let count = 0; count < Number(values.packets); ) {
    const capture = readData(`${CLIENTS[captures.length % CLIENTS.length]}.pcap`);
    for (const packet of packetsOf(capture)) {
      const client = packet.readUInt16BE(50) === PORT ? 52 : 50;
      packet.writeUInt16BE(32_768 + ((packet.readUInt16BE(client) + captures.length * 101) % 28_000), client);
      count++;
    }
    captures.push(capture);
  }
  return joinCaptures(captures);
}
