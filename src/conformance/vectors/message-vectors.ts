import { API_KEYS, type Catalog, type Direction, defaultCatalog, headerVersionOf } from "../../core/catalog/index.ts";
import { decode, encode, TAGGED_FIELDS } from "../../core/codec/index.ts";
import type { FieldLayout, MessageLayout, StructValue } from "../../core/layout/index.ts";
import { findingOf, joinPath, type Node, pathOf, walk } from "../../core/trace/index.ts";
import { changeBytes } from "./byte-changes.ts";
import { CHANGES } from "./changes.ts";
import { PlainValues } from "./plain-values.ts";
import { changeStruct } from "./value-changes.ts";
import type { Vector, VectorSample, VectorSet } from "./vector.ts";

type UnnamedVector = Omit<Vector, "id" | "ruleId">;

/** For each version of the request header, a request that has it. Readers choose the header's version by these fields. */
const HEADER_USERS: readonly StructValue[] = [
  { requestApiKey: API_KEYS.ControlledShutdown, requestApiVersion: 0 },
  { requestApiKey: API_KEYS.Fetch, requestApiVersion: 4 },
  { requestApiKey: API_KEYS.Fetch, requestApiVersion: 12 },
];
const FUTURE_VERSION = 99;

/** Returns the vectors of a message at one version. */
export function makeMessageVectors(catalog: Catalog, name: string, version: number): VectorSet {
  const startsWithVersion = /^ConsumerProtocol(Subscription|Assignment)$/.test(name);
  const layout = startsWithVersion ? prependVersion(catalog.layout(name, version)) : catalog.layout(name, version);
  const fixed = startsWithVersion ? { version } : (name === "RequestHeader" && HEADER_USERS[version]) || {};
  const values = new PlainValues(catalog, layout);
  const plainValue = { ...values.makeStruct(layout.struct), ...fixed };
  const toSample = (value: StructValue): VectorSample => ({ bytes: encode(layout, value), value });
  const plain = toSample(plainValue);
  const vectors: UnnamedVector[] = [{ change: "plain", path: "", makeSample: () => plain }];
  for (const { change, path, fieldType, make } of changeStruct(layout.struct, plainValue, "", values))
    if (!Object.hasOwn(fixed, path))
      vectors.push({ change, path, fieldType, makeSample: () => toSample(make(values.copy()) as StructValue) });
  if (startsWithVersion && version === catalog.newestVersion(name)) {
    const { bytes, value } = toSample({ ...plainValue, version: FUTURE_VERSION });
    vectors.push({
      change: "newer-version",
      path: "",
      makeSample: () => ({ bytes: Uint8Array.from([...bytes, 1, 2, 3]), value }),
    });
  }
  const { type } = layout.schema;
  const api = catalog.apiOf(layout.schema);
  const id = api ? `${api.name}/v${version}/${type}` : `${name}/v${version}`;
  return {
    id,
    schema: name,
    type,
    version,
    api,
    struct: layout.struct,
    startsWithVersion,
    header: encodeHeader(catalog, layout),
    vectors: vectors.concat(changeBytes(layout, plain)).map((vector) => ({
      change: vector.change,
      path: vector.path,
      fieldType: vector.fieldType,
      makeSample: vector.makeSample,
      id: `${id}/${vector.change}${vector.path && `/${formatFieldId(vector)}`}`,
      ruleId: chooseRule(vector, layout),
    })),
    read: (bytes) => decode(layout, bytes, { trace: false }),
    locate: (bytes, path) => locateNode(layout, bytes, (_, nodePath) => nodePath === path),
    locateUnorderedTag: (bytes) => locateNode(layout, bytes, (node) => findingOf(node, "unordered-tag") !== undefined),
  };
}

/** An array and its string can both be empty, so the string ends in `.0`. */
function formatFieldId({ path, fieldType }: UnnamedVector): string {
  return (fieldType ? path.replace(/\[0\]$/, ".0") : path).replaceAll("[0]", "");
}

function chooseRule({ change, fieldType: type }: UnnamedVector, { schema }: MessageLayout): string {
  const [ruleId] = CHANGES[change];
  const hasPlainLength = type !== undefined && "length" in type && type.length !== "uvarint";
  if (ruleId === "compact-length" && hasPlainLength) return "bytes-int32";
  if (ruleId === "unknown-tags" && schema.type === "header") return "header-tags";
  if (change === "null" && type?.kind === "struct" && type.presence === "int8") return "nullable-struct";
  if (change === "max" && type?.kind === "int64") return "int64-exact";
  return change === "tagged" && type?.kind === "array" ? "tagged-array" : ruleId;
}

/** The schemas of subscriptions and assignments leave out the version that their bytes start with. */
function prependVersion(layout: MessageLayout): MessageLayout {
  const { struct } = layout;
  const names = { name: "Version", key: "version", schemaPath: "Version", typeName: "int16" };
  const field: FieldLayout = { ...struct.fields[0]!, ...names, type: { kind: "int16" }, makeDefault: () => 0 };
  return {
    ...layout,
    struct: { ...struct, fields: [field, ...struct.fields], allFields: [field, ...struct.allFields] },
  };
}

function encodeHeader(catalog: Catalog, { schema, version }: MessageLayout): Uint8Array | undefined {
  const api = catalog.apiOf(schema);
  if (!api) return undefined;
  const isRequest = schema.type === "request";
  const name = isRequest ? "RequestHeader" : "ResponseHeader";
  const headerVersion = headerVersionOf(catalog, api, schema.type as Direction, version);
  // A fork's folder needn't have the headers.
  const layout = (catalog.versions(name).includes(headerVersion) ? catalog : defaultCatalog()).layout(
    name,
    headerVersion,
  );
  const request = { requestApiKey: api.apiKey, requestApiVersion: version, clientId: "kwire" };
  return encode(layout, { correlationId: 1, ...(isRequest && request) });
}

function locateNode(
  layout: MessageLayout,
  bytes: Uint8Array,
  isWanted: (node: Node, path: string) => boolean,
): number | undefined {
  let start: number | undefined;
  walk(decode(layout, bytes).root, (node, above) => {
    const key = node.of === TAGGED_FIELDS ? "unknownTaggedFields" : undefined;
    if (isWanted(node, joinPath(pathOf(above, node), key))) start ??= node.start;
  });
  return start;
}
