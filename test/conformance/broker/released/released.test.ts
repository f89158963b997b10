// Users run released suites in CI, so their steps must stay as they are. `fingerprints.txt` has them.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { listSeries } from "../../../../src/conformance/broker/checks/all.ts";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../../src/core/compression/index.ts";
import { readSuites } from "../../../releases/release.ts";
import { type Fingerprints, formatFingerprints, PARTS, takeFingerprints } from "./fingerprints.ts";
import { NOW } from "./situations.ts";

const lines = readFileSync(new URL("fingerprints.txt", import.meta.url), "utf8").trimEnd();
const released: Fingerprints = Object.fromEntries(
  lines.split("\n").map((line) => [line.split(", ")[0], line.split(", ").slice(1)]),
);

const releasedFlags = readSuites().flatMap(([, { checks }]) => Object.keys(checks));
const recordedSuites = releasedFlags.map((flags) => Number(/^--list --suite (\d+)$/.exec(flags)?.[1] ?? 0));
// A finished suite can get its fingerprints before its release.
const fingerprintedSuites = listSeries({ errorCode: 0, apiKeys: [] })
  .filter(({ id }) => Object.keys(released).some((series) => series.endsWith(` ${id}`)))
  .map(({ suite = 1 }) => suite);
const LAST_RELEASED_SUITE = Math.max(...recordedSuites, ...fingerprintedSuites);
const ADVICE = `A released suite must not change. Put a new step into a new series with "suite: ${LAST_RELEASED_SUITE + 1}", at the end of listSeries.
After a release, or to correct a wrong step, copy the lines of .cache/broker-fingerprints.txt into fingerprints.txt.`;

async function takeCurrent(): Promise<Fingerprints> {
  await loadCodecs();
  const catalog = defaultCatalog();
  const apiKeys = catalog.apis.map(({ apiKey, request }) => ({
    apiKey,
    minVersion: 0,
    maxVersion: catalog.newestVersion(request.name),
  }));
  using _clock = vi.spyOn(performance, "now").mockReturnValue(NOW);
  return takeFingerprints(listSeries({ errorCode: 0, apiKeys }, LAST_RELEASED_SUITE));
}

function listChanges(series: string, current: Fingerprints): string[] {
  const id = series.split(" ")[1];
  if (!released[series] || !current[series]) return [`${id} is new, is gone or has another position`];
  const [oldKeys, ...oldSteps] = released[series].map((step) => step.split(" "));
  const [newKeys, ...allSteps] = current[series].map((step) => step.split(" "));
  const oldNames = oldSteps.map(([name]) => name);
  // The level `bytes` follows the catalogue, which gets new versions.
  const newSteps = allSteps.filter(([name]) => id !== "bytes" || oldNames.includes(name));
  const newNames = newSteps.map(([name]) => name);
  if (`${oldKeys}` !== `${newKeys}`) return [`${id} has other keys`];
  if (`${oldNames}` !== `${newNames}`) return [`${id} had the steps ${oldNames}, and now has ${newNames}`];
  return newSteps.flatMap(([name, ...hashes], index) =>
    PARTS.filter((_, part) => hashes[part] !== oldSteps[index]![part + 1]).map((part) => `${id}/${name}: ${part}`),
  );
}

test("each step of a released suite sends and reads what it did in its release", async () => {
  const current = await takeCurrent();
  const changes = Object.keys({ ...released, ...current }).flatMap((series) => listChanges(series, current));
  if (changes.length > 0) {
    mkdirSync(".cache", { recursive: true });
    writeFileSync(".cache/broker-fingerprints.txt", formatFingerprints(current));
  }
  expect(changes, ADVICE).toEqual([]);
});

test("each released series has the kind that its ID names, and those about waiting measure time", () => {
  for (const { id, kind, measuresTime = false } of listSeries({ errorCode: 0, apiKeys: [] }, LAST_RELEASED_SUITE))
    expect([kind, measuresTime], id).toEqual([id.split("/")[0], /^behaviour\/wa(?:it|k)ing/.test(id)]);
});

test("of the released series, only the two about records have plain writes", () => {
  const plain = listSeries({ errorCode: 0, apiKeys: [] }, LAST_RELEASED_SUITE).filter(
    (series) => series.hasPlainWrites,
  );
  expect(plain.map(({ id }) => id)).toEqual(["behaviour/records", "behaviour/records-oldest"]);
});
