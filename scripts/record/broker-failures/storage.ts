import { chmodSync, mkdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { requests } from "../../../src/core/messages/index.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";
import { Broker, formatTool, startBroker } from "./broker.ts";
import { ADDRESS, createTopic, produce, recordOf, TOPIC } from "./client.ts";
import type { BrokerFailure } from "./failure.ts";
import { limitOpenFiles, mountSmallDisk } from "./host.ts";

/** In its namespace, the broker is root. Without root's capabilities, the permissions of files apply to it. */
const UNPRIVILEGED = { wrapper: ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] };

/** Ends a broker that has a few records, damages a file of the first segment, and starts the broker again. */
async function restartWithDamage(
  extension: string,
  damage: (file: string) => void,
  signal?: NodeJS.Signals,
): Promise<Broker> {
  const broker = await startBroker();
  await createTopic();
  await produce();
  await broker.kill(signal);
  damage(join(broker.logDirectory, `${TOPIC}-0`, `${"0".repeat(20)}.${extension}`));
  return broker.launch();
}

/** Failures of log directories and their files. */
export const STORAGE_FAILURES: readonly BrokerFailure[] = [
  { id: "not-formatted", proof: /No readable meta.properties/, cause: async () => new Broker().launch() },
  {
    id: "log-directory-locked",
    proof: /Failed to acquire lock/,
    async cause() {
      const { logDirectory } = await startBroker();
      return new Broker().launch({ "log.dirs": logDirectory, listeners: "PLAINTEXT://:19092,CONTROLLER://:19093" });
    },
  },
  {
    id: "added-log-directory-not-formatted",
    proof: /No `meta.properties` found/,
    async cause() {
      const broker = new Broker().format();
      return broker.launch({ "log.dirs": `${broker.logDirectory},${broker.logDirectory}-2` });
    },
  },
  {
    id: "log-directory-not-creatable",
    proof: /AccessDeniedException/,
    async cause() {
      // A broker would only say that the directory isn't formatted. The tool that formats it has the reason.
      const broker = new Broker();
      const parent = join(broker.directory, "disk-2");
      mkdirSync(parent, 0o555);
      return broker.launch({ "log.dirs": `${parent}/data` }, { ...UNPRIVILEGED, main: formatTool() });
    },
  },
  {
    id: "log-directory-not-writable",
    proof: /AccessDeniedException|Permission denied/,
    async cause() {
      const broker = new Broker().format();
      chmodSync(broker.logDirectory, 0o555);
      await broker
        .launch({}, UNPRIVILEGED)
        .waitFor(this.proof)
        .finally(() => chmodSync(broker.logDirectory, 0o755));
      return broker;
    },
  },
  {
    id: "node-id-differs-from-directory",
    proof: /Stored node id/,
    cause: async () => new Broker().format().launch({ "node.id": 3, "controller.quorum.voters": "3@broker-1:9093" }),
  },
  {
    id: "cluster-ids-of-directories-differ",
    proof: /Invalid cluster.id/,
    async cause() {
      const broker = new Broker().format();
      const other = `${broker.logDirectory}-2`;
      return broker.format(other, "q1Sh-9_ISia_zwGINzRvyQ").launch({ "log.dirs": `${broker.logDirectory},${other}` });
    },
  },
  {
    id: "stray-folder-in-log-directory",
    proof: /lost\+found/,
    async cause() {
      const broker = new Broker().format();
      mkdirSync(join(broker.logDirectory, "lost+found"));
      return broker.launch();
    },
  },
  {
    id: "disk-full",
    proof: /No space left on device/,
    async cause() {
      const broker = new Broker();
      mountSmallDisk(broker.logDirectory);
      await broker.format().start();
      await createTopic();
      const records = [recordOf(500_000)];
      // The broker may exit before it responds.
      while ((await produce({ records }).catch(() => -1)) === 0);
      return broker;
    },
  },
  {
    id: "too-many-open-files",
    proof: /Too many open files/,
    async cause() {
      const broker = await startBroker();
      limitOpenFiles(broker.pid, 20);
      await ask(ADDRESS, requests.CreateTopics(7), {
        topics: [{ name: TOPIC, numPartitions: 50, replicationFactor: 1 }],
      });
      return broker;
    },
  },
  {
    id: "segment-truncated-after-kill",
    proof: /invalid bytes|Corruption found/,
    info: /Recovering unflushed segment.*orders|no clean shutdown file/,
    cause: () => restartWithDamage("log", (file) => truncateSync(file, statSync(file).size - 20)),
  },
  {
    id: "segment-corrupt-after-kill",
    proof: /Found invalid messages/,
    cause: () => restartWithDamage("log", (file) => writeFileSync(file, readFileSync(file).fill(0xff, 100, 110))),
  },
  {
    id: "index-missing",
    proof: /Could not find offset index/,
    // After a kill, the broker rebuilds this index without an error.
    cause: () => restartWithDamage("index", (file) => rmSync(file), "SIGTERM"),
  },
];
