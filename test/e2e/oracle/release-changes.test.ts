// `kwire diff` for neighbouring releases, against the files in Kafka's jars. This test reads them without kwire's code.
import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { fetchJars, jarPath } from "../../../scripts/catalog/maven.ts";
import { RELEASES } from "../../../scripts/catalog/releases.ts";
import type { diffReleases } from "../../../src/inspect/specification/index.ts";
import { kwire } from "../../cli/run.ts";

interface Field {
  name: string;
  type: string;
  versions?: string;
  nullableVersions?: string;
  taggedVersions?: string;
  tag?: number;
  fields?: Field[];
}
interface Schema extends Field {
  apiKey: number;
  validVersions: string;
  flexibleVersions?: string;
  latestVersionUnstable?: boolean;
  commonStructs?: Field[];
}
type Jar = ReturnType<typeof readJar>;
type VersionField = { path: string; type: string; isNullable: boolean; tag: number | undefined };

const DIRECTIONS = ["request", "response"];
const ERRORS_CLASS = "org/apache/kafka/common/protocol/Errors.class";
/** The new name of error 6 in Kafka 2.6, and the class's two maps. */
const OTHER_NEW_NAMES = ["NOT_LEADER_OR_FOLLOWER", "CLASS_TO_ERROR", "CODE_TO_ERROR"];

const jars = RELEASES.map(({ jars: version }) => ({ group: "org.apache.kafka", artifact: "kafka-clients", version }));
fetchJars(jars);
const releases = RELEASES.map(({ name }, i) => ({ name, ...readJar(jarPath(jars[i]!)) }));

function readJar(path: string) {
  const isWanted = ({ name }: { name: string }) => name === ERRORS_CLASS || /^common\/message\/\w+\.json$/.test(name);
  const { [ERRORS_CLASS]: errorsClass, ...files } = unzipSync(readFileSync(path), { filter: isWanted });
  const schemas = Object.values(files).map((file) => parseFirstValue(strFromU8(file)));
  const find = (apiKey: number, type: string) =>
    schemas.find((schema) => schema.apiKey === apiKey && schema.type === type)!;
  // A name in a class file follows the byte 1 and its length.
  const constants = strFromU8(errorsClass!, true)
    .split("\u0001\u0000")
    .map((entry) => entry.slice(1, 1 + entry.charCodeAt(0)));
  return { find, errors: constants.filter((text) => /^[A-Z]+(?:_[A-Z]+)+$/.test(text)) };
}

/** Like Kafka's parser, this allows comments, and ignores what follows the first value. */
function parseFirstValue(text: string): Schema {
  const json = text.replace(/^\s*\/\/.*$/gm, "");
  try {
    return JSON.parse(json);
  } catch (error) {
    const [, end] = /after JSON at position (\d+)/.exec(String(error)) ?? [];
    return JSON.parse(json.slice(0, Number(end)));
  }
}

function contains(range = "none", version = -1) {
  if (range === "none") return false;
  const [lowest, highest = range.endsWith("+") ? Infinity : lowest] = range.match(/\d+/g)!.map(Number);
  return lowest! <= version && version <= highest!;
}

const countTo = (length: number) => Array.from({ length }, (_, i) => i);
const listVersions = (schema?: Schema) => countTo(50).filter((version) => contains(schema?.validVersions, version));
const isUnstable = (request: Schema, version: number) =>
  request.latestVersionUnstable === true && listVersions(request).at(-1) === version;

/** Lists the fields of a version, with those inside them. */
function listFields(schema: Schema, version: number, fields = schema.fields!, parent = ""): VersionField[] {
  return fields
    .filter((field) => contains(field.versions ?? field.taggedVersions, version))
    .flatMap((field) => {
      const path = parent + field.name;
      const inner =
        field.fields ?? schema.commonStructs?.find(({ name }) => field.type.replace("[]", "") === name)?.fields;
      const described = {
        path,
        type: inner ? `${field.type.startsWith("[]") ? "[]" : ""}struct` : field.type.replace("records", "bytes"),
        isNullable: contains(field.nullableVersions, version),
        tag: contains(field.taggedVersions, version) ? Number(field.tag) : undefined,
      };
      return [described, ...listFields(schema, version, inner ?? [], `${path}.`)];
    });
}

/** Lists the outermost fields that only the first list has. */
function subtract(fields: VersionField[], others: VersionField[]) {
  const paths = fields.map(({ path }) => path).filter((path) => !others.some((other) => other.path === path));
  return paths.filter((path) => !paths.some((outer) => path.startsWith(`${outer}.`)));
}

