import { createHash } from "node:crypto";
import type { CheckSeries, CheckStep, MakeFrame } from "../../../../src/conformance/broker/model/check.ts";
import { readBatches } from "../../../../src/core/records/index.ts";
import { LATER_STATES, listResponses, STATE, STATES } from "./situations.ts";

/** For each series, a hash of its own keys, and for each step `NAME REQUEST RULE FLAGS FUNCTIONS`, all hashed but the name. */
export type Fingerprints = Record<string, string[]>;

/** What the hashes of a step cover, in their order. */
export const PARTS = ["request", "rule, text or page", "versions or flags", "handling of responses"];

/** Compressed bytes depend on the version of Node, so only their content counts. */
function describeRecords(bytes: Uint8Array): unknown {
  const { batches } = readBatches(bytes);
  if (batches.every(({ compression }) => compression === "none")) return bytes;
  return batches.map(({ magic, compression, records = [] }) => [
    magic,
    compression,
    records.map(({ offset, timestamp, key, value, headers }) => [offset, timestamp, key, value, headers]),
  ]);
}

function formatValue(value: unknown): string {
  if (value instanceof Uint8Array) return createHash("sha256").update(value).digest("hex");
  if (Array.isArray(value)) return `[${value.map(formatValue)}]`;
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null || value instanceof RegExp) return String(value);
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  const texts = fields.map(([key, field]) => {
    const isRecords = key === "records" && field instanceof Uint8Array;
    return `${key}:${formatValue(isRecords ? describeRecords(field) : field)}`;
  });
  return `{${texts.sort()}}`;
}

function hash(value: unknown): string {
  return createHash("sha256").update(formatValue(value)).digest("base64url").slice(0, 4);
}

function listRequests({ api, body, connection, sendTo }: CheckStep): unknown[] {
  const describeFrame: MakeFrame = (change) => Buffer.from(`8 bytes ${formatValue(change ?? {})}`);
  const frames =
    connection?.kind === "frames" && [0, 4].map((version) => connection.frames(describeFrame, version, STATE));
  // Batches take long to write, and the states have the same producer.
  const states = api === "Produce" ? [STATE] : STATES;
  return [frames, ...states.map((state) => [body(state), typeof sendTo === "function" && sendTo(state)])];
}

/** Returns what each function of a step gives for each state and response. */
export function listResults(step: CheckStep): Record<string, unknown[]> {
  const { until, keep, facts, findExemption, findMissingFeature } = step;
  const select = typeof step.only === "function" ? step.only : undefined;
  const responses = listResponses(step.api);
  const results: Record<string, unknown[]> = findMissingFeature ? { lack: STATES.map(findMissingFeature) } : {};
  for (const [key, read] of Object.entries({ until, keep, select, facts, findExemption })) {
    const states = read === facts || read === findExemption ? [...STATES, ...LATER_STATES] : STATES;
    if (read) results[key] = states.flatMap((state) => responses.map((response) => read(response, state)));
  }
  return results;
}

function describeStep(step: CheckStep): string {
  const { name, rule, text, page, alternatives = [], stopsSeries = false, ...flags } = step;
  const others = alternatives.map((changes) => describeStep({ ...step, ...changes, alternatives: [] }));
  const parts = [listRequests(step), [rule, text, page], [flags, stopsSeries, others], listResults(step)];
  return `${name} ${parts.map(hash).join(" ")}`;
}

/** Returns the fingerprints of series. `performance.now` must return `NOW`. */
export function takeFingerprints(allSeries: readonly CheckSeries[]): Fingerprints {
  const fingerprints: Fingerprints = {};
  // The number of a series is in the name of its topic, and two series can have the same ID.
  // released.test.ts compares the three other keys with the ID.
  for (const [
    number,
    { steps, kind: _kind, measuresTime: _time, hasPlainWrites: _writes, ...series },
  ] of allSeries.entries())
    fingerprints[`${number} ${series.id}`] = [hash(series), ...steps.map(describeStep)];
  return fingerprints;
}

/** Returns the text of `fingerprints.txt`, with a line for each series. */
export function formatFingerprints(fingerprints: Fingerprints): string {
  const lines = Object.entries(fingerprints).map(([series, steps]) => `${[series, ...steps].join(", ")}\n`);
  return lines.join("");
}
