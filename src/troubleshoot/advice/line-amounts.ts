import { type SettingDirection, USUAL } from "./amounts.ts";
import type { Setting } from "./setting.ts";

const NUMBER = String.raw`\d{1,15}(?:\.\d{1,9})?`;
/** A number with a unit, but not a part of a name, an address or a time of day. */
const WITH_UNIT = new RegExp(
  String.raw`(?<![\w.-])(${NUMBER}) ?(ms|millis(?:econds?)?|s|secs?|seconds?|min|minutes?|[kmg]i?b)(?![\w-])`,
  "gi",
);
/** Go's `2m30s`, and Java's `PT2M30S`. */
const COMPOUND = new RegExp(
  String.raw`\b(?:PT|(?=\d{1,4}[hm]\d))(?:(\d{1,4})h)?(?:(\d{1,4})m)?(?:(${NUMBER})s)?(?<=[hms])\b`,
  "gi",
);
const FACTORS: readonly (readonly [RegExp, number, string])[] = [
  [/^(?:ms|milli)/i, 1, "ms"],
  [/^s/i, 1000, "ms"],
  [/^min/i, 60_000, "ms"],
  [/^k/i, 2 ** 10, "bytes"],
  [/^m/i, 2 ** 20, "bytes"],
  [/^g/i, 2 ** 30, "bytes"],
];
const TIME = /\b(\d{1,15}) ms\b/g;
const SIZE =
  /\b(\d{1,15}) bytes\b|(?:size|bytes|larger than|limit|maximum)\W{1,3}(?:(?:is|of) )?(\d{1,15})\b|\b(\d{1,15}) > \d/gi;
/** How librdkafka says how long a connection has lasted or has been idle. */
const IDLE_TIME = /\b(\d{1,15}) ms (?:since last activity|in state UP)/g;

/**
 * Returns the amount in a line that a new value has to go beyond. To raise a setting, that is the highest time or size,
 * unless the line says that it belongs to another setting. To lower one, the line has to name it.
 * @param javaName Java's name for the setting, which lines of other libraries often have too
 */
export function amountIn(
  line: string,
  setting: Setting,
  javaName: string,
  direction: SettingDirection,
): number | undefined {
  const text = inBaseUnits(line);
  const own = [setting.name, javaName].flatMap((name) => numbersIn(text, valueAfter(name)));
  if (direction === "lower") {
    const all = own.concat(javaName === "connections.max.idle.ms" ? numbersIn(text, IDLE_TIME) : []);
    return all.length > 0 ? all.reduce((a, b) => Math.min(a, b)) : undefined;
  }
  const unnamed = Object.keys(USUAL).reduce(
    (rest, name) => rest.replace(valueAfter(name), ""),
    text.replace(IDLE_TIME, ""),
  );
  const all = own.concat(setting.unit === "count" ? [] : numbersIn(unnamed, setting.unit === "bytes" ? SIZE : TIME));
  return all.length > 0 ? all.reduce((a, b) => Math.max(a, b)) : undefined;
}

/** Writes each time as `N ms`, and each size as `N bytes`. */
function inBaseUnits(line: string): string {
  return line
    .replace(/(?<![\d.:,])\d{1,3}(?:[,_]\d{3}){1,4}\b/g, (digits) => digits.replace(/\D/g, ""))
    .replace(COMPOUND, (_, hours = 0, minutes = 0, seconds = 0) => `${3600 * hours + 60 * minutes + Number(seconds)} s`)
    .replace(WITH_UNIT, (_, number: string, unit: string) => {
      const [, factor, base] = FACTORS.find(([sign]) => sign.test(unit))!;
      return `${Math.round(Number(number) * factor)} ${base}`;
    });
}

/** Finds `max.poll.interval.ms=5`, `maxPollIntervalMs: 5` and `maximum poll interval (5 ms)`. */
function valueAfter(name: string): RegExp {
  const words = name.replace(/[._]ms$/, "").split(/[._]/);
  const spelled = words.map((word) => (word === "max" ? "max(?:imum)?" : word)).join("[._ -]?");
  return new RegExp(String.raw`(?<![a-z])${spelled}(?:[._ -]?ms)?[ "'=:(]{1,4}(?:(?:is|of|to) )?(\d{1,15})\b`, "gi");
}

function numbersIn(text: string, pattern: RegExp): number[] {
  return Array.from(text.matchAll(pattern), ([, ...groups]) => Number(groups.find(Boolean)));
}
