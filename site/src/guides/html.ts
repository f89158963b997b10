import { REGIONS, type Region, type RegionLeaf } from "../../../src/inspect/render/index.ts";
import { toWorkbenchFragment } from "../lib/bytes-fragment.ts";
import { escapeHtml } from "../lib/html.ts";
import { byteLayoutHtml, regionsIn } from "../message/byte-layout.ts";
import { glossHtml } from "../message/gloss.ts";
import { textWidth } from "../message/text-width.ts";
import { blockHtml } from "./block-html.ts";
import { chipHtml } from "./chip-html.ts";
import { exerciseHtml } from "./exercise/exercise-html.ts";
import { fieldAt } from "./fields.ts";
import type { Chapter, Chip, Ends, Excerpt, Fault, Faults, Guide, Step, Talk } from "./guide.ts";
import { inlineHtml } from "./inline.ts";
import type { Message } from "./message.ts";

/** The way from a guide's page to the site's root. */
export const ROOT = "../../";

const inline = (text: string): string => inlineHtml(text, ROOT);

/** The content of a guide's page. */
export function guideHtml(guide: Pick<Guide, "parts" | "ends">): string {
  let number = 0;
  return guide.parts
    .map((part) => {
      switch (part.kind) {
        case "chapter":
          return chapterHtml(part, part.isNumbered ? ++number : undefined);
        case "talk":
          return talkHtml(part, guide.ends);
        case "excerpt":
          return excerptHtml(part, guide.ends);
        case "faults":
          return faultsHtml(part);
        case "exercise":
          return exerciseHtml(part, inline);
        default:
          return blockHtml(part, inline);
      }
    })
    .join("\n");
}

function chapterHtml({ id, title, text, blocks }: Chapter, number: number | undefined): string {
  const count = number === undefined ? "" : `<span>${number}</span>`;
  const opening = text === "" ? "" : `<p>${inline(text)}</p>`;
  return `<section class="chapter" id="${id}"><h2>${count}${inline(title)}</h2>${opening}${blocks.map((block) => blockHtml(block, inline)).join("\n")}</section>`;
}

/** Bytes, and next to them what they say. */
function pairHtml(id: string, title: string, message: Message, ends: Ends, bytes: string, text: string): string {
  return `<section class="talks" id="${id}" aria-labelledby="${id}-title" data-m="${id}">
<div class="pair"><div class="bytes"><div class="stay"><p class="turn">${turnHtml(message, ends)}</p>
${bytes}</div></div>
<div class="text"><h3 id="${id}-title">${inline(title)}</h3>${text}</div></div></section>`;
}

function talkHtml(talk: Talk, ends: Ends): string {
  const { id, title, message, steps, after, wrong, folds = [] } = talk;
  const { traced } = message;
  const layout = byteLayoutHtml(traced, { folds, wrong: (node) => node.start === wrong });
  const conclusion = after === undefined ? "" : `<p class="so">${inline(after)}</p>`;
  const html = pairHtml(
    id,
    title,
    message,
    talk.ends ?? ends,
    layout + underHtml(message, true),
    stepsHtml(message, steps) + conclusion,
  );
  return talk.isHidden ? `<details class="answer"><summary>Show the answer</summary>${html}</details>` : html;
}

/** The legend, and the way to the workbench. Bytes that aren't Kafka's have neither. */
function underHtml({ first, ...message }: Message, hasLegend: boolean): string {
  const { traced, subject } = first ?? message;
  if (!subject) return "";
  const regions = hasLegend ? [...regionsIn(message.traced)].filter((region) => region !== "body") : [];
  const items = regions.map((region) => `<li class="f ${region}">${REGIONS[region].name}</li>`);
  const legend = hasLegend ? `<ul class="legend" aria-label="Legend">${items.join("")}</ul>` : "";
  const fragment = toWorkbenchFragment(subject, traced.bytes);
  return `<div class="under">${legend}<a href="${ROOT}workbench/#${fragment}">Open in the workbench</a></div>`;
}

function excerptHtml({ id, title, message, fields, texts, ends: own }: Excerpt, ends: Ends): string {
  const { traced } = message;
  const glossed = fields.map((path) => ({ leaf: fieldAt(traced, path) }));
  const paragraphs = texts.map((text) => `<p class="more">${inline(text)}</p>`);
  return pairHtml(
    id,
    title,
    message,
    own ?? ends,
    glossHtml(traced, glossed) + underHtml(message, false),
    paragraphs.join(""),
  );
}

