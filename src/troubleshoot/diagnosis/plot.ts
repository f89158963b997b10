import { amount, amountOf } from "../../core/text/index.ts";
import type { Picture, PictureLine } from "./picture.ts";

/** A picture with its scales and colours, ready to be drawn. */
export interface Plot {
  title: string;
  /** The length of the time axis. */
  seconds: number;
  /** The lowest and the highest `y`. */
  range: [number, number];
  ticks: { y: number; text: string }[];
  /** Whether dots are joined. Times aren't: a stall would look like a slow rise. */
  isJoined: boolean;
  /** Whether each line has a lane of its own, which its tick names. */
  hasLanes: boolean;
  lines: (Pick<PictureLine, "label" | "fields"> & {
    colour: string;
    dash: number[];
    /** Whether a value holds until the next one. */
    hasSteps: boolean;
    dots: Dot[];
    path: Corner[];
  })[];
  /** The area between a group's commits and the end of the partition. */
  lag: { colour: string; corners: Corner[] } | undefined;
}

/** A place in a plot. */
export type Corner = Pick<Dot, "x" | "y">;

/** A point of a plot. */
export interface Dot {
  /** Seconds since the start of the traffic. */
  x: number;
  y: number;
  value: number;
  /** The value in words: `generation 7`. */
  text: string;
  /** A few characters to draw above it. Usually empty. */
  tag: string;
  /** Number of the point's exchange. 0 means that it has no exchange. */
  exchange: number;
}

/** Each has a contrast of 3:1 or more on the light and on the dark background. */
const COLOURS = ["#d9480f", "#3b7ddd", "#2b9348", "#b058c9", "#0c8f9c", "#a87b00", "#d6457f", "#7d838c"];
/** Lines often have the same values. Dashes keep the lower ones visible. */
const DASHES = [[], [8, 4], [2, 4], [10, 4, 2, 4]];
/** Lines stay readable on the area of the lag. */
export const LAG_OPACITY = 0.15;
/** A member's line is this high in its lane while it's in the group. */
const IN_GROUP = 0.45;

/** Lays out a picture. `start` and `end` are the times of the traffic. */
export function plotOf({ title, unit, lines: all }: Picture, { start, end }: { start: number; end: number }): Plot {
  const seconds = Math.max(end - start, 0.001);
  const hasLanes = unit === "generation";
  const drawn = all.filter(({ points }) => points.length > 0);
  const lines = drawn.map(({ label, fields, points, role }, i) => {
    const lane = drawn.length - 1 - i;
    const dots = points.map(([time, value, exchange]): Dot => {
      const x = Math.min(Math.max(time - start, 0), seconds);
      const hasTag = hasLanes && value >= 0;
      const y = hasLanes ? lane + (value < 0 ? 0 : IN_GROUP) : value;
      return { x, y, value, text: textOf(unit, value), tag: hasTag ? String(value) : "", exchange };
    });
    const lasts = unit === "count" || role === "commit";
    return {
      label,
      fields,
      hasSteps: hasLanes || lasts,
      // The last point of a member only says how long its line is.
      dots: hasLanes ? dots.filter(({ exchange }) => exchange > 0) : dots,
      path: [
        ...(unit === "count" ? [{ x: 0, y: 0 }] : []),
        ...dots,
        ...(lasts ? [{ x: seconds, y: dots.at(-1)!.y }] : []),
      ],
      colour: COLOURS[i % COLOURS.length]!,
      dash: hasLanes ? [] : DASHES[i % DASHES.length]!,
    };
  });
  const values = lines.flatMap(({ dots }) => dots.map(({ y }) => y));
  const least = values.reduce((a, b) => Math.min(a, b), values[0] ?? 0);
  const most = values.reduce((a, b) => Math.max(a, b), 0);
  const ticks = hasLanes
    ? lines.map(({ label }, i) => ({ y: lines.length - 1 - i + IN_GROUP, text: label }))
    : roundNumbers(unit === "offset" ? least : 0, most, 1).map((y) => ({
        y,
        text: unit === "ms" ? textOf(unit, y) : amount(y),
      }));
  const [ends, commits] = ["end", "commit"].map((role) => lines[drawn.findIndex((line) => line.role === role)]);
  const corners = ends && commits ? areaBetween(ends.path, commits.path) : [];
  return {
    title: hasLanes ? `${title}. A line drops while its member is out.` : title,
    seconds,
    range: hasLanes ? [-0.2, lines.length - 0.3] : [ticks[0]!.y, ticks.at(-1)!.y],
    ticks,
    isJoined: unit !== "ms",
    hasLanes,
    lines,
    lag: corners.length > 0 ? { colour: commits!.colour, corners } : undefined,
  };
}

/** Returns the corners of the area below a line and above a line with steps, for the time in which both are known. */
function areaBetween(upper: readonly Corner[], steps: readonly Corner[]): Corner[] {
  const lowAt = (x: number): number => steps.findLast((step) => step.x <= x)!.y;
  const top = upper.filter(({ x }) => x >= steps[0]!.x).map(({ x, y }) => ({ x, y: Math.max(y, lowAt(x)) }));
  if (top.length < 2) return [];
  const [from, to] = [top[0]!.x, top.at(-1)!.x];
  const risers = steps.flatMap(({ x, y }, i) =>
    x > from && x < to
      ? [
          { x, y: steps[i - 1]!.y },
          { x, y },
        ]
      : [],
  );
  return [...top, { x: to, y: lowAt(to) }, ...risers.reverse(), { x: from, y: lowAt(from) }];
}

/** Returns the points of a line whose tags have room, if a tag is so many seconds wide. */
export function withTags(dots: readonly Dot[], width: number): Dot[] {
  const chosen: Dot[] = [];
  for (const dot of dots) if (dot.tag && dot.x >= (chosen.at(-1)?.x ?? -width) + width) chosen.push(dot);
  return chosen;
}

/** Returns two to six round numbers that span a range. */
export function roundNumbers(least: number, most: number, minStep: number): number[] {
  // Beyond 2^53, neighbours would be the same number.
  const rough = Math.max((most - least) / 4, minStep, most / 2 ** 50);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const first = Math.floor(least / step);
  return Array.from({ length: Math.max(Math.ceil(most / step) - first, 1) + 1 }, (_, i) => (first + i) * step);
}

function textOf(unit: Picture["unit"], value: number): string {
  if (unit === "generation") return value < 0 ? "out of the group" : `generation ${value}`;
  if (unit === "record" || unit === "member") return amountOf(value, unit);
  return { offset: `offset ${amount(value)}`, ms: `${amount(value)} ms`, count: `${amount(value)} so far` }[unit];
}
