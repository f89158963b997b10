// Writes `src/conformance/broker/census/census.json`: the versions and shapes of the requests that five libraries and
// Kafka's tools send to a real broker. Each of them gets its own tap, so the sender of each request is certain.
// It needs Java 25, Maven, Go and Python. Batching depends on timing, so two runs can differ in a few shapes.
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
  versions: Set<string>;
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
  const tally: Tally = { name, requests: 0, versions: new Set(), shapes: new Set() };
  const connection: ConnectionObserver = {
    frame(piece) {
      if (piece.kind !== "request") return;
      tally.requests++;
      const request = decodeRequest(defaultCatalog(), piece.bytes);
      tally.versions.add(`${request.api.name} v${request.version}`);
      for (const shape of listShapes(request)) tally.shapes.add(shape);
    },
    close() {},
  };
  const tap = await startObservedTap({ to: cluster.address() }, { open: () => connection, refuse() {} });
  await runClient(tap.address).finally(() => tap.close());
  console.log(`${name}: ${tally.requests} requests, ${tally.shapes.size} shapes`);
  return tally;
}

/** Returns JSON with a line for each client, each version and each shape. */
function formatCensus(clients: readonly Tally[]): string {
  const clientLines = clients.map(({ name, requests }) => `    { "name": "${name}", "requests": ${requests} }`);
  const parts = [
    `  "clients": [\n${clientLines.join(",\n")}\n  ]`,
    formatSenders(clients, "versions"),
    formatSenders(clients, "shapes"),
  ];
  return `{\n${parts.join(",\n")}\n}\n`;
}

function formatSenders(clients: readonly Tally[], key: "versions" | "shapes"): string {
  const lines = [...new Set(clients.flatMap((client) => [...client[key]]))].sort().map((sent) => {
    const senders = clients.flatMap((client, index) => (client[key].has(sent) ? index : []));
    return `    "${sent}": [${senders.join(", ")}]`;
  });
  return `  "${key}": {\n${lines.join(",\n")}\n  }`;
}
