// Reads the failed responses of a report with Kafka's Java code, and says whether it finds the same. Needs Java 17 and Maven.
// Run: kwire conformance HOST:PORT --allow-changes --json > report.json; node bench/conformance-confirm.ts report.json
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { defaultCatalog, headerVersionOf } from "../src/core/catalog/index.ts";
import { decodeFrame } from "../src/core/protocol/index.ts";

interface Failed {
  id: string;
  api: string;
  version: number;
  field: string | null;
  reason: string;
  yours: { hex: string | null };
}

const catalog = defaultCatalog();
const checks: Failed[] = JSON.parse(readFileSync(process.argv[2]!, "utf8")).checks;
const failed = checks.filter(({ yours }) => yours);
// A closed connection, silence and a response that nobody asked for have no bytes to dispute.
const readable = failed.filter(
  ({ yours, field, reason }) => yours.hex && field !== "correlationId" && !/a response$/.test(reason),
);
const valueAt = (root: unknown, field: string | null): unknown =>
  field?.match(/\w+/g)?.reduce((inner, key) => (inner as Record<string, unknown> | undefined)?.[key], root);
const lines = readable.map(({ api, version, field, yours }) => {
  // Kafka's JSON of a message omits its records.
  if (field?.endsWith(".records")) {
    const { body } = decodeFrame(catalog, catalog.api(api), "response", version, Buffer.from(yours.hex!, "hex"));
    return `${JSON.stringify({ schema: "records", hex: Buffer.from(valueAt(body, field) as Uint8Array).toString("hex") })}\n`;
  }
  const headerBytes = 8 + headerVersionOf(catalog, catalog.api(api), "response", version);
  return `${JSON.stringify({ schema: `${api}Response`, version, hex: yours.hex!.slice(2 * headerBytes) })}\n`;
});
const output = execFileSync(join(import.meta.dirname, "../oracle/oracle"), ["decode"], {
  input: lines.join(""),
  encoding: "utf8",
});
for (const [i, line] of output.split("\n").filter(Boolean).entries()) {
  const { id, field, reason } = readable[i]!;
  const { error, remaining, json } = JSON.parse(line);
  const value = field?.endsWith(".records") ? `${line.match(/"offset"/g)?.length ?? 0} records` : valueAt(json, field);
  const java = error ?? (remaining > 0 ? `${remaining} left over` : `reads ${JSON.stringify(value)}`);
  console.log(`${id}\n  kwire: ${reason}\n  Java:  ${java}`);
}
console.log(`${readable.length} of ${failed.length} failures have a response to read.`);
