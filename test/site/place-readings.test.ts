import { expect, test } from "vitest";
import { realistic } from "../../site/src/lib/realistic.ts";
import { placed, type Run, runsOf } from "../../site/src/message/byte-layout.ts";
import { NARROW, WIDE } from "../../site/src/message/place-readings.ts";
import { tracedBytes } from "../../site/src/message/traced.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { frameSpecimen, messageSpecimen } from "../../src/core/protocol/index.ts";

const catalog = defaultCatalog();

/** The half rows of both samples of each message at each version. */
const samples = [...catalog.messages.values()].flatMap((schema) =>
  [...schema.validVersions].flatMap((version) => {
    const api = catalog.apiOf(schema);
    const smallest = api
      ? frameSpecimen(catalog, api, schema.type === "response" ? "response" : "request", version)
      : messageSpecimen(catalog, schema.name, version);
    return [smallest, realistic(smallest)].map(({ bytes, root, direction }) => ({
      title: `${schema.name} v${version}`,
      halves: runsOf(tracedBytes(bytes, root, direction ?? "body"), 0, bytes.length),
    }));
  }),
);

const readingCount = (runs: readonly Run[]): number => runs.filter(({ reading }) => reading).length;

test("on a phone, every reading of every sample has a place", () => {
  expect(samples.length).toBe(2 * (2 * 309 + 137));
  const crowded = samples.filter(({ halves }) =>
    halves.some((runs) => placed(runs, NARROW).places.size < readingCount(runs)),
  );
  expect(crowded.map(({ title }) => title)).toEqual([]);
});

test("on a wide screen, every reading of every sample has a place", () => {
  const isCrowded = (runs: readonly Run[]): boolean => placed(runs, WIDE).places.size < readingCount(runs);
  const crowded = samples.filter(({ halves }) =>
    halves.some((runs, i) => i % 2 === 0 && isCrowded([...runs, ...(halves[i + 1] ?? [])])),
  );
  expect(crowded.map(({ title }) => title)).toEqual([]);
});

test("a name is only shortened where its row has no room for it", () => {
  const { halves } = samples.find(({ title }) => title === "MetadataRequest v13")!;
  const shortened = (measures: typeof WIDE): string[] =>
    halves
      .flatMap((runs) => [...placed(runs, measures).places])
      .filter(([{ reading }, { letters }]) => reading[0].length > letters)
      .map(([{ reading }]) => reading[0]);
  expect(shortened(WIDE)).toEqual([]);
  expect(shortened(NARROW)).toContain("IncludeTopicAuthorizedOperations");
});
