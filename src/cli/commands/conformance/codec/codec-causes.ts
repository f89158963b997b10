import { formatVersions } from "../../../../core/catalog/index.ts";
import { groupsOf, type Some } from "../../../../core/collections/index.ts";
import { joinPath } from "../../../../core/trace/index.ts";
import { type CodecResult, groupByCause } from "../../../../live/codec-checks/index.ts";
import type { AdapterCheck, AdapterRun } from "../adapter-run.ts";
import type { ConformanceFlags } from "../flags.ts";
import { commandLine } from "../repeat-command.ts";

/** With more messages, a cause's patterns cover all messages. */
const MAX_NAMED_MESSAGES = 4;

/** The result of a vector, with what the command adds. */
export type CodecCheck = CodecResult & AdapterCheck;

/** The results of a codec. */
export type CodecRun = AdapterRun<CodecCheck>;

/** Failures or notes that seem to have one cause. The details are those of its smallest vector. */
export interface CodecCause {
  /** The smallest vector is the first. */
  checks: Some<CodecCheck>;
  bytes: Uint8Array;
  field: string | undefined;
  /** The field's position in `bytes`. */
  byteOffset: number | undefined;
  /** `FetchResponse v4-11`. */
  messages: string[];
  /** Lines for the file of known failures. */
  patterns: string[];
  /** Repeats the smallest vector. */
  command: string;
}

/** Returns the causes of new failures, of notes, and then of known failures. */
export function findCauses({ checks, adapter }: CodecRun, flags: ConformanceFlags): CodecCause[] {
  const given = { "--schemas": flags.schemas, "--add-schemas": flags.addSchemas, "--release": flags.release };
  const catalogFlags = Object.entries(given).flatMap(([flag, value]) => (value === undefined ? [] : [flag, value]));
  const isKnownFailure = ({ isKnown, result }: CodecCheck): boolean => isKnown && result === "fail";
  return [checks.filter((check) => !isKnownFailure(check)), checks.filter(isKnownFailure)]
    .flatMap((results) => groupByCause(results, checks))
    .map((group) => {
      const [{ id, set, vector, deviation }] = group;
      const { bytes } = vector.makeSample();
      const field = deviation!.path || vector.path || undefined;
      return {
        checks: group,
        bytes,
        field,
        byteOffset:
          (deviation!.path ? set.locate(bytes, deviation!.path) : undefined) ?? findFirstChange(group[0], bytes),
        messages: groupsOf(group, (check) => check.set.schema).map(nameVersions),
        patterns: makePatterns(group),
        command: commandLine(["conformance", "--codec", ...catalogFlags, "--only", id, "--", ...adapter]),
      };
    });
}

function findFirstChange({ set, vector }: CodecCheck, bytes: Uint8Array): number | undefined {
  if (vector.change === "plain" || set.type === "records") return undefined;
  if (vector.fieldType) return set.locate(bytes, vector.path);
  if (vector.change === "invalid-truncated") return bytes.length;
  return vector.change === "newer-version" ? 0 : set.locate(bytes, joinPath(vector.path, "unknownTaggedFields"));
}

function nameVersions(checks: Some<CodecCheck>): string {
  const versions = [...new Set(checks.map(({ set }) => set.version))].sort((a, b) => a - b);
  return `${checks[0].set.schema} v${formatVersions(versions)}`;
}

/** Puts a `*` where the IDs differ. */
function makePatterns(checks: readonly CodecCheck[]): string[] {
  const namesMessages = new Set(checks.map(({ set }) => set.schema)).size <= MAX_NAMED_MESSAGES;
  // A failed plain vector skips its whole version, so a wildcard would hide other broken versions.
  if (checks[0]!.vector.change === "plain") return checks.map(({ id }) => id);
  const patterns = groupsOf(
    checks,
    ({ set, vector }) => `${namesMessages ? set.schema : set.api !== undefined} ${vector.change}`,
  ).map((similar) => {
    const ids = similar.map(({ id }) => id.split("/"));
    const parts = ids[0]!.map((part, index) => (ids.every((other) => other[index] === part) ? part : "*"));
    return parts
      .join("/")
      .replace(/\*(\/\*)+/g, "*")
      .replace(/\/\*$/, "");
  });
  return [...new Set(patterns)];
}
