import { expect, test } from "vitest";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { readText } from "../source-file.ts";
import { kwire } from "./run.ts";

/**
 * Traffic with a Kafka 3.9.2 broker: Java clients 0.9, 0.10.2, 1.1, 2.1 and 3.9, kcat, and a client without an ID that sends
 * every version. The marks are the headers with `requestApiVersionDeprecated` in the broker's request log.
 */
const RECORDING = "test/cli/upgrade/kafka-3.9.2";

/** Lists a client, an API and a version for each version in the output. */
function versionsIn(output: string): string[] {
  return output
    .split("\n\n")
    .flatMap((text) =>
      [...text.matchAll(/^ {2}(\w+) v(\d+)(?:-(\d+))?:/gm)].flatMap(([, api, lowest, highest = lowest]) =>
        Array.from(
          { length: Number(highest) - Number(lowest) + 1 },
          (_, i) => `${text.split(",")[0]} ${api} ${Number(lowest) + i}`,
        ),
      ),
    );
}

test("names the clients and versions that a 3.9 broker marks as deprecated", async () => {
  const marks = readText(`${RECORDING}-marks.jsonl`)
    .trimEnd()
    .split("\n")
    .map((line) => {
      const { clientId, requestApiKey, requestApiVersion } = JSON.parse(line);
      return `${clientId || "no client ID"} ${defaultCatalog().api(requestApiKey).name} ${requestApiVersion}`;
    });
  const unmarked = [
    // The broker rejected this request and closed the connection, so it isn't in the log.
    "no client ID DescribeAcls 0",
    // Kafka 4.0 removed this version, although 3.9 doesn't mark it.
    "no client ID WriteTxnMarkers 0",
  ];
  const { stdout } = await kwire(["capture", `${RECORDING}.pcap.gz`, "--upgrade-to", "4.4"]);
  expect(stdout).toMatch(/^6 of 13 clients/);
  expect(new Set(versionsIn(stdout))).toEqual(new Set([...marks, ...unmarked]));
});

test.each([
  ["a new version of ApiVersions breaks no client", "raw-version99", /^0 of 2 clients/],
  ["requests to a controller break no client", "sweep-controller-min", /^0 of /],
  ["says that TLS hides clients", "java-tls", /Some connections with TLS weren't checked/],
])("%s", async (_, name, expected) => {
  const { stdout } = await kwire(["capture", `test/traffic/dissect/data/${name}.pcap.gz`, "--upgrade-to", "4.4"]);
  expect(stdout).toMatch(expected);
});
