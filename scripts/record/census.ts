// Writes `src/conformance/broker/census/census.json`: the shapes of the requests that five libraries and Kafka's
// tools send to a real broker. Each of them gets its own tap, so the sender of each request is certain.
// It needs Java 17, Maven, Go and Python. Batching depends on timing, so two runs can differ in a few shapes.
import { writeFileSync } from "node:fs";
import { listShapes } from "../../src/conformance/broker/census/shapes.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { loadCodecs } from "../../src/core/compression/index.ts";
import { requests } from "../../src/core/messages/index.ts";
import { decodeRequest } from "../../src/core/protocol/index.ts";
import { type ConnectionObserver, startObservedTap } from "../../src/troubleshoot/tap/index.ts";
import { run } from "../../test/e2e/clients/install.ts";
import { LIBRARIES } from "../../test/e2e/clients/libraries.ts";
import { Cluster } from "../../test/e2e/kafka/cluster.ts";
import { ask } from "../../test/troubleshoot/tap/sockets.ts";
import { PARTITION_COUNT, runAdapterJobs } from "./census/adapter-jobs.ts";
import { APPLICATIONS } from "./census/applications.ts";
import { runToolCommands } from "./census/tool-commands.ts";

const APPLICATION_TIMEOUT_MS = 240_000;

/** What one client has sent. */
interface Tally {
  name: string;
  requests: number;
  shapes: Set<string>;
}

await loadCodecs();
const libraries = [];
for (const [name, prepareApplication] of Object.entries(APPLICATIONS)) {
  const adapter = await LIBRARIES.find((library) => library.name === name.toLowerCase())!.prepare();
  libraries.push({ name, adapter, application: await prepareApplication() });
}
await using cluster = new Cluster();
await cluster.start(1);
const tallies = await Promise.all(
  libraries.map(({ name, adapter, application: [program, ...args] }) =>
    countRequests(name, async (address) => {
      const topics = [`${name}-a`, `${name}-b`];
      await ask(cluster.address(), requests.CreateTopics(7), {
        topics: topics.map((topic) => ({ name: topic, numPartitions: PARTITION_COUNT, replicationFactor: 1 })),
      });
      await runAdapterJobs(adapter, address, topics);
      await run(program!, [...args, address, name], { timeout: APPLICATION_TIMEOUT_MS });
    }),
  ),
);
tallies.push(await countRequests("Kafka's tools", (address) => runToolCommands(address, cluster.directory)));
writeFileSync(new URL("../../src/conformance/broker/census/census.json", import.meta.url), formatCensus(tallies));

async function countRequests(name: string, runClient: (address: string) => Promise<void>): Promise<Tally> {
  const tally: Tally = { name, requests: 0, shapes: new Set() };
  const connection: ConnectionObserver = {
    frame(piece) {
      if (piece.kind !== "request") return;
      tally.requests++;
      for (const shape of listShapes(decodeRequest(defaultCatalog(), piece.bytes))) tally.shapes.add(shape);
    },
    close() {},
  };
  const tap = await startObservedTap({ to: cluster.address() }, { open: () => connection, refuse() {} });
  await runClient(tap.address).finally(() => tap.close());
  console.log(`${name}: ${tally.requests} requests, ${tally.shapes.size} shapes`);
  return tally;
}

/** Returns JSON with a line for each client and each shape. */
function formatCensus(clients: readonly Tally[]): string {
  const clientLines = clients.map(({ name, requests }) => `    { "name": "${name}", "requests": ${requests} }`);
  const shapeLines = [...new Set(clients.flatMap(({ shapes }) => [...shapes]))].sort().map((shape) => {
    const senders = clients.flatMap(({ shapes }, index) => (shapes.has(shape) ? index : []));
    return `    "${shape}": [${senders.join(", ")}]`;
  });
  return `{\n  "clients": [\n${clientLines.join(",\n")}\n  ],\n  "shapes": {\n${shapeLines.join(",\n")}\n  }\n}\n`;
}
