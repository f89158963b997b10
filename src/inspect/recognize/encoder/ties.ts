import { listed } from "../../../core/text/index.ts";
import type { Attempt } from "./attempt.ts";
import type { MovedPart } from "./encoder.ts";
import { describeWays } from "./mistake-text.ts";
import { ODD_VALUE } from "./number-ways.ts";
import { PartNames } from "./part-names.ts";
import { listTrail } from "./replay.ts";
import type { SearchTask } from "./search.ts";
import type { EncodedPart } from "./way.ts";

const MAX_SHOWN = 3;

/**
 * Says how each attempt differs from the first, with which it ties.
 * @param numbered the texts of all mistakes in the answer
 */
export function describeTies(
  [best, ...ties]: readonly Attempt[],
  parts: readonly EncodedPart[],
  numbered: readonly string[],
): string[] {
  const shownTexts = describeWays(best!, parts);
  const numbers = new Map(
    Array.from(describeWays(best!, parts, false), ([way, text]) => [text, numbered.indexOf(shownTexts.get(way)!) + 1]),
  );
  const lines = new Set<string>();
  for (const tie of ties) {
    if (tie.encoder.moves.some((move) => best!.encoder.moves.some((other) => isSameSwap(move, other)))) continue;
    const texts = new Set(describeWays(tie, parts, false).values());
    const added = [...texts].filter((text) => !numbers.has(text));
    const replaced = [...numbers].flatMap(([text, number]) => (texts.has(text) ? [] : number));
    const scope = replaced.length < numbered.length ? `, instead of ${listed(replaced)}` : "";
    if (added.length > 0 && replaced.length > 0) lines.add(`Or, about as likely${scope}: ${added.join(" ")}`);
  }
  const more =
    lines.size > MAX_SHOWN
      ? ["More explanations are about as likely. Give each field another value to tell them apart."]
      : [];
  return [...[...lines].slice(0, MAX_SHOWN), ...more];
}

/** If two neighbours are swapped, it doesn't matter which one has moved. */
function isSameSwap(move: MovedPart, other: MovedPart): boolean {
  const passes = ({ extra: { part: gap } }: MovedPart, { missing }: MovedPart): boolean =>
    [gap.previous, gap.next].includes(missing.part.field);
  return passes(move, other) && passes(other, move);
}

/** Names the numbers that stay far from any usual value. A mistake that still decodes may have caused them. */
export function describeOddValues(attempt: Attempt, { bytes, parts }: SearchTask): string[] {
  const names = new PartNames(parts);
  const odd = listTrail(attempt)
    .filter((entry) => "way" in entry)
    .filter(
      ({ way: { part }, at, take }) =>
        part.kind === "field" &&
        part.type!.kind.includes("int") &&
        take.bits >= ODD_VALUE + bytes.rawBits(at, take.end),
    );
  if (odd.length === 0) return [];
  return [
    `There may be more mistakes, or different ones: this leaves an unusual value in ${listed(odd.map(({ way }) => names.nameField(way.part)))}.`,
  ];
}
