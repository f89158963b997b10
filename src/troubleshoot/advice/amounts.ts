import { MIB, type Setting } from "./setting.ts";

/** Which way a step changes an amount. */
export type SettingDirection = "raise" | "lower";

/** How a step changes an amount. */
export interface SettingChange {
  direction: SettingDirection;
  /** Whether the reader has set the amount, and the step takes that back. Then the default is a right value too. */
  isUndo?: boolean | undefined;
}

/** The values that steps start from. A direction is missing if no step suggests a value for it. */
export type Usual = Partial<Record<SettingDirection, number>>;

/** The client settings that are amounts. */
export type AmountName =
  | "socket.connection.setup.timeout.ms"
  | "request.timeout.ms"
  | "connections.max.idle.ms"
  | "produce.timeout.ms"
  | "delivery.timeout.ms"
  | "max.block.ms"
  | "buffer.memory"
  | "linger.ms"
  | "max.request.size"
  | "transaction.timeout.ms"
  | "session.timeout.ms"
  | "heartbeat.interval.ms"
  | "max.poll.interval.ms"
  | "max.poll.records"
  | "fetch.min.bytes"
  | "fetch.max.wait.ms"
  | "max.partition.fetch.bytes";

/** The usual values of each amount, for all libraries. */
export const USUAL: Readonly<Record<AmountName, Usual>> = {
  "socket.connection.setup.timeout.ms": { raise: 30_000 },
  "request.timeout.ms": { raise: 60_000 },
  "connections.max.idle.ms": { lower: 180_000 },
  "produce.timeout.ms": { raise: 45_000 },
  "delivery.timeout.ms": { raise: 300_000 },
  "max.block.ms": { raise: 120_000 },
  // That is records. For a library that counts bytes, it doubles until it's above the default.
  "buffer.memory": { raise: 500_000 },
  "linger.ms": { raise: 100, lower: 5 },
  "max.request.size": { raise: 2 * MIB },
  "transaction.timeout.ms": { raise: 120_000, lower: 30_000 },
  "session.timeout.ms": { raise: 90_000, lower: 30_000 },
  "heartbeat.interval.ms": { lower: 1000 },
  "max.poll.interval.ms": { raise: 600_000 },
  "max.poll.records": { lower: 50 },
  "fetch.min.bytes": { lower: 1 },
  "fetch.max.wait.ms": { lower: 500 },
  "max.partition.fetch.bytes": { raise: 2 * MIB },
};

const MAX_INT32 = 2 ** 31 - 1;
/** A size only has to hold the record and its batch. A time has to allow for the next delay. */
const MARGINS = { bytes: 1.01, other: 1.5 };
/** A step doesn't go below this part of its usual value. That would cause other trouble. */
const LOWEST_SHARE = 1 / 16;

/**
 * Chooses a value that is beyond the default, and beyond the reader's own. Undefined if no value is known to be right.
 * @param seen the value that the reader's line shows
 */
export function chooseAmount(setting: Setting, usual: Usual, change: SettingChange, seen?: number): number | undefined {
  const start = usual[change.direction];
  if (start === undefined || setting.default === undefined) return undefined;
  return change.direction === "raise"
    ? raised(setting, start, change, seen)
    : lowered(setting.default, start, change, seen);
}

function raised(
  setting: Setting,
  start: number,
  { isUndo }: SettingChange,
  seen: number | undefined,
): number | undefined {
  const { unit, highest = MAX_INT32 } = setting;
  const byDefault = setting.default!;
  const isLimited = Number.isFinite(byDefault);
  if (!isLimited && seen === undefined) return undefined;
  const now = Math.max(isLimited && !isUndo ? byDefault : 0, seen ?? 0);
  if (now >= highest) return undefined;
  let value = isUndo && isLimited ? Math.max(start, byDefault) : start;
  while (value < now * (unit === "bytes" ? MARGINS.bytes : MARGINS.other)) value *= 2;
  return Math.min(value, highest);
}

function lowered(
  byDefault: number,
  start: number,
  { isUndo }: SettingChange,
  seen: number | undefined,
): number | undefined {
  let value = Math.min(start, byDefault);
  if (seen === undefined) return value < byDefault || isUndo ? value : undefined;
  const isLowEnough = (): boolean => value * MARGINS.other <= seen && (value < byDefault || isUndo === true);
  while (value > 0 && !isLowEnough()) value = Math.floor(value / 2);
  return isLowEnough() && seen > 0 && value >= Math.min(start * LOWEST_SHARE, byDefault) ? value : undefined;
}

/** Writes an amount in the language of its library: `90000`, `90 * time.Second`. */
export function amountText({ unit }: Setting, amount: number): string {
  if (unit !== "duration" || amount === 0) return String(amount);
  if (amount % 60_000 === 0) return amount === 60_000 ? "time.Minute" : `${amount / 60_000} * time.Minute`;
  return amount % 1000 === 0 ? `${amount / 1000} * time.Second` : `${amount} * time.Millisecond`;
}
