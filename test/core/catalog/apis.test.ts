import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { type ApiGuide, defaultCatalog, releaseCatalog } from "../../../src/core/catalog/index.ts";
import { guideFacts } from "../../../src/inspect/render/index.ts";
import { listFolder } from "../../../src/live/folders/index.ts";

const DIRECTORY = new URL("../../../catalog/apis/", import.meta.url);
const catalog = defaultCatalog();
const releases = catalog.history!.releases;

interface Entry {
  error: string;
  versions?: string;
  releases?: string;
  cause: string;
  action: string;
}
const files = new Map(
  listFolder(DIRECTORY).map((file) => [
    file.replace(/\.json$/, ""),
    JSON.parse(readFileSync(new URL(file, DIRECTORY), "utf8")) as ApiGuide & { errors: Entry[]; sources: string[] },
  ]),
);

/** Whole sentences with backticks in pairs. */
const isProse = (text: string): boolean => /^[A-Z\d`-].*[.:]$/.test(text) && text.split("`").length % 2 === 1;

test("every API has a guide, and every guide has its API", () => {
  const names = catalog.apis.map(({ name }) => name);
  expect([...files.keys()].sort()).toEqual(names.toSorted());
  expect(names.filter((name) => catalog.guideOf(name) === undefined)).toEqual([]);
});

describe.each([...files])("%s", (name, { errors, states, sources, ...guide }) => {
  test("is explained in whole sentences", () => {
    const texts = [guide.purpose, ...guideFacts({ ...guide, states }).map(({ value }) => value)];
    const reasons = errors.flatMap(({ cause, action }) => [cause, action]);
    expect([...texts, ...reasons].filter((text) => !isProse(text))).toEqual([]);
    expect(sources.length).toBeGreaterThan(0);
    for (const row of states?.rows ?? []) expect(row.length).toBe(states!.columns.length);
  });

  test("returns errors that exist, each once, in versions and releases that exist", () => {
    const known = catalog.errorsOf(name);
    expect(known.map(({ error }) => error.name)).toEqual(errors.map(({ error }) => error));
    expect(new Set(known.map(({ error }) => error)).size).toBe(errors.length);
    const versions = catalog.versions(`${name}Request`);
    for (const [i, { error, versions: range, releases: span }] of known.entries()) {
      const { versions: text, releases: limit } = errors[i]!;
      expect(String(range), error.name).toBe(String(text));
      expect(span === undefined, `${error.name} ${limit}`).toBe(limit === undefined);
      // A limit is one only if it leaves something out.
      if (range)
        expect(versions.filter((version) => range.contains(version)).length, error.name).toBeLessThan(versions.length);
      if (range) expect(versions, error.name).toContain(range.lowest);
      for (const release of Object.values(span ?? {})) expect(releases, error.name).toContain(release);
    }
  });

  test("doesn't return an error later than the error's last release", () => {
    const newest = catalog.releasesOf(`${name}Request`, catalog.newestVersion(`${name}Request`))!.last;
    const late = catalog.errorsOf(name).filter(({ error, releases: span }) => {
      const last = releases.indexOf(span?.last ?? newest);
      return error.lastSent !== undefined && last > releases.indexOf(error.lastSent);
    });
    expect(late.map(({ error }) => error.name)).toEqual([]);
  });
});

describe("the errors of an API", () => {
  const names = (release: string | undefined, api: string, version?: number): string[] =>
    (release === undefined ? catalog : releaseCatalog(release)).errorsOf(api, version).map(({ error }) => error.name);

  test("can be limited to a version", () => {
    expect(names(undefined, "Produce", 3)).toContain("UNSUPPORTED_COMPRESSION_TYPE");
    expect(names(undefined, "Produce", 7)).not.toContain("UNSUPPORTED_COMPRESSION_TYPE");
  });

  test("are those of the catalogue's release", () => {
    expect(names("2.4", "Produce")).toContain("UNKNOWN_PRODUCER_ID");
    expect(names("2.5", "Produce")).not.toContain("UNKNOWN_PRODUCER_ID");
  });

  test("leave out errors that were last returned before the version existed", () => {
    // v9 came with 2.8, the last release that returned CLUSTER_AUTHORIZATION_FAILED was 2.7.
    expect(names(undefined, "Produce", 8)).toContain("CLUSTER_AUTHORIZATION_FAILED");
    expect(names(undefined, "Produce", 9)).not.toContain("CLUSTER_AUTHORIZATION_FAILED");
  });

  test("are found by an old name of the API", () => {
    const withoutApi = (api: string): object[] => catalog.errorsOf(api).map((entry) => ({ ...entry, api: "" }));
    expect(withoutApi("ListOffset")).toEqual(withoutApi("ListOffsets"));
    expect(catalog.guideOf("ListOffset")).toEqual(catalog.guideOf("ListOffsets"));
  });

  test("have the reason of that API", () => {
    const [first] = catalog.errorsOf("Fetch");
    expect(first).toMatchObject({ api: "Fetch", error: { name: "OFFSET_OUT_OF_RANGE" } });
    expect(first!.cause).toBe("The offset was deleted or doesn't exist yet.");
    const { code } = first!.error;
    expect(catalog.returnedBy(catalog.findError(code)!)).toContainEqual(first);
  });
});
