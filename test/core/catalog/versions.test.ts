import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { listRules } from "../../../src/core/rules/index.ts";
import { stepLines, versionSteps } from "../../../src/inspect/render/index.ts";

const read = (file: string) => JSON.parse(readFileSync(new URL(`../../../catalog/${file}`, import.meta.url), "utf8"));
const catalog = defaultCatalog();
const messages = [...catalog.messages.values(), ...catalog.pastMessages];

/** The messages of each API, and every other message alone. */
const subjects: string[][] = [
  ...[...catalog.apis, ...catalog.pastApis].map(({ request, response }) => [request.name, response.name]),
  ...messages.filter((schema) => !catalog.apiOf(schema)).map(({ name }) => [name]),
];

describe("a version", () => {
  test("has a note if it changed no field", () => {
    const silent = subjects.flatMap((names) =>
      versionSteps(catalog, names)
        .filter(({ before, note, messages }) => before !== undefined && note === undefined && messages.length === 0)
        .map(({ version }) => `${names[0]} v${version}`),
    );
    expect(silent).toEqual([]);
  });

  test("exists if it has a note, which is a whole sentence", () => {
    const notes: Record<string, Record<string, string>> = read("version-notes.json");
    for (const [name, versions] of Object.entries(notes))
      for (const [version, note] of Object.entries(versions)) {
        expect(catalog.versions(name), `${name} v${version}`).toContain(Number(version));
        expect(note).toMatch(/^[A-Z].*\.$/);
      }
  });

  test("lists the new errors that it can return", () => {
    const notes: Record<string, Record<string, string>> = read("version-notes.json");
    const missing = Object.entries(notes).flatMap(([name, versions]) =>
      Object.entries(versions).flatMap(([version, note]) => {
        const error = /^(?:Can return|Returns) ([A-Z_]+)\b/.exec(note)?.[1];
        const known = catalog.errorsOf(name.replace(/Request$/, ""), Number(version));
        return error === undefined || known.some((entry) => entry.error.name === error) ? [] : [`${name}: ${note}`];
      }),
    );
    expect(missing).toEqual([]);
  });

  test("says what it changed, whether fields or not", () => {
    const steps = versionSteps(catalog, ["ProduceRequest", "ProduceResponse"]);
    const lines = (version: number): string[] => stepLines(steps.find((step) => step.version === version)!);
    expect(lines(7)).toEqual(["Allows zstd compression.", "Same fields as v6."]);
    expect(lines(8)).toEqual([
      "ProduceResponse adds Responses.PartitionResponses.RecordErrors, Responses.PartitionResponses.ErrorMessage.",
    ]);
    expect(lines(0)).toEqual(["The oldest version."]);
  });
});

describe("KIPs", () => {
  const numbers = new Set([
    ...messages.flatMap(({ name }) => catalog.versions(name).flatMap((version) => catalog.kipsOf(name, version))),
    ...catalog.apis.flatMap(({ name }) => catalog.guideOf(name)?.firstKip ?? []),
    ...listRules()
      .flatMap(({ sources }) => sources.join().match(/(?<=KIP-)\d+/g) ?? [])
      .map(Number),
  ]);

  test("all have a title, and no title is left over", () => {
    const titles: Record<string, { title: string }> = read("kip-titles.json");
    expect(Object.keys(titles).map(Number)).toEqual([...numbers].sort((a, b) => a - b));
    expect(Object.values(titles).filter(({ title }) => title.trim() === "")).toEqual([]);
  });

  test("that are corrected are of versions that exist, and differ from Kafka's comments", () => {
    const theirs: Record<string, Record<string, number[]>> = read("kips.json");
    const ours: typeof theirs = read("kip-corrections.json");
    for (const [name, versions] of Object.entries(ours))
      for (const [version, kips] of Object.entries(versions)) {
        expect(catalog.versions(name), `${name} v${version}`).toContain(Number(version));
        expect(theirs[name]?.[version], `${name} v${version}`).not.toEqual(kips);
      }
  });

  test("are known by message and version", () => {
    expect(catalog.kipsOf("VoteRequest", 1)).toEqual([853]);
    expect(catalog.kipsOf("ShareFetchRequest", 2)).toEqual([1206, 1222]);
    expect(catalog.kipsOf("FetchResponse", 12)).toEqual([482, 595]);
    expect(catalog.kipsOf("VoteRequest", 0)).toEqual([]);
    expect(catalog.kipsOf("NoSuchRequest", 0)).toEqual([]);
  });

  test.each([
    [516, "Topic Identifiers", "display/KAFKA/KIP-516%3A+Topic+Identifiers"],
    [13, "Quotas", "display/KAFKA/KIP-13+-+Quotas"],
    [
      79,
      "ListOffsetRequest/ListOffsetResponse v1 and add timestamp search methods to the new consumer",
      "pages/viewpage.action?pageId=65868090",
    ],
  ])("KIP-%i has its title and address", (number, title, page) => {
    expect(catalog.kip(number)).toEqual({ number, title, url: `https://cwiki.apache.org/confluence/${page}` });
  });
});

// Checked against the files of Kafka's repository at these tags.
test.each([
  ["FetchRequest", 12, "4.4.0/clients/src/main/resources/common/message/FetchRequest.json"],
  ["FetchRequest", 3, "3.9.2/clients/src/main/resources/common/message/FetchRequest.json"],
  ["AlterIsrRequest", 0, "3.1.2/clients/src/main/resources/common/message/AlterIsrRequest.json"],
  ["BrokerHeartbeatRequest", 0, "4.4.0/clients/src/main/resources/common/message/BrokerHeartbeatRequest.json"],
  ["ZkMigrationStateRecord", 0, "4.4.0/metadata/src/main/resources/common/metadata/ZkMigrationRecord.json"],
  ["ProducerSnapshot", 1, "4.4.0/storage/src/main/resources/message/ProducerSnapshot.json"],
])("%s v%i links to its schema in Kafka's repository", (name, version, path) => {
  expect(catalog.schemaUrl(name, version)).toBe(`https://github.com/apache/kafka/blob/${path}`);
});
