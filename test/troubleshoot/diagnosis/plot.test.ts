import { describe, expect, test } from "vitest";
import { escapeMarkup } from "../../../src/core/error/index.ts";
import { type Dot, type Picture, plotHtml, plotOf, withTags } from "../../../src/troubleshoot/diagnosis/index.ts";
import { roundNumbers } from "../../../src/troubleshoot/diagnosis/plot.ts";
import { Occurrences } from "../../../src/troubleshoot/ledger/measures/occurrences.ts";
import type { Point } from "../../../src/troubleshoot/ledger/measures/point.ts";
import { Sample } from "../../../src/troubleshoot/ledger/measures/sample.ts";
import { Series } from "../../../src/troubleshoot/ledger/measures/series.ts";
import { range } from "./script.ts";

/** Plots lines over the seconds 100 to 110. A line is written as `time value exchange, …`. */
function plot(unit: Picture["unit"], ...texts: string[]) {
  const pointsOf = (text: string) =>
    text ? text.split(", ").map((point) => point.split(" ").map(Number) as Point) : [];
  const lines = texts.map((text, i) => ({ label: `line ${i}`, fields: ["field"], points: pointsOf(text) }));
  return plotOf({ title: "Title", unit, lines }, { start: 100, end: 110 });
}
const places = (dots: readonly Pick<Dot, "x" | "y">[]): string => dots.map(({ x, y }) => `${x} ${y}`).join(", ");

describe("a plot", () => {
  test("of offsets spans only its values, and keeps points inside the traffic's time", () => {
    const { lines, ...scales } = plot("offset", "99 1210 1, 104 1300 2", "", "111 1390 3");
    expect(scales).toEqual({
      title: "Title",
      seconds: 10,
      range: [1200, 1400],
      ticks: [1200, 1250, 1300, 1350, 1400].map((y) => ({ y, text: `1,${y - 1000}` })),
      isJoined: true,
      hasLanes: false,
    });
    expect(lines.map(({ label, path, hasSteps }) => [label, places(path), hasSteps])).toEqual([
      ["line 0", "0 1210, 4 1300", false],
      ["line 2", "10 1390", false],
    ]);
    expect(lines[1]!.dots).toEqual([{ x: 10, y: 1390, value: 1390, text: "offset 1,390", tag: "", exchange: 3 }]);
  });

  test("draws a commit up to the end of the traffic, and shades the lag", () => {
    const line = (role: "end" | "commit", ...points: Point[]) => ({ label: role, fields: [], role, points });
    const end = line("end", [100, 0, 1], [102, 20, 2], [109, 90, 3]);
    const commit = line("commit", [101, 5, 4], [103, 23, 5]);
    const drawn = plotOf({ title: "", unit: "offset", lines: [end, commit] }, { start: 100, end: 110 });
    expect(drawn.lines.map(({ path, hasSteps }) => [places(path), hasSteps])).toEqual([
      ["0 0, 2 20, 9 90", false],
      ["1 5, 3 23, 10 23", true],
    ]);
    expect(places(drawn.lag!.corners)).toBe("2 20, 9 90, 9 23, 3 23, 3 5, 2 5");
    expect(plotHtml(drawn)).toContain("</svg> Lag</li>");
  });

  test("of milliseconds starts at 0", () => {
    const { ticks, lines } = plot("ms", "101 1500.4 1");
    expect(ticks.map(({ text }) => text)).toEqual(["0 ms", "500 ms", "1,000 ms", "1,500 ms", "2,000 ms"]);
    expect(lines[0]!.dots[0]!.text).toBe("1,500 ms");
  });

  test("of a count has steps from 0 to the end of the traffic", () => {
    const { lines, ticks } = plot("count", "102 1 0, 105 2 7");
    expect([lines[0]!.hasSteps, places(lines[0]!.path), ticks.map(({ y }) => y)]).toEqual([
      true,
      "0 0, 2 1, 5 2, 10 2",
      [0, 1, 2],
    ]);
    expect(lines[0]!.dots.map(({ text }) => text)).toEqual(["1 so far", "2 so far"]);
  });

  test("of generations has no lane for a member without points", () => {
    expect(plot("generation", "101 0 1", "", "103 7 3").lines.map(({ path }) => places(path))).toEqual([
      "1 1.45",
      "3 0.45",
    ]);
  });

  test("of generations has a lane for each member, the first one at the top", () => {
    const { lines, ...scales } = plot("generation", "101 0 1, 102 -1 2, 109 -1 0", "103 7 3");
    expect(scales).toEqual({
      title: "Title. A line drops while its member is out.",
      seconds: 10,
      range: [-0.2, 1.7],
      ticks: [
        { y: 1.45, text: "line 0" },
        { y: 0.45, text: "line 1" },
      ],
      isJoined: true,
      hasLanes: true,
    });
    expect(lines.map(({ path, dash, hasSteps }) => [places(path), dash, hasSteps])).toEqual([
      ["1 1.45, 2 1, 9 1", [], true],
      ["3 0.45", [], true],
    ]);
    expect(lines[0]!.dots.map(({ text, tag }) => [text, tag])).toEqual([
      ["generation 0", "0"],
      ["out of the group", ""],
    ]);
  });

  test("has eight colours and four dashes", () => {
    const { lines } = plot("ms", ...range(9).map(() => "101 1 1"));
    const firstWithSame = (values: string[]): number[] => values.map((value) => values.indexOf(value));
    expect(firstWithSame(lines.map(({ colour }) => colour))).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 0]);
    expect(firstWithSame(lines.map(({ dash }) => dash.join()))).toEqual([0, 1, 2, 3, 0, 1, 2, 3, 0]);
  });

  test("without points or time still has axes", () => {
    expect(plotOf({ title: "", unit: "ms", lines: [] }, { start: 5, end: 5 })).toMatchObject({
      seconds: 0.001,
      range: [0, 1],
    });
  });

  test.each([
    [0, 4, 1, [0, 1, 2, 3, 4]],
    [0, 5, 1, [0, 2, 4, 6]],
    [0, 9, 1, [0, 5, 10]],
    [0, 21, 1, [0, 10, 20, 30]],
    [19, 26, 1, [18, 20, 22, 24, 26]],
    [7, 7, 1, [7, 8]],
    [0, 1, 0.001, [0, 0.5, 1]],
  ])("the ticks from %i to %i, at least %f apart, are %j", (least, most, step, ticks) => {
    expect(roundNumbers(least, most, step)).toEqual(ticks);
  });

  test("ticks differ at the highest offsets too", () => {
    const [low, high] = roundNumbers(2 ** 62, 2 ** 62, 1);
    expect(high).toBeGreaterThan(low!);
  });

  test("leaves out tags that would overlap", () => {
    const { dots } = plot("generation", "100 1 1, 101.5 2 2, 102 3 3, 104 -1 4, 105 4 5").lines[0]!;
    expect(withTags(dots, 2).map(({ tag }) => tag)).toEqual(["1", "3", "4"]);
  });
});

