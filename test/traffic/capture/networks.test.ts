import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { listFolder } from "../../../src/live/folders/index.ts";
import { readCapture } from "../../../src/traffic/analysis/index.ts";

const FOLDER = "test/traffic/capture/networks";
/** The counts come from the broker's request log. `record.sh` makes the captures. */
const CASES: { name: string; requests: Record<string, number> }[] = readFileSync(`${FOLDER}/index.jsonl`, "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

test.each(CASES)(
  "$name has each request that the broker logged once, from the real client",
  async ({ name, requests }) => {
    // In this order, 10 comes before 2.
    const files = listFolder(FOLDER)
      .filter((file) => file.startsWith(`${name}.pcap`))
      .sort();
    const capture = readCapture(
      files.map((file) => `${FOLDER}/${file}`),
      { filter: { clientId: [name] } },
    );
    const counts: Record<string, number> = {};
    for await (const { apiName, client, outcome } of capture) {
      expect(client).toMatch(/^10\.71\.1\.2:/);
      const key = apiName!.replace(/\B[A-Z]/g, "_$&").toUpperCase();
      if (outcome === "response") counts[key] = (counts[key] ?? 0) + 1;
    }
    expect(counts).toEqual(requests);
    expect(capture.notRead.filter(({ isFault }) => isFault)).toEqual([]);
  },
);
