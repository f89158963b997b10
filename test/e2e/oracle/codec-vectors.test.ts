import { beforeAll, expect, test } from "vitest";
import { chooseVectorSets, formatVectorLines } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { sample } from "../../long.ts";
import { FIRST_BUILDS_MS, RELEASES, startDecoder, versionsOf } from "./client.ts";

const sets = chooseVectorSets(defaultCatalog());

let judges: (string | undefined)[];
beforeAll(async () => {
  await loadCodecs();
  const versions = RELEASES.map(versionsOf);
  judges = sets.map(({ schema, version }) =>
    RELEASES.find((_, i) => schema === "records" || versions[i]!.has(`${schema}/${version}`)),
  );
}, FIRST_BUILDS_MS);

test("each version has a release that judges it", () => {
  expect(sets.filter((_, i) => !judges[i]).map(({ id }) => id)).toEqual([]);
});

test.for(RELEASES)("Kafka %s reads each valid vector to its value, and rejects the others", async (release) => {
  const oracle = startDecoder(release);
  const judged = sets.filter((_, i) => judges[i] === release);
  expect(judged.length).toBeGreaterThan(0);
  try {
    for (const set of sample(judged, judged.length / 6)) {
      const lines = formatVectorLines(set)
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line));
      const answers = await Promise.all(
        lines.map(({ value: _, ...input }) => oracle.ask({ ...input, version: input.bodyVersion ?? input.version })),
      );
      // `ApiVersionsResponse.parse` only falls back to v0 if the request's version fails.
      for (const line of lines.filter(({ bodyVersion }) => bodyVersion !== undefined))
        expect.soft(await oracle.ask(line), line.id).toEqual({ rejection: expect.any(String) });
      for (const [i, { id, valid, value }] of lines.entries())
        expect.soft(answers[i], id).toEqual(valid ? { value } : { rejection: expect.any(String) });
    }
  } finally {
    await oracle.close();
  }
});

test("a wrong prefix doesn't count as a rejection of the body", async ({ onTestFinished }) => {
  const oracle = startDecoder();
  onTestFinished(() => oracle.close());
  const line = { format: 1, schema: "HeartbeatResponse", version: 0, prefix: "0000000900000001", hex: "0000" };
  expect(await oracle.ask(line)).toEqual({ error: expect.stringContaining("wrong size") });
});