describe("a plot as HTML", () => {
  const all = (html: string, pattern: RegExp): string[] =>
    [...html.matchAll(pattern)].map((match) => match.slice(1).join(" "));
  const PATHS = /<path d="(M[\d.]+ \d+[LH][^"]*)"/g;

  // Values run from pixel 194 up to 20, and times from 2 % to 98 %.
  test("has its lines, points and scales in the same places", () => {
    const html = plotHtml(plot("offset", "100 0 0, 105 1 4, 110 2 9", "100 2 1, 110 0 2"));
    expect(all(html, PATHS)).toEqual(["M2.00 194L50.00 107L98.00 20", "M2.00 20L98.00 194"]);
    expect(all(html, /<circle cx="(.*?)" cy="(.*?)".*?<title>(.*?)</g).slice(0, 3)).toEqual([
      "2.00% 194 offset 0",
      "50.00% 107 offset 1, exchange 4",
      "98.00% 20 offset 2, exchange 9",
    ]);
    expect(all(html, /<line x2="100%" y1="(\d+)" y2="(\d+)"/g)).toEqual(["194 194", "107 107", "20 20"]);
    expect(all(html, /<text y="(\d+)"[^>]*>(.*?)</g)).toEqual(["102 1", "15 2"]);
    expect(all(html, /<text x="([^"]*)" dx="4" y="216"[^>]*>(.*?)</g)).toEqual(["2.00% 0 s", "50.00% 5 s"]);
    expect(all(html, /<li>.*?dasharray="(.*?)".*?<\/svg> (.*?)</g)).toEqual(["none line 0", "8 4 line 1"]);
  });

  test("draws a count in steps", () => {
    expect(all(plotHtml(plot("count", "105 1 1")), PATHS)).toEqual(["M2.00 194H50.00V20H98.00V20"]);
  });

  test("writes generations above their points, and names lanes only in the legend", () => {
    const html = plotHtml(plot("generation", "100 1 1, 100.38 2 2, 100.39 3 3"));
    expect(all(html, /<text x="([^"]*)" y="(\d+)" text-anchor[^>]*>(.*?)</g)).toEqual(["2.00% 62 1", "5.74% 62 3"]);
    expect(html.match(/line 0/g)).toHaveLength(1);
  });

  test("escapes its title and its labels", () => {
    const { lines, ...rest } = plot("ms", "101 1 1");
    const html = plotHtml({ ...rest, title: "<b>", lines: [{ ...lines[0]!, label: "<b>" }] });
    expect(html.match(/&#60;b&#62;/g)).toHaveLength(3);
    expect(escapeMarkup(`&<>"'a`)).toBe("&#38;&#60;&#62;&#34;&#39;a");
  });
});

