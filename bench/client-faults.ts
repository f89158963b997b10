// Runs four producers under ten faults against a real broker, and writes the tables of client-faults.md.
// Needs Java, Maven, Python and Go. To print one cell instead: npm run bench -- client-faults CLIENT RULE
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster } from "../test/e2e/kafka/cluster.ts";
import {
  CLIENT_NAMES,
  type ClientName,
  StuckError,
  startClients,
  VERSIONS,
} from "../test/e2e/troubleshoot/tap/clients.ts";
import { produceUnder } from "../test/e2e/troubleshoot/tap/experiments.ts";

const PAGE = new URL("client-faults.md", import.meta.url);
const RULES = [
  "error=NOT_LEADER_OR_FOLLOWER",
  "partition=1 error=NOT_ENOUGH_REPLICAS",
  "error=REQUEST_TIMED_OUT",
  "error=INVALID_RECORD",
  "error=TOPIC_AUTHORIZATION_FAILED",
  "wrong-crc",
  "disconnect before",
  "disconnect after",
  "truncate",
  "silence after",
].map((words) => `Produce ${words} times=1`);

const [client, onlyRule] = process.argv.slice(2) as [ClientName?, string?];
if (client && !(CLIENT_NAMES.includes(client) && onlyRule))
  throw new Error(`expected one of ${CLIENT_NAMES.join(", ")}, and a rule`);

await using cluster = new Cluster();
using clients = await startClients();
await cluster.start(1);

async function cellOf(name: ClientName, rule: string, idempotent: boolean): Promise<string> {
  const run = await produceUnder(cluster, clients, name, rule, idempotent).catch((error) => {
    if (!(error instanceof StuckError)) throw error;
  });
  if (!run) return "**stuck**";
  const { result, retried, hits } = run;
  if (hits === 0) throw new Error(`${rule} didn't hit ${name}`);
  const { failed, duplicated, reordered, lost } = result;
  const words = [
    retried && "retried",
    failed && `${failed} failed`,
    duplicated && `${duplicated} duplicated`,
    reordered && "reordered",
    lost && `**${lost} lost**`,
  ];
  return words.filter(Boolean).join(", ") || "no effect";
}

async function tableOf(idempotent: boolean): Promise<string> {
  const rowOf = async (rule: string): Promise<string[]> => [
    `\`${rule}\``,
    ...(await Promise.all(CLIENT_NAMES.map((name) => cellOf(name, rule, idempotent)))),
  ];
  const head = ["rule", ...CLIENT_NAMES.map((name) => `${name} ${VERSIONS[name]}`)];
  return [head, head.map(() => "---"), ...(await Promise.all(RULES.map(rowOf)))]
    .map((row) => `| ${row.join(" | ")} |\n`)
    .join("");
}

// A cold broker could cause timeouts of its own.
await Promise.all(CLIENT_NAMES.map((name) => cellOf(name, "Produce delay=1ms", true)));
if (client) {
  console.log(`with idempotence: ${await cellOf(client, onlyRule!, true)}`);
  console.log(`without: ${await cellOf(client, onlyRule!, false)}`);
} else {
  // By then, the cells that still run only wait.
  const tables = await Promise.all([tableOf(true), sleep(15_000, false).then(tableOf)]);
  writeFileSync(
    PAGE,
    readFileSync(PAGE, "utf8").replace(/^\| rule .*\n(?:\|.*\n)*/gm, () => tables.shift()!),
  );
}
