import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { copyOf } from "../../../cli/written-copy.ts";
import { readRecordsVectors } from "../../../core/records/vectors.ts";
import { writePcap } from "./pcap.ts";
import { produceRequest } from "./produce-request.ts";

/** Wireshark's own dissector decompresses with zlib, libsnappy, liblz4 and libzstd. */
function recordsIn(capture: Uint8Array): string[] {
  const fields = ["kafka.batch_codec", "kafka.offset", "kafka.header_key", "_ws.expert.message"];
  const args = ["-r", "-", "-Y", "kafka", "-T", "fields", ...fields.flatMap((field) => ["-e", field])];
  const { stdout, status, stderr } = spawnSync("sh", ["-c", 'cat | tshark "$@"', "sh", ...args], {
    input: capture,
    encoding: "utf8",
  });
  expect(status, stderr).toBe(0);
  return stdout.split("\n");
}

test("Wireshark finds the same records in a copy, in each compression", async () => {
  const vectors = readRecordsVectors().filter(
    ({ id, hex, expected }) => hex.slice(32, 34) === "02" && !expected.error && !id.startsWith("broken/"),
  );
  const capture = writePcap(
    vectors.map(({ hex }, stream) => ({ stream, isFromClient: true, bytes: produceRequest(hex) })),
  );
  const before = recordsIn(capture);
  // Wireshark 4.0 misreads one of Kafka's own zstd batches.
  const isReadable = (_: string, i: number): boolean => !before[i]!.includes("Invalid byte length");
  expect(before.filter(isReadable).length).toBeGreaterThan(100);
  expect(recordsIn(await copyOf(capture)).filter(isReadable)).toEqual(before.filter(isReadable));
});
