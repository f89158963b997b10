import { escapeMarkup } from "../../core/error/index.ts";
import { type Corner, LAG_OPACITY, type Plot, roundNumbers, withTags } from "./plot.ts";

// In pixels.
const HEIGHT = 220;
const TOP = 20;
const BOTTOM = 26;
// In percent, so that the picture fits any width and its text keeps its size.
const LEFT = 2;
const WIDTH = 96;
/** Two digits take this share of the width on a phone. */
const TAG_SHARE = 1 / 26;
const TEXT = 'fill="currentColor" stroke="none" font-size="12"';

/** Draws a plot as a `<figure>` that needs no script and no stylesheet. */
export function plotHtml({ title, seconds, range: [low, high], ticks, lag, isJoined, hasLanes, lines }: Plot): string {
  const xOf = (x: number): string => (LEFT + (WIDTH * x) / seconds).toFixed(2);
  const yOf = (y: number): number => Math.round(HEIGHT - BOTTOM - ((HEIGHT - TOP - BOTTOM) * (y - low)) / (high - low));
  const grid = (place: string): string => `<line ${place} stroke="currentColor" stroke-width="1" opacity=".15"/>`;
  // The legend names the lanes, because their names would cover the lines.
  const rows = (hasLanes ? [] : ticks).map(
    ({ y, text }) =>
      `${grid(`x2="100%" y1="${yOf(y)}" y2="${yOf(y)}"`)}${y === 0 ? "" : `<text y="${yOf(y) - 5}" ${TEXT}>${escapeMarkup(text)}</text>`}`,
  );
  const columns = roundNumbers(0, seconds, 0.001)
    .filter((x) => x < 0.95 * seconds)
    .map(
      (x) =>
        `${grid(`x1="${xOf(x)}%" x2="${xOf(x)}%" y2="${HEIGHT}"`)}<text x="${xOf(x)}%" dx="4" y="${HEIGHT - 4}" ${TEXT}>${Number(x.toFixed(3))} s</text>`,
    );
  const stroke = ({ colour, dash }: Plot["lines"][number]): string =>
    `fill="none" stroke="${colour}" stroke-width="2" stroke-dasharray="${dash.join(" ") || "none"}" vector-effect="non-scaling-stroke"`;
  const pathOf = (corners: readonly Corner[], hasSteps: boolean): string =>
    corners
      .map(({ x, y }, i) => (i > 0 && hasSteps ? `H${xOf(x)}V${yOf(y)}` : `${i > 0 ? "L" : "M"}${xOf(x)} ${yOf(y)}`))
      .join("");
  const paths = (isJoined ? lines : []).map(
    (line) => `<path d="${pathOf(line.path, line.hasSteps)}" ${stroke(line)}/>`,
  );
  const shade = (path: string): string =>
    `<path d="${path}Z" fill="${lag!.colour}" opacity="${LAG_OPACITY}" stroke="none"/>`;
  if (lag) paths.unshift(shade(pathOf(lag.corners, false)));
  const dots = lines.flatMap(({ dots, colour }) =>
    dots.map(({ x, y, text, exchange }) => {
      const about = `<title>${text}${exchange > 0 ? `, exchange ${exchange}` : ""}</title>`;
      return `<circle cx="${xOf(x)}%" cy="${yOf(y)}" r="2.5" fill="${colour}" stroke="none">${about}</circle>`;
    }),
  );
  const tags = lines
    .flatMap(({ dots }) => withTags(dots, TAG_SHARE * seconds))
    .map(({ x, y, tag }) => `<text x="${xOf(x)}%" y="${yOf(y) - 6}" text-anchor="middle" ${TEXT}>${tag}</text>`);
  const sample = (line: Plot["lines"][number]): string =>
    isJoined ? `<path d="M0 5h24" ${stroke(line)}/>` : `<circle cx="12" cy="5" r="3" fill="${line.colour}"/>`;
  const legend = lines.map(
    (line) =>
      `<li><svg width="24" height="10" aria-hidden="true">${sample(line)}</svg> ${escapeMarkup(line.label)}</li>`,
  );
  if (lag) legend.push(`<li><svg width="24" height="10" aria-hidden="true">${shade("M0 0h24v10H0")}</svg> Lag</li>`);
  return `<figure class="plot"><figcaption>${escapeMarkup(title)}</figcaption>
<svg width="100%" height="${HEIGHT}" role="img" aria-label="${escapeMarkup(title)}">${columns.join("")}
<svg viewBox="0 0 100 ${HEIGHT}" preserveAspectRatio="none">${paths.join("")}</svg>${[...dots, ...tags].join("")}${rows.join("")}</svg>
<ul>${legend.join("")}</ul></figure>`;
}
