import { guideList } from "../lib/guides.ts";
import { guides } from "./all.ts";
import type { Block, Cell, Part } from "./guide.ts";
import { targetsOf } from "./inline.ts";

/** A place in a guide. */
export interface GuideLink {
  /** The guide's title. */
  title: string;
  /** From the site's root: `guides/consumer-groups/#join`. */
  href: string;
  /** Opens the guide's real capture in the workbench, if it has one. Also from the site's root. */
  captureHref: string | undefined;
}

let places: Map<string, GuideLink[]> | undefined;

/** The guides that are about something, each with its first place: an API or message, an error's name, a gotcha's ID. */
export function guidesFor(name: string): readonly GuideLink[] {
  places ??= findPlaces();
  return places.get(name) ?? [];
}

function findPlaces(): Map<string, GuideLink[]> {
  const found = new Map<string, GuideLink[]>();
  const titles = new Map(guideList.map(({ slug, title }) => [slug, title]));
  for (const { slug, parts, recording } of guides) {
    const captureHref = recording && `workbench/#guide=${slug}`;
    let id = "";
    for (const part of parts) {
      // Blocks belong to the part before them.
      if ("id" in part) id = part.id;
      const href = `guides/${slug}/#${id}`;
      for (const name of subjectsOf(part)) {
        const links = found.getOrInsert(name, []);
        if (!links.some((link) => link.href.startsWith(`guides/${slug}/`)))
          links.push({ title: titles.get(slug)!, href, captureHref });
      }
    }
  }
  return found;
}

/** What a part is about: the API of its message, and what its texts link to. */
function subjectsOf(part: Part): string[] {
  const linked = textsOf(part)
    .flatMap(targetsOf)
    .flatMap((target) => {
      const [, name] = /^(?:errors|gotchas)\/#(.+)$|^([A-Z]\w+)\//.exec(target)?.filter(Boolean) ?? [];
      return name === undefined ? [] : [name];
    });
  const subject = "message" in part ? part.message.subject : undefined;
  return subject?.kind === "frame" ? [subject.api, ...linked] : linked;
}

/** All texts of a part that can have links. */
export function textsOf(part: Part): string[] {
  switch (part.kind) {
    case "chapter":
      return [part.text, ...part.blocks.flatMap(textsOf)];
    case "talk":
      return [...part.steps.map(([, , , text]) => text), part.after ?? ""];
    case "excerpt":
      return [...part.texts];
    case "faults":
      return part.faults.map(({ text }) => text);
    case "exercise":
      return [part.task, part.done];
    default:
      return blockTexts(part);
  }
}

function blockTexts(block: Block): string[] {
  const ofCell = (cell: Cell): string[] =>
    typeof cell === "string" ? [cell] : "bytes" in cell ? [] : cell.flatMap(ofCell);
  switch (block.kind) {
    case "text":
      return [block.text];
    case "code":
      return [];
    case "table":
      return block.rows.flat().flatMap(ofCell);
    case "codes":
      return block.rows.flatMap(([, name, text]) => [name, text]);
    case "names":
      return block.rows.map(([, text]) => text);
    case "time":
      return [];
    case "sequence":
      return block.rows.map((row) => (typeof row === "string" ? row : `[${row[3]}](#${row[2]})`));
    case "pair":
      return [...block.texts, ...block.blocks.flatMap(blockTexts)];
  }
}