/** The sender, the receiver and the message. */
function turnHtml({ traced, direction, subject, says, what }: Message, [client, server]: Ends): string {
  const size = `${traced.bytes.length} bytes`;
  if (what !== undefined) return `${inline(what)} <span>${says ?? size}</span>`;
  const arrow = direction === "request" ? "M0 5h26M22 1l4 4-4 4" : "M28 5H2M6 1 2 5l4 4";
  const ending = /^you$/i.test(client) ? "" : "s";
  const way = `<svg class="arrow" width="28" height="10" viewBox="0 0 28 10" aria-hidden="true"><path d="${arrow}"/></svg><span class="sr">${direction === "request" ? `send${ending} to` : `receive${ending} from`}</span>`;
  return `${client} ${way} ${server} <span>${says ?? (subject?.kind === "frame" ? `<a href="${ROOT}${subject.api}/v${subject.version}/#${direction}">${subject.api}</a> ${direction} v${subject.version}, ${size}` : size)}</span>`;
}

/* Steps */

function stepsHtml(message: Message, steps: readonly Step[]): string {
  const { leaves } = message.traced;
  let at = 0;
  const items = steps.map(([count, title, value, text]) => {
    if (count === 0) return `<li class="note"><strong>${inline(title)}.</strong> ${inline(text)}</li>`;
    const fields = leaves.slice(at, at + count);
    at += count;
    const chips = chipsOf(message, fields);
    const copy = chips.map(chipHtml).join("");
    const shown = isNextToTitle(title, value, chips) ? copy : `<span class="below">${copy}</span>`;
    const [start, end] = [fields[0]!.node.start, fields.at(-1)!.node.end];
    const says = value === "" ? "" : ` <span>${inline(value)}</span>`;
    const words = text === "" ? "" : `<p>${inline(text)}</p>`;
    return `<li class="step" data-a="${start}" data-e="${end}"><p class="what"><b>${inline(title)}</b>${says}${shown}</p>${words}</li>`;
  });
  return `<ol class="steps">${items.join("\n")}</ol>`;
}

/** The bytes of fields, a chip for each region. */
function chipsOf({ traced: { bytes } }: Message, fields: readonly RegionLeaf[]): Chip[] {
  const runs: { region: Region; start: number; end: number }[] = [];
  for (const { node, region } of fields) {
    const last = runs.at(-1);
    if (last?.region === region) last.end = node.end;
    else runs.push({ region, start: node.start, end: node.end });
  }
  return runs.map(({ region, start, end }) => ({ region, bytes: bytes.subarray(start, end) }));
}

/** Widths in pixels, as the stylesheet has them. */
const STEP = { width: 338, textSize: 16, gap: 8, chipPadding: 20, digit: 7.8 };
/** `textWidth` measures the font at this size. */
const MEASURED_SIZE = 12;

/** Whether a step's bytes fit next to its title. */
function isNextToTitle(title: string, value: string, chips: readonly Chip[]): boolean {
  const words = ((textWidth(title, 600) + textWidth(value, 400)) * STEP.textSize) / MEASURED_SIZE;
  const bytes = chips.reduce((sum, chip) => sum + STEP.chipPadding + (chip.bytes.length * 3 - 1) * STEP.digit, 0);
  return words + (value === "" ? 0 : STEP.gap) + bytes < STEP.width;
}

/* Mistakes */

function faultsHtml({ id, title, faults }: Faults): string {
  return `<div class="faults"><h3 id="${id}">${inline(title)}</h3><ul>${faults.map(faultHtml).join("\n")}</ul></div>`;
}

function faultHtml({ prints, bytes, title, text }: Fault): string {
  const printed = prints.map(([program, line]) => `<pre><span>${program}</span>${escapeHtml(line)}</pre>`).join("");
  const fields = bytes.map(
    ({ mark, label, ...chip }) =>
      `<li${mark ? ` class="${mark}"` : ""}>${chipHtml(chip)}<span>${escapeHtml(label)}</span></li>`,
  );
  const fix = fields.length === 0 ? "" : `<ul class="fix">${fields.join("")}</ul>`;
  return `<li class="fault"><div>${printed}${fix}</div><div><h4>${inline(title)}</h4><p class="why">${inline(text)}</p></div></li>`;
}
