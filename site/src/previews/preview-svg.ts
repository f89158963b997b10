import { kindOf } from "../../../src/core/trace/index.ts";
import { formatOffset, type Region } from "../../../src/inspect/render/index.ts";
import { escapeHtml } from "../lib/html.ts";
import { placed, type Run, runsOf } from "../message/byte-layout.ts";
import { type Hanging, type ReadingPlace, shortName, WIDE } from "../message/place-readings.ts";
import type { Traced } from "../message/traced.ts";

/** The size that services show for shared links. */
const WIDTH = 1200;
const HEIGHT = 630;
const EDGE = 60;
/** The byte layout of the site, larger. */
const SCALE = 1.85;
const OFFSETS = 74;
const LINE = 16;
const ROW = 16;

/** Each region's tint and line, as the stylesheet has them for light pages. */
const COLOURS: Readonly<Record<Region, readonly [tint: string, line: string]>> = {
  frame: ["#eeeff1", "#50555d"],
  header: ["#e4efff", "#1f56b0"],
  request: ["#e6f3ea", "#1a6b42"],
  response: ["#e2f2f5", "#0d6775"],
  body: ["#e6f3ea", "#1a6b42"],
  batch: ["#fbeee0", "#84530c"],
  record: ["#f6e9fb", "#7a3a9c"],
  tagged: ["#fde7f0", "#a32861"],
  undecoded: ["#f4f4f1", "#8b8e92"],
};

/** A picture for links to a page: a title, and the first bytes of a message's body with their fields. */
export function previewSvg(title: string, subtitle: string, message: Traced): string {
  const body = message.leaves.findIndex(({ node }) => kindOf(message.parents.get(node) ?? node) === "body");
  const first = message.leaves[Math.max(body, 0)]!.node.start;
  let y = 220;
  let rows = "";
  for (let from = first - (first % ROW); from < message.bytes.length; from += ROW) {
    const row = rowSvg(message, from, y);
    if (y + row.height > HEIGHT - 70) break;
    rows += row.svg;
    y += row.height;
  }
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}">
<rect width="${WIDTH}" height="${HEIGHT}" fill="#fdfdfc"/>
<g font-family="Kwire Sans" fill="#1a1b1d">
<text x="${EDGE}" y="112" font-size="${title.length > 26 ? 48 : 64}" font-weight="600">${escapeHtml(title)}</text>
<text x="${EDGE}" y="164" font-size="30" fill="#5b5f64">${escapeHtml(subtitle)}</text>
${rows}
<text x="${EDGE}" y="${HEIGHT - 36}" font-family="Kwire Mono" font-size="30" font-weight="600">kwire</text>
<text x="${EDGE + 112}" y="${HEIGHT - 36}" font-size="26" fill="#5b5f64">the Kafka wire protocol, byte by byte</text>
</g></svg>`;
}

function rowSvg(message: Traced, from: number, y: number): { svg: string; height: number } {
  const runs = runsOf(message, from, Math.min(from + ROW, message.bytes.length)).flat();
  const { lines, places } = placed(runs, WIDE);
  const x = (at: number): number => EDGE + OFFSETS + SCALE * ((at % ROW) * WIDE.cell + (at % ROW >= 8 ? WIDE.gap : 0));
  const parts = runs.map((run) => fieldSvg(message, run, x, y) + readingSvg(run, places.get(run as Hanging), x, y));
  const offset = `<text x="${EDGE}" y="${y + 38}" font-family="Kwire Mono" font-size="22" fill="#5b5f64">${formatOffset(from)}</text>`;
  return { svg: offset + parts.join(""), height: SCALE * (30 + lines * LINE + 10) };
}

function fieldSvg(message: Traced, { leaf, start, end }: Run, x: (at: number) => number, y: number): string {
  const [tint, line] = COLOURS[leaf.region];
  const width = SCALE * (end - start) * WIDE.cell - 3;
  const digits = Array.from(message.bytes.subarray(start, end), (byte, i) => {
    const style = byte === 0 ? 'fill="#5b5f64"' : 'font-weight="600"';
    const hex = byte.toString(16).padStart(2, "0");
    return `<text x="${x(start + i) + 8}" y="${y + 40}" font-family="Kwire Mono" font-size="37" ${style}>${hex}</text>`;
  });
  return `<rect x="${x(start)}" y="${y}" width="${width}" height="54" fill="${tint}"/><rect x="${x(start)}" y="${y + 52}" width="${width}" height="3" fill="${line}"/>${digits.join("")}`;
}

function readingSvg(run: Run, place: ReadingPlace | undefined, x: (at: number) => number, y: number): string {
  if (!run.reading || !place) return "";
  const name = shortName(run.reading[0], place.letters);
  const value = run.reading[1];
  const at = place.isRight ? x(run.end - 1) + SCALE * (WIDE.cell - 4) : x(run.start) + SCALE * 4;
  const baseline = y + SCALE * (30 + place.line * LINE) - 6;
  const leader = place.line > 1 ? `<path d="M${at} ${y + 58}V${baseline}" stroke="#8b8e92"/>` : "";
  const gap = place.line > 1 ? 7 : 0;
  const anchor = place.isRight ? `x="${at - gap}" text-anchor="end"` : `x="${at + gap}"`;
  return `${leader}<text ${anchor} y="${baseline}" font-size="22" fill="#5b5f64">${escapeHtml(name)} <tspan font-weight="600" fill="#1a1b1d">${escapeHtml(value)}</tspan></text>`;
}
