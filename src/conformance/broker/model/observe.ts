import { createHash } from "node:crypto";
import { defaultCatalog } from "../../../core/catalog/index.ts";
import { presentFields, type StructLayout, structOf, type TypeLayout } from "../../../core/layout/index.ts";
import { type RecordHeader, readBatches } from "../../../core/records/index.ts";
import { joinPath } from "../../../core/trace/index.ts";
import { decodeUtf8, toHex, ZERO_UUID } from "../../../core/wire/index.ts";
import type { Body, Rows, SeriesState } from "./check.ts";

/** A response as it is compared. */
export interface Observation {
  rows: Rows;
  /** Where a row is in the response. Rows are sorted, because Kafka promises no order of topics and partitions. */
  paths: Map<string, string>;
  /** The rows of fields that are null. They are compared as if they were empty. */
  nullRows?: Set<string>;
}

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** Fields that depend on the cluster or its settings, or that are free text. `relations/` checks most of them. */
const IGNORED = words(`
  throttleTimeMs errorMessage recordErrors authorizedOperations topicAuthorizedOperations clusterAuthorizedOperations
  clusterId controllerId brokers host port rack clientHost clientId replicaNodes isrNodes offlineReplicas lastKnownElr
  eligibleLeaderReplicas replicationFactor leaderEpoch currentLeader nodeEndpoints sessionId heartbeatIntervalMs
  synonyms documentation coordinatorEpoch assignorName logAppendTimeMs`);
/** Numbers of which only the sign is certain. */
const SIGNED = words(`
  nodeId leaderId producerId generationId memberEpoch groupEpoch assignmentEpoch transactionStartTimeMs`);
/** Clients read only these fields of an entry that has an error. */
const IDENTIFYING = words("errorCode name topic index partition partitionIndex groupId key resourceName");
const SORT_FIELDS = [
  ...[...IDENTIFYING].slice(1),
  ...words("memberId topicId partitionId transactionalId groupInstanceId resourceType patternType principal operation"),
];
/** The part of a name that gives it the right coordinator or leader. */
const NEIGHBOUR_NUMBER = /(?<=^<name>-(?:neighbour\d|second))\.\d+$/;
const LONGEST_TEXT = 80;
/** No host or topic has a longer name. */
const LONGEST_NAME = 255;
/** Records have timestamps up to this far from the series' time. The broker's own are later. */
const OWN_TIMES_MS = 10_000;

/**
 * Flattens a response, which may be incomplete. Null counts as empty, except inside a record.
 * @param firstOffset records before it are dropped, as a consumer does
 */
export function observe(struct: StructLayout, body: Body, state: SeriesState, firstOffset = 0n): Observation {
  const seen: Required<Observation> = { rows: {}, paths: new Map(), nullRows: new Set() };
  const add = (key: string, path: string, text: string): void => {
    seen.rows[key] = text;
    seen.paths.set(key, path);
  };
  const addStruct = (layout: StructLayout, value: Body, key: string, path: string): void => {
    for (const { key: name, type } of presentFields(layout))
      if (value[name] !== undefined && !IGNORED.has(name) && (!value.errorCode || IDENTIFYING.has(name)))
        addValue(name, type, value[name], joinPath(key, name), joinPath(path, name));
  };
  const addValue = (name: string, type: TypeLayout, value: unknown, key: string, path: string): void => {
    if (value === null && type.kind !== "records") seen.nullRows.add(type.kind === "array" ? `${key}.length` : key);
    if (type.kind === "array") {
      const elements = ((value ?? []) as unknown[]).map((element, i) => ({ element, i, id: sortKey(element, state) }));
      add(`${key}.length`, path, String(elements.length));
      elements.sort((a, b) => (a.id < b.id ? -1 : Number(a.id > b.id)));
      for (const [n, { element, i }] of elements.entries())
        addValue(name, type.element, element, `${key}[${n}]`, `${path}[${i}]`);
    } else if (type.kind === "records") addRecords(value as Uint8Array | null, key, path);
    else if (type.kind === "struct" && value) addStruct(structOf(type)!, value as Body, key, path);
    else add(key, path, masked(name, value ?? (type.kind === "struct" ? null : ""), state));
  };
  const addRecords = (bytes: Uint8Array | null, key: string, path: string): void => {
    const found = readBatches(bytes ?? new Uint8Array(0)).batches.flatMap((batch, b) =>
      (batch.records ?? []).map((record, r) => ({ batch, record, at: `${path}[${b}]`, r })),
    );
    const wanted = found.filter(({ record }) => record.offset >= firstOffset);
    add(`${key}.length`, path, String(wanted.length));
    for (const [n, { batch, record, at, r }] of wanted.entries()) {
      const row = (name: string, place: string, value: unknown): void =>
        add(`${key}[${n}].${name}`, `${at}.${place}`, masked(name, value, state));
      row("offset", "baseOffset", record.offset);
      if (record.control) {
        row("control", `records[${r}].key`, record.control.type);
        continue;
      }
      for (const name of ["key", "value"] as const) row(name, `records[${r}].${name}`, record[name]);
      row("headers", `records[${r}].headers`, formatHeaders(record.headers));
      row("timestamp", `records[${r}].timestampDelta`, record.timestamp);
      row("compression", "attributes", batch.compression);
      row("transactional", "attributes", batch.transactional);
    }
  };
  addStruct(struct, body, "", "");
  return seen;
}

