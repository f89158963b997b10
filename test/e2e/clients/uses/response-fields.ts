// Finds the fields of a response that count for the recording of library outcomes.
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import type { Oddity } from "../../../../src/core/library-outcomes/index.ts";
import type { DecodedFrame } from "../../../../src/core/protocol/index.ts";

const ERROR_CODE = /[eE]rrorCode$/;

/** One occurrence of a field, or one entry of a list of numbers. */
export interface ResponseField {
  /** Entries of a list share their path: `Metadata.brokers.rack`. */
  path: string;
  value: unknown;
  oddity: Oddity | undefined;
  /** The name of the topic setting that the field describes, if it is in a list of settings. */
  setting: string | undefined;
  set(value: unknown): void;
}

/** Removes the topics and groups of other runs, as if this run had the broker to itself. */
export function hideOtherRuns(response: DecodedFrame, ownName: string): void {
  const body: Body = response.body;
  if (response.api.name === "Metadata")
    body.topics = body.topics.filter(({ name, errorCode }: Body) => name === ownName || errorCode !== 0);
  if (response.api.name === "ListGroups") body.groups = body.groups.filter(({ groupId }: Body) => groupId === ownName);
}

/** Lists all fields but the error codes. ApiVersions and responses with an error have none that count. */
export function listResponseFields({ api, body }: DecodedFrame): ResponseField[] {
  if (api.name === "ApiVersions") return [];
  const fields = [...walkFields(body, api.name, undefined)];
  const hasError = fields.some(({ path, value }) => ERROR_CODE.test(path) && value !== 0);
  return hasError ? [] : fields.filter(({ path }) => !ERROR_CODE.test(path));
}

export function isNumeric(value: unknown): value is number | bigint {
  return typeof value === "number" || typeof value === "bigint";
}

function* walkFields(parent: Body, parentPath: string, setting: string | undefined): Iterable<ResponseField> {
  const isList = Array.isArray(parent);
  for (const [key, value] of Object.entries(parent)) {
    if (key === "unknownTaggedFields") continue;
    const path = isList ? parentPath : `${parentPath}.${key}`;
    if (!isList || isNumeric(value))
      yield { path, value, oddity: findOddity(value), setting, set: (changed) => Reflect.set(parent, key, changed) };
    if (typeof value === "object" && value !== null && !(value instanceof Uint8Array))
      yield* walkFields(value, path, isList && path.endsWith(".configs") ? value.name : setting);
  }
}

function findOddity(value: unknown): Oddity | undefined {
  if (value === null) return "null";
  if (isNumeric(value)) return value < 0 ? "negative" : undefined;
  return (value as { length?: number } | undefined)?.length === 0 ? "empty" : undefined;
}
