import type { SchemaProblem } from "../error/index.ts";
import type { MessageSchema, MessageType } from "./message-schema.ts";
import { problemAt } from "./problem-at.ts";
import type { VersionRange } from "./version-range.ts";

const API_VERSIONS_KEY = 18;

/**
 * Checks schemas against each other. Each API key needs one request and one response, each metadata record key one
 * schema, and each coordinator record a key and a value. Message names must be unique. `headerVersions`
 * must fit the headers among the schemas.
 *
 * Names and record keys only have to be unique within a folder, because Kafka runs its generator once for each folder.
 * @source Kafka 4.2.0 generator, `ApiMessageTypeGenerator`, `MetadataRecordTypeGenerator`,
 * `CoordinatorRecordTypeGenerator`
 */
export function checkSchemas(schemas: readonly MessageSchema[]): SchemaProblem[] {
  const of = (wanted: MessageType): MessageSchema[] => schemas.filter(({ type }) => type === wanted);
  const problems = [
    ...schemas.flatMap(checkAlone),
    ...checkHeaderVersions(schemas, of("header")),
    ...checkPairs(of("request"), of("response"), () => ""),
    ...checkPairs(of("coordinator-key"), of("coordinator-value"), folderOf),
    ...checkUnique(of("metadata"), "apiKey", (schema) => `${folderOf(schema)} ${schema.apiKey}`),
    ...checkUnique(schemas, "name", (schema) => `${folderOf(schema)} ${schema.name}`),
  ];
  const order = new Map(schemas.map((schema, index) => [schema.source.file, index]));
  return problems.sort((a, b) => order.get(a.file)! - order.get(b.file)! || a.line - b.line || a.column - b.column);
}

/**
 * Checks that `headerVersions` name versions that these headers have, and a flexible header for a flexible body.
 * @source KAFKA-20923; KIP-511 for ApiVersions
 */
export function checkHeaderVersions(
  schemas: readonly MessageSchema[],
  headers: readonly MessageSchema[],
): SchemaProblem[] {
  return schemas.flatMap((schema) => {
    const header = headers.find(
      ({ name }) => name === (schema.type === "request" ? "RequestHeader" : "ResponseHeader"),
    );
    if (!header || schema.validVersions.isEmpty) return [];
    return (schema.headerVersions ?? []).flatMap(({ versions, headerVersion }) => {
      // The header of a removed version may be removed too.
      if (versions.highest < schema.validVersions.lowest) return [];
      const expected = findExpectedHeader(schema, versions, header, headerVersion);
      const isNew = headerVersion > header.validVersions.highest;
      const fix = isNew
        ? `; to add that version, define it in a ${header.name} in the same folder, and pass that folder`
        : "";
      const text = `expected ${expected}, got v${headerVersion}${fix}`;
      return expected ? [problemAt(schema, "headerVersions", text, versions)] : [];
    });
  });
}

/** Says which header some versions of a message need; undefined if they have such a header. */
function findExpectedHeader(
  { type, apiKey, flexibleVersions }: MessageSchema,
  versions: VersionRange,
  header: MessageSchema,
  headerVersion: number,
): string | undefined {
  if (!header.validVersions.contains(headerVersion)) return `${header.name} v${header.validVersions}`;
  if (type === "response" && apiKey === API_VERSIONS_KEY)
    return headerVersion === 0 ? undefined : `${header.name} v0 for every version of ApiVersions`;
  const flexible = versions.intersect(flexibleVersions);
  if (flexible.isEmpty || header.flexibleVersions.contains(headerVersion)) return undefined;
  return `a flexible ${header.name} (${header.flexibleVersions}) for the flexible versions ${flexible}`;
}

/** Finds properties that a schema only needs together with others. */
function checkAlone(schema: MessageSchema): SchemaProblem[] {
  const { type, name, apiKey } = schema;
  const keyed = type === "request" || type === "response" || type === "metadata";
  const problems = keyed && apiKey === undefined ? [problemAt(schema, "apiKey", `a ${type} needs an apiKey`)] : [];
  if (type === "request" && !name.endsWith("Request")) {
    problems.push(problemAt(schema, "name", `the name of a request must end in Request: ${name}`));
  }
  return problems;
}

function checkPairs(
  left: readonly MessageSchema[],
  right: readonly MessageSchema[],
  scope: (schema: MessageSchema) => string,
): SchemaProblem[] {
  const keyOf = (schema: MessageSchema): string => `${scope(schema)} ${schema.apiKey}`;
  const missing = (
    those: readonly MessageSchema[],
    others: readonly MessageSchema[],
    type: string,
  ): SchemaProblem[] => {
    const found = new Set(others.map(keyOf));
    return those
      .filter((schema) => schema.apiKey !== undefined && !found.has(keyOf(schema)))
      .map((schema) =>
        problemAt(schema, "apiKey", `${schema.name} has apiKey ${schema.apiKey}, but no ${type} has it`),
      );
  };
  const isRpc = left[0]?.type === "request" || right[0]?.type === "response";
  return [
    ...checkUnique(left, "apiKey", keyOf),
    ...checkUnique(right, "apiKey", keyOf),
    ...missing(left, right, isRpc ? "response" : "coordinator-value"),
    ...missing(right, left, isRpc ? "request" : "coordinator-key"),
  ];
}

function checkUnique(
  schemas: readonly MessageSchema[],
  property: "apiKey" | "name",
  keyOf: (schema: MessageSchema) => string,
): SchemaProblem[] {
  const first = new Map<string, MessageSchema>();
  const problems: SchemaProblem[] = [];
  for (const schema of schemas) {
    if (schema[property] === undefined) continue;
    const other = first.get(keyOf(schema));
    if (!other) first.set(keyOf(schema), schema);
    else if (property === "name") {
      problems.push(problemAt(schema, "name", `${other.source.file} already has a message ${schema.name}`));
    } else {
      const text = `the ${other.type} ${other.name} already has apiKey ${schema.apiKey}`;
      problems.push(problemAt(schema, "apiKey", text));
    }
  }
  return problems;
}

function folderOf({ source }: MessageSchema): string {
  return source.file.slice(0, source.file.lastIndexOf("/") + 1);
}
