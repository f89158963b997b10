// Records Kafka's own error response to a request of every API and version, for test/live/faults. Needs Java and Maven.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { encode } from "../../src/core/codec/index.ts";
import type { StructLayout, StructValue, TypeLayout, Value } from "../../src/core/layout/index.ts";
import { errorCodes } from "../../src/core/messages/index.ts";
import { toHex } from "../../src/core/wire/index.ts";
import { BROKER_SCRIPT } from "../../test/e2e/kafka/cluster.ts";

let count = 0;

/** Each array gets two entries, and all keys differ. Small numbers are enumerations, which Kafka checks. */
function fill(type: TypeLayout): Value {
  if (type.kind === "struct") return fillStruct(type.struct);
  if (type.kind === "array") return [fill(type.element), fill(type.element)];
  count++;
  const values: Record<string, Value> = {
    string: `s${count}`,
    uuid: Buffer.from(`${count}`.padStart(16, "x")).toString("base64url"),
    bytes: new Uint8Array(1),
    records: new Uint8Array(0),
    bool: false,
    int8: 2,
    int16: 1,
    int64: BigInt(count),
  };
  return values[type.kind] ?? count;
}

function fillStruct({ fields }: StructLayout): StructValue {
  return Object.fromEntries(fields.map(({ key, type }) => [key, fill(type)]));
}

const lines = defaultCatalog().liveApis.flatMap(({ apiKey, request, versions }) =>
  [...versions].map((version) => {
    const layout = defaultCatalog().layout(request.name, version);
    return `${apiKey} ${version} ${errorCodes.REQUEST_TIMED_OUT} ${toHex(encode(layout, fillStruct(layout.struct)))}\n`;
  }),
);
const output = execFileSync(BROKER_SCRIPT, ["java", "oracle/errors/ErrorResponses.java"], {
  input: lines.join(""),
});
writeFileSync("test/live/faults/data/error-responses.txt.gz", gzipSync(output));
