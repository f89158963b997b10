import { isDeepStrictEqual } from "node:util";
import { type Api, defaultCatalog } from "../../core/catalog/index.ts";
import {
  type FieldLayout,
  presentFields,
  type StructLayout,
  type StructValue,
  structOf,
  type Value,
} from "../../core/layout/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";
import { entriesAt, PARTITION_KEY } from "./split-entries.ts";

const NAME_KEY = /^(?:name|topic|topicName|user)$/;
const OTHER_KEY =
  /^(?:(?:topic|group|transactional|member|groupInstance|producer)Id|key|resource(?:Type|Name)|feature|entity)$/;

/** Values next to an error that aren't the schema's defaults. @source Kafka 4.4.0, `getErrorResponse` */
const COMPANIONS: Readonly<Record<string, StructValue>> = {
  Produce: { baseOffset: -1n },
  Fetch: { highWatermark: -1n },
  OffsetFetch: { committedOffset: -1n },
  FindCoordinator: { nodeId: -1, port: -1 },
  DeleteRecords: { lowWatermark: -1n },
  InitProducerId: { producerEpoch: -1 },
  JoinGroup: { protocolName: null },
  CreateDelegationToken: {
    principalType: "User",
    principalName: "ANONYMOUS",
    tokenRequesterPrincipalType: "User",
    tokenRequesterPrincipalName: "ANONYMOUS",
    issueTimestampMs: -1n,
    expiryTimestampMs: -1n,
    maxTimestampMs: -1n,
  },
  DescribeClientQuotas: { entries: null },
};

/** If a request of these APIs fails as a whole, its entries have the error too. */
const BOTH_LEVELS = ["Metadata", "ElectLeaders", "AlterPartitionReassignments", "DescribeUserScramCredentials"];

/** Results for the requests whose arrays don't have the shape of the response's. */
const OWN_RESULTS: Readonly<Record<string, (request: StructValue, errorCode: number) => StructValue[]>> = {
  AlterReplicaLogDirs: (request, errorCode) =>
    entriesAt(request, "dirs")
      .flatMap((dir) => entriesAt(dir, "topics"))
      .map(({ name, partitions }) => ({
        topicName: name,
        partitions: (partitions as number[]).map((partitionIndex) => ({ partitionIndex, errorCode })),
      })),
  AlterUserScramCredentials: (request, errorCode) => {
    const users = [...entriesAt(request, "deletions"), ...entriesAt(request, "upsertions")].map(({ name }) => name);
    return [...new Set(users)].map((user) => ({ user, errorCode }));
  },
};

/**
 * Makes the response to a request that fails. Each array that leads to an error code mirrors the request's array and its keys.
 * Returns undefined if the response has no place for the error.
 * @param level `top` fails the whole request, as Kafka does. `entry` puts the error on the innermost entries.
 */
export function errorResponse(
  api: Api,
  version: number,
  request: StructValue,
  code: number,
  level: "top" | "entry",
): StructValue | undefined {
  const results = OWN_RESULTS[api.name]?.(request, code);
  if (results) return results.length > 0 ? { results } : undefined;
  const goesDeeper = level === "entry" || BOTH_LEVELS.includes(api.name) || (api.name === "Fetch" && version < 13);
  let errorCount = 0;
  const fill = (out: StructValue, struct: StructLayout, from: StructLayout | undefined, value: Value): StructValue => {
    const fields = presentFields(struct);
    const error = fields.find(isError);
    // The results of DescribeLogDirs are directories, which the request doesn't name.
    const arrays = from && api.name !== "DescribeLogDirs" ? presentFields(from).filter(isArray) : [];
    const before = errorCount;
    for (const field of !error || goesDeeper ? fields.filter(isArray).filter(leadsToError) : []) {
      const source = arrays.find(({ key }) => key === field.key) ?? arrays[0];
      if (!source) continue;
      const inner = structOf(field.type)!;
      const given = structOf(source.type);
      out[field.key] = entriesAt(value as StructValue, source.key).map((entry) =>
        fill(keysOf(inner, given, entry), inner, given, entry),
      );
    }
    if (!error || (level === "entry" && errorCount > before)) return out;
    errorCount++;
    return Object.assign(out, companionsOf(api, fields), { [error.key]: code });
  };
  const structAt = (name: string): StructLayout => defaultCatalog().layout(name, version).struct;
  const start = api.name === "Fetch" && version >= 7 ? { sessionId: request.sessionId ?? 0 } : {};
  const response = fill(start, structAt(api.response.name), structAt(api.request.name), request);
  return errorCount > 0 ? response : undefined;
}

