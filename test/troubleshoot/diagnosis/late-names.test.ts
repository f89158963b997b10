// Both captures began late, on Kafka 4.4. Client `checkout` writes the same records to the topics `orders` and `payments`.
// Group `good` reads the first, and group `slow` the second. In one capture, a Metadata response names an ID halfway.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";

const FOLDER = "test/troubleshoot/diagnosis/late";

test("equal records of two topics each get the fetches of their own topic ID", async () => {
  const { stdout } = await kwire(["capture", `${FOLDER}/twin-topics.pcap.gz`, "--key", "order-250"]);
  expect(stdout.match(/^\w+-0: .*/gm)).toEqual([
    "payments-0: Written at offset 250. Fetched by group `slow`.",
    "orders-0: Written at offset 250. Fetched and committed by group `good`.",
  ]);
});

test("from a pipe, a partition counts once if its name comes late", async () => {
  const path = `${FOLDER}/names-come-late.pcap.gz`;
  const results = [
    await kwire(["diagnose", path, "--json"]),
    await kwire(["diagnose", "-", "--json"], readFileSync(path)),
  ];
  const [file, pipe] = results.map(({ stdout }) => JSON.parse(stdout).findings[0].details);
  expect(file[0]).toBe("The lag grew from 3,476 to 3,635 records in 21 s, on 1 partition.");
  expect(pipe).toEqual(file);
});
