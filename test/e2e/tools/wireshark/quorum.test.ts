import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { runTshark, TSHARKS } from "./tshark.ts";

/** Among three controllers of Kafka 4.4, node 2 wins a pre-vote in epoch 1, and a vote in epoch 2. */
const ELECTION = gunzipSync(readFileSync("test/troubleshoot/diagnosis/checks/data/election.pcap.gz"));

describe.for(TSHARKS)("in an election, the %s tshark", (tshark) => {
  async function list(filter: string, fields: readonly string[]): Promise<string[]> {
    const columns = fields.flatMap((name) => ["-e", `kwire.${name}`]);
    const output = await runTshark(tshark, ELECTION, ["-Y", filter, "-T", "fields", ...columns]);
    return output.split("\n").filter(Boolean);
  }

  test("finds the fetches of the metadata log by the topic's name", async () => {
    expect(await list('kwire.api == "Fetch" && kwire.topic == "__cluster_metadata"', ["api"])).toHaveLength(753);
  });

  test("finds a field whose name has 32 bits in Vote, and 64 in Fetch", async () => {
    expect(await list('kwire.api == "Vote" && kwire.replica_epoch == 2', ["replica_id", "replica_epoch"])).toEqual([
      "2\t2",
    ]);
    expect(await list("kwire.replica_epoch == -1", ["api"])).toContain("Fetch");
  });
});
