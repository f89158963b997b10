// Records what real clients and brokers write, for the codec vectors. Needs Java, Maven, Go, Python and kcat.
// It only adds the vectors that are missing, because users' baselines name the others.

import { readFileSync, writeFileSync } from "node:fs";
import type { Recordings } from "../../src/conformance/vectors/recorded-vectors.ts";
import { toBase64 } from "../../src/core/wire/index.ts";
import { Cluster } from "../../test/e2e/kafka/cluster.ts";
import { NEWEST_RELEASE } from "../catalog/releases.ts";
import { recordRecords } from "./vectors/records.ts";
import { recordResponses } from "./vectors/responses.ts";

const FILE = "src/conformance/vectors/recorded.json";
/** The last release that still takes message sets. */
const OLD_RELEASE = "3.9.2";

const recordings: Recordings = JSON.parse(readFileSync(FILE, "utf8"));
for (const release of [OLD_RELEASE, NEWEST_RELEASE.jars]) {
  await using cluster = new Cluster({ KAFKA_VERSION: release });
  await cluster.start(1);
  for (const record of release === OLD_RELEASE ? [recordResponses, recordRecords] : [recordResponses])
    for await (const { setId, name, writer, bytes } of record(cluster, `Kafka ${release}`)) {
      recordings[setId] ??= {};
      recordings[setId][name] ??= { writer, base64: toBase64(bytes) };
      writeFileSync(FILE, `${JSON.stringify(recordings, null, 2)}\n`);
    }
}