describe("a series", () => {
  function seriesOf(count: number, valueAt: (i: number) => number, keepsPeaks = false): Series {
    const series = new Series();
    for (const i of range(count)) series.add(100 + i, valueAt(i), i + 1, keepsPeaks);
    return series;
  }

  test("keeps 32 points, and then a sample with the first and the last one", () => {
    expect(seriesOf(32, (i) => i).points).toHaveLength(32);
    for (const count of [33, 1000]) {
      const { points } = seriesOf(count, (i) => i);
      expect([points[0], points.at(-1)]).toEqual([
        [100, 0, 1],
        [99 + count, count - 1, count],
      ]);
      expect(points.length).toBeLessThanOrEqual(32);
      expect(points.length).toBeGreaterThanOrEqual(16);
    }
  });

  test("stays small if all points have the same time", () => {
    const series = new Series();
    for (const i of range(100)) series.add(5, i, i);
    expect(series.points.map(([, value]) => value)).toEqual([0, 99]);
  });

  test.each([
    [true, 9],
    [false, 1],
  ])("with keepsPeaks %j, its highest value is %i", (keepsPeaks, highest) => {
    const { points } = seriesOf(1000, (i) => (i === 501 ? 9 : 1), keepsPeaks);
    expect(Math.max(...points.map(([, value]) => value))).toBe(highest);
  });

  test("has each of 25 short dips and peaks in its outline, in bounded memory", () => {
    const valueAt = (i: number): number => (i % 400 === 150 ? 23 : i % 400 === 350 ? 50_000 + i : 100 + i);
    const { outline } = seriesOf(10_000, valueAt);
    expect(outline.filter(([, value]) => value === 23)).toHaveLength(25);
    expect(outline.filter(([, value]) => value > 50_000)).toHaveLength(25);
    expect(outline.length).toBeLessThanOrEqual(2 * 64 + 32);
    expect(outline.every(([time, value]) => value === valueAt(time - 100))).toBe(true);
  });

  test("a sample has its lowest and its highest measurement in its outline", () => {
    const sample = new Sample();
    for (const i of range(10_000)) sample.add(i, { 4321: 900, 7777: 1 }[i] ?? 10, i);
    expect(new Set(sample.outline.map(([, value]) => value))).toEqual(new Set([1, 10, 900]));
  });

  test("estimates between its points, and not beyond them", () => {
    const series = seriesOf(3, (i) => [10, 20, 60][i]!);
    expect([99, 100, 100.5, 101.25, 102, 103].map((time) => series.at(time))).toEqual([10, 10, 15, 30, 60, 60]);
    expect(new Series().at(1)).toBeNaN();
  });

  test("never goes back in time", () => {
    const series = seriesOf(1, () => 1);
    series.advance(99, 2, 2);
    series.advance(100, 3, 3);
    series.add(98, 4, 4);
    expect(series.points.map((point) => point.join(" "))).toEqual(["100 1 1", "100 3 3", "100 4 4"]);
  });

  test("occurrences have the first two exchanges and the last one as evidence", () => {
    const occurrences = new Occurrences();
    for (const [exchange, time] of [10, 11, 12, 15, 14].entries()) occurrences.addAt(time, exchange);
    expect([occurrences.count, occurrences.seconds, occurrences.evidence]).toEqual([5, 5, [1, 2, 4]]);
  });
});
