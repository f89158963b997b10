import type { DecodedFrame } from "../../core/protocol/index.ts";
import { createByteFinder } from "./byte-finder.ts";
import type { CheckStep, KafkaBehaviour, Rows } from "./check.ts";
import type { BrokerReply, ReplyFault } from "./exchange.ts";
import type { KafkaResponse } from "./expectations.ts";
import type { Observation } from "./observe.ts";
import type { Relation } from "./relations/claims.ts";

/** The row that says whether a response came. */
export const OUTCOME = "(outcome)";
/** Its value if one did. */
export const RESPONDED = "a response";
/** Its value if the broker is gone. */
export const CRASHED = "no broker";
/** Its value if the broker keeps the connection open, and sends nothing. */
export const SILENT = "silence";
/** The row that says whether a Fetch request without enough records took its time. */
export const HAS_WAITED = "(has waited)";
/** The row that says whether a client without a login got what it asked for. */
export const SERVED = "(serves the request)";

/** The outcome of a check. */
export interface CheckResult {
  id: string;
  result: "pass" | "fail" | "absent" | "skipped";
  api?: string;
  version?: number;
  /** Why it didn't pass. */
  reason?: string;
  /** Whether it is skipped on purpose: by you, or because kwire never sends it. */
  isIntended?: boolean;
  failure?: CheckFailure;
  /** The request whose response was judged, if kwire can decode it. */
  request?: DecodedFrame | undefined;
}

/** Where a check failed. */
export interface CheckFailure extends Difference {
  /** The requests in words. */
  sent: string;
  rule: KafkaBehaviour;
  address: string;
  /** All frames that were sent. */
  request: Uint8Array;
  split: number | undefined;
  response: Uint8Array | undefined;
  kafka: KafkaResponse | undefined;
  rows: Rows;
  /** Whether the request had the same effect as on Kafka, although a field is wrong. */
  hasDoneItsWork: boolean;
  /** Whether the step waited in vain for what Kafka does later. */
  isOverdue?: boolean;
  step: CheckStep;
}

/** The first thing that is wrong in a reply. */
export interface Difference {
  reason: string;
  field: string | undefined;
  byteOffset: number | undefined;
  /** The key of its row. */
  row: string | undefined;
  /** Undefined if the response can be read, but has another value. */
  fault: ReplyFault["kind"] | undefined;
  /** What the value breaks, if it is held against the run and not against a recording. */
  relation?: Relation;
}

/** Compares a reply with Kafka's. A field may have its value from any release, because releases between them mix both. */
export function differenceOf(reply: BrokerReply, seen: Observation, expected: readonly Rows[]): Difference | undefined {
  if (!reply.fault) return wrongValue(reply, seen, expected);
  const { kind, reason, field, byteOffset = createByteFinder(reply.frame)(field) } = reply.fault;
  const value = kind === "content" ? wrongValue(reply, seen, expected) : undefined;
  // If Kafka returns an error, it doesn't matter what is wrong with the records.
  if (value && /errorCode$/i.test(value.row!)) return value;
  return { reason, field, byteOffset, row: field, fault: kind };
}

function wrongValue(
  reply: BrokerReply,
  { rows, paths }: Observation,
  expected: readonly Rows[],
): Difference | undefined {
  // Missing rows come last, because a wrong length or error code explains them better.
  const missing = Object.keys(expected[0] ?? {}).filter((row) => !(row in rows) && expected.every((one) => row in one));
  for (const row of [...Object.keys(rows), ...missing]) {
    const got = rows[row] ?? "no such field";
    const values = [...new Set(expected.flatMap((one) => one[row] ?? []))];
    if (values.length === 0 || values.includes(got)) continue;
    const field = paths.get(row);
    const unit = row.endsWith(".length") ? "a length of " : "";
    const place = field || row === OUTCOME ? "" : `${row}: `;
    const reason = `${place}expected ${unit}${values.join(" or ")}, got ${got}`;
    return { reason, field, byteOffset: createByteFinder(reply.frame)(field), row, fault: undefined };
  }
  return undefined;
}