/** Puts the entries of an error response into another response. They replace entries with the same keys. */
export function mergeErrors(struct: StructLayout, response: StructValue, errors: StructValue): StructValue {
  if (hasOwnError(errors)) return errors;
  for (const { key, type } of presentFields(struct).filter((field) => errors[field.key] && leadsToError(field))) {
    const inner = structOf(type)!;
    const keys = presentFields(inner).filter(isKey);
    const list = entriesAt(response, key);
    for (const entry of entriesAt(errors, key)) {
      const given = keys.map((field) => field.key).filter((name) => (entry[name] ?? ZERO_UUID) !== ZERO_UUID);
      const at = list.findIndex((other) => given.every((name) => isDeepStrictEqual(other[name], entry[name])));
      if (at < 0) list.push(entry);
      else list[at] = mergeErrors(inner, list[at]!, entry);
    }
    response[key] = list;
  }
  return response;
}

/** Whether the errors are in entries with keys. The results for ACLs only have their position. */
export function canMerge(struct: StructLayout, errors: StructValue): boolean {
  const lists = presentFields(struct).filter(leadsToError);
  return !hasOwnError(errors) && lists.every(({ type }) => presentFields(structOf(type)!).some(isKey));
}

function hasOwnError(value: StructValue): boolean {
  return Object.keys(value).some((key) => isError({ key }));
}

function companionsOf(api: Api, fields: readonly FieldLayout[]): StructValue {
  const out: StructValue = {};
  for (const field of fields) {
    const value = field.type.kind === "records" ? new Uint8Array(0) : COMPANIONS[api.name]?.[field.key];
    if (fits(field, value)) out[field.key] = value;
  }
  return out;
}

function keysOf(struct: StructLayout, from: StructLayout | undefined, entry: Value): StructValue {
  const keys = presentFields(struct).filter(isKey);
  if (!from) {
    const field = keys.find(({ makeDefault }) => typeof makeDefault() === typeof entry);
    return field ? { [field.key]: entry } : {};
  }
  const out: StructValue = {};
  for (const field of keys) {
    const source = presentFields(from).find(
      (one) => meaningOf(one) === meaningOf(field) && one.type.kind === field.type.kind,
    );
    const value = source && (entry as StructValue)[source.key];
    if (fits(field, value)) out[field.key] = value;
  }
  return out;
}

function fits({ type }: FieldLayout, value: unknown): boolean {
  return value === null ? "nullable" in type && type.nullable : value !== undefined;
}

function meaningOf({ key }: FieldLayout): string | undefined {
  return PARTITION_KEY.test(key) ? "partition" : NAME_KEY.test(key) ? "name" : OTHER_KEY.exec(key)?.[0];
}

function isKey(field: FieldLayout): boolean {
  return meaningOf(field) !== undefined;
}

function isArray({ type }: FieldLayout): boolean {
  return type.kind === "array";
}

function isError({ key }: { key: string }): boolean {
  return /errorCode$/i.test(key) && key !== "acknowledgeErrorCode";
}

function leadsToError({ type }: FieldLayout): boolean {
  const struct = structOf(type);
  return struct !== undefined && presentFields(struct).some((field) => isError(field) || leadsToError(field));
}