/** Returns the rows as a report shows them, with null as null. */
export function showRows({ rows, nullRows }: Observation): Rows {
  return Object.fromEntries(Object.entries(rows).map(([row, text]) => [row, nullRows?.has(row) ? "null" : text]));
}

function sortKey(element: unknown, state: SeriesState): string {
  if (typeof element !== "object" || element === null) return masked("", element, state);
  const parts = SORT_FIELDS.map((name) => masked(name, (element as Body)[name], state));
  return parts.join();
}

/** Returns the headers of a record as one text. */
export function formatHeaders(headers: readonly RecordHeader[]): string {
  return headers.map(({ key, value }) => `${key}=${value && decodeUtf8(value).text}`).join();
}

/** Returns a value as a short text. */
function formatValue(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, LONGEST_NAME));
  if (Array.isArray(value)) return `[${value.slice(0, LONGEST_TEXT).join(", ")}]`;
  if (!(value instanceof Uint8Array)) return String(value);
  const { text } = decodeUtf8(value.subarray(0, LONGEST_TEXT));
  const start = /^[ -~]*$/.test(text) ? JSON.stringify(text) : toHex(value.subarray(0, LONGEST_TEXT));
  return value.length > LONGEST_TEXT ? `${start}… (${value.length} bytes)` : start;
}

/** Returns a value as a short text. If that leaves a part out, it ends with a hash of the whole value. */
export function formatWithHash(value: unknown): string {
  const text = formatValue(value);
  if (typeof value !== "string" && !Array.isArray(value) && !(value instanceof Uint8Array)) return text;
  if (value.length <= (typeof value === "string" ? LONGEST_NAME : LONGEST_TEXT)) return text;
  const hash = createHash("sha256").update(Array.isArray(value) ? value.join() : value);
  return `${text} with SHA-256 ${hash.digest("hex").slice(0, 16)}…`;
}

function masked(name: string, value: unknown, state: SeriesState): string {
  if (value instanceof Uint8Array) return formatValue(value);
  if (typeof value === "string") {
    if (value === "" || value === ZERO_UUID) return JSON.stringify(value);
    if (name === "topicId" && value === state.secondTopic?.topicId) return "<the second topic's ID>";
    if (name === "topicId") return value === state.topicId ? "<the topic's ID>" : "<another ID>";
    if (name === "memberId" || name === "leader") return value === state.memberId ? "<our ID>" : "<another ID>";
    return JSON.stringify(value.replaceAll(state.name, "<name>").replace(NEIGHBOUR_NUMBER, "").slice(0, LONGEST_TEXT));
  }
  if (/errorCode$/i.test(name) && typeof value === "number")
    return `${defaultCatalog().findError(value)?.name ?? "unknown error"} (${value})`;
  if (SIGNED.has(name) && Number(value) >= 0) return "<0 or more>";
  if (/timestamp$|TimeMs$/i.test(name) && Number(value) > 0) {
    const after = Number(value) - state.time;
    return after >= 0 && after < OWN_TIMES_MS ? `<start + ${after} ms>` : "<another time>";
  }
  return String(value);
}

/** Returns every error code of a response, except 0. */
export function errorCodesIn(value: unknown): number[] {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    /errorCode$/i.test(key) && inner ? inner : errorCodesIn(inner),
  );
}