function listExpectedChanges(older: Jar, newer: Jar, apiKey: number) {
  const [before, after] = [older.find(apiKey, "request"), newer.find(apiKey, "request")];
  const [oldVersions, newVersions] = [listVersions(before), listVersions(after)];
  if (oldVersions.length + newVersions.length === 0) return [];
  if (oldVersions.length === 0) return [`${apiKey} api-added ${newVersions}`];
  if (newVersions.length === 0) return [`${apiKey} api-removed ${oldVersions}`];
  const common = oldVersions.filter((version) => newVersions.includes(version));
  const removed = oldVersions.filter((version) => !common.includes(version));
  const describeWire = ({ find }: Jar, version: number) =>
    DIRECTIONS.flatMap((direction) => listFields(find(apiKey, direction), version))
      .map(({ path, type, isNullable, tag }) => [path.split(".").length, type, isNullable, tag])
      .join();
  const name = (kind: string, versions: unknown[]) => versions.map((version) => `${apiKey} ${kind} ${version}`);
  return [
    ...name("renamed", before.name === after.name ? [] : [common]),
    ...name("version-removed", removed.length > 0 ? [removed] : []),
    ...name(
      "version-added",
      newVersions.filter((version) => !common.includes(version)),
    ),
    ...name(
      "stable",
      common.filter((version) => isUnstable(before, version) && !isUnstable(after, version)),
    ),
    ...name(
      "unstable",
      common.filter((version) => !isUnstable(before, version) && isUnstable(after, version)),
    ),
    ...name(
      "fields-changed",
      common.filter((version) => describeWire(older, version) !== describeWire(newer, version)),
    ),
  ];
}

describe.each(releases.slice(1).map((newer, i) => [releases[i]!.name, newer.name, releases[i]!, newer] as const))(
  "from Kafka %s to %s",
  (from, to, older, newer) => {
    const readDiff = async (): Promise<ReturnType<typeof diffReleases>> =>
      JSON.parse((await kwire(["diff", from, to, "--json"])).stdout);

    test("the list has exactly the changed APIs and versions", async () => {
      const { apis } = await readDiff();
      const listed = apis.map(({ apiKey, kind, versions }) => `${apiKey} ${kind} ${versions}`);
      const expected = countTo(200).flatMap((apiKey) => listExpectedChanges(older, newer, apiKey));
      expect(listed.sort()).toEqual(expected.sort());
      for (const { kind, api, apiKey, versions, isUnstable: isListedUnstable } of apis) {
        if (kind.endsWith("-removed")) continue;
        const request = newer.find(apiKey, "request");
        expect([`${api}Request`, isListedUnstable]).toEqual([request.name, isUnstable(request, versions.at(-1)!)]);
      }
    });

    test("each version has exactly its changed fields", async () => {
      const { apis } = await readDiff();
      const changes = apis.filter(({ kind }) => ["version-added", "stable", "fields-changed"].includes(kind));
      expect(changes.length).toBeGreaterThan(0);
      for (const { kind, apiKey, versions, messages } of changes)
        for (const direction of DIRECTIONS) {
          const version = versions[0]!;
          const previous = kind === "fields-changed" ? version : version - 1;
          const schema = newer.find(apiKey, direction);
          const hasPrevious = kind !== "fields-changed" && contains(schema.validVersions, previous);
          const oldSchema = hasPrevious ? schema : older.find(apiKey, direction);
          const after = listFields(schema, version);
          const before = previous < 0 ? after : listFields(oldSchema, previous);
          const findDifferent = (key: keyof VersionField) =>
            after
              .filter((field) => before.some((old) => old.path === field.path && old[key] !== field[key]))
              .map(({ path }) => path);
          const becomesFlexible =
            previous >= 0 &&
            contains(schema.flexibleVersions, version) &&
            !contains(oldSchema.flexibleVersions, previous);
          const { fields = [], flexible } = messages.find((message) => message.direction === direction) ?? {};
          const listPaths = (wanted: string) => fields.filter((field) => field.kind === wanted).map(({ path }) => path);
          const kinds = ["added", "removed", "nullable", "retyped", "tagged"];
          expect([...kinds.map(listPaths), flexible === "becomes"], `${schema.name} v${version}`).toEqual([
            subtract(after, before),
            subtract(before, after),
            findDifferent("isNullable"),
            findDifferent("type"),
            findDifferent("tag"),
            becomesFlexible,
          ]);
          expect(fields.filter((field) => !kinds.includes(field.kind))).toEqual([]);
        }
    });

    test("the list has exactly the new error codes", async () => {
      const { errors } = await readDiff();
      const expected = newer.errors.filter((name) => !older.errors.includes(name) && !OTHER_NEW_NAMES.includes(name));
      expect(newer.errors).toContain("OFFSET_OUT_OF_RANGE");
      expect(errors.map(({ name }) => name).sort()).toEqual(expected.sort());
    });
  },
);
