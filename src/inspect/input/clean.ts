/**
 * The text without what pasting brings along: colours of terminals, fences of Markdown, quotes of a mail, numbers of
 * lines. Lines stay where they are.
 */
export function cleaned(text: string): { text: string; notes: string[] } {
  const notes: string[] = [];
  let clean = text.replaceAll("\r\n", "\n").replaceAll("\r", "\n");
  // In a string, these characters are data.
  if (!/["'\\]/.test(clean)) clean = withPlainSpaces(clean);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: what terminals colour with
  if (clean.includes("\u001b")) clean = clean.replace(/\u001b\[[0-9;]{0,20}[A-Za-z]/g, "");
  if (clean.includes("```")) clean = insideFences(clean);
  if (/[\u2018-\u201f\u2212]/.test(clean) && !/["']/.test(clean)) {
    clean = clean
      .replace(/[\u2018\u2019]/g, "'")
      .replace(/[\u201c-\u201f]/g, '"')
      .replaceAll("\u2212", "-");
    notes.push("quotes and minus signs of a word processor are taken for plain ones");
  }
  // Tables that are drawn, as hexyl's.
  if (clean.includes("│")) clean = clean.replace(/[│┃]/g, "|").replace(/[┊┆]/g, " ");
  clean = withoutMargin(clean);
  const trimmed = clean.trim();
  if (/^`[^`]+`$/.test(trimmed)) clean = clean.replaceAll("`", " ");
  return { text: clean, notes };
}

/** Replaces spaces of other widths, also as HTML writes them, and removes marks that have no width. */
export function withPlainSpaces(text: string): string {
  return text
    .replace(/[\u200b-\u200d\ufeff]/g, "")
    .replace(/[\u00a0\u2000-\u200a\u2028\u202f\u205f\u3000]|&nbsp;/g, " ");
}

/** The text inside fences; all other lines are blank, so that lines keep their numbers. */
function insideFences(text: string): string {
  let isInside = false;
  const lines = text.split("\n").map((line) => {
    if (!line.trimStart().startsWith("```")) return isInside ? line : "";
    isInside = !isInside;
    return "";
  });
  const inside = lines.join("\n");
  return inside.trim() === "" ? text.replaceAll("```", "   ") : inside;
}

/** Margins: `> ` of a mail, the signs of comments, and the numbers of lines. */
const MARGINS = [
  /^\s{0,3}> ?/,
  /^\s*(?:\/\/|#|--|;)\s(?=.*\S)/,
  /^\s{0,6}([1-9]\d{0,5})(?:[:.)]\s?|\s?\|\s?|\t)(?=.*\S)/,
];

/** Removes a margin that all lines have. Numbers have to count up by one. */
function withoutMargin(text: string): string {
  const lines = text.split("\n");
  const filled = lines.filter((line) => line.trim() !== "");
  const margin = MARGINS.slice(0, filled.length > 1 ? undefined : 1).find((pattern) =>
    filled.every((line, i) => {
      const [found, number] = pattern.exec(line) ?? [];
      return number ? Number(number) === Number.parseInt(filled[0]!, 10) + i : found;
    }),
  );
  return margin ? lines.map((line) => line.replace(margin, "")).join("\n") : text;
}
