import { beforeAll, expect, test } from "vitest";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { loadCodecs } from "../../src/core/compression/index.ts";
import { chooseVectorSets, formatVectorLines } from "../../src/generate/vectors/index.ts";
import { startDecoder, versionsOf } from "../oracle/client.ts";

/** On a fresh machine the oracle is built over each release, whose jars come by the network. */
const FIRST_BUILDS_MS = 15 * 60_000;
/** The first release that has a version judges it. */
const RELEASES = ["4.4.0", "4.0.0", "3.9.2"];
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
    for (const set of judged) {
      const lines = formatVectorLines(set)
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line));
      const answers = await Promise.all(lines.map(({ value: _, ...input }) => oracle.ask(input)));
      for (const [i, { id, value }] of lines.entries())
        expect.soft(answers[i]!.value, `${id} ${answers[i]!.error}`).toEqual(value);
    }
  } finally {
    await oracle.close();
  }
});
