// @isolated: V8's counts depend on what else the process has run.
import v8 from "node:v8";
import { Visitor } from "oxc-parser";
import { expect, test } from "vitest";
import { filesBelow, parseSource, readText } from "./source-file.ts";

// V8 can count the backtracking steps of a regular expression, so the test doesn't depend on time.
v8.setFlagsFromString("--allow-natives-syntax");
const withLimit = new Function(
  "pattern",
  "flags",
  "limit",
  "return %NewRegExpWithBacktrackLimit(pattern, flags, limit)",
);

/** A character that no pump has. It ends each text, so that the search finds something unless it gives up. */
const END = "\u{e000}";
/** Characters of a text, times the root of how many the pump has: a long one starts fewer searches. */
const LENGTH = 3_000;
/** Steps back that one search may take. Quadratic time needs 4,500,000. */
const MOST = 1_000_000;

/** Characters of all kinds, and pieces that many expressions look for. */
const PUMPS = [..."za09Z_-+/=.,:;|%^<([{#*\"'`\\ \t\n"].concat(
  "a ",
  "0 ",
  "a,",
  "a.",
  "a: ",
  "0,",
  "00 ",
  " \n",
  "\\x00",
  '\\"',
  "()",
  "A_",
);

/**
 * The pattern with each repeated part followed by an empty lookahead. V8 doesn't count the steps within simple loops such as
 * `\w*`, and this makes them none.
 */
function countable(pattern: string): string {
  const pieces: string[] = [];
  const groups: number[] = [];
  const atoms =
    /(\\(?:[pPku]\{[^}]*\}|k<\w+>|x..|u....|.)|\[(?:\\.|[^\]\\])*\])|(\((?:\?(?:<?[=!]|:|<\w+>))?)|(\))|./gs;
  for (const { 0: piece, 2: open, 3: close, index } of pattern.matchAll(atoms)) {
    const from = close ? groups.pop()! : pieces.length;
    if (open) groups.push(pieces.length);
    pieces.push(piece);
    const isRepeated =
      !open && /^(?:[*+]|\{\d+(?:,\d*)?\})/.test(pattern.slice(index + piece.length, index + piece.length + 12));
    if (!isRepeated) continue;
    pieces[from] = `(?:${pieces[from]}`;
    pieces.push("(?=))");
  }
  return pieces.join("");
}

/** Finds a text that needs more steps than linear time would, or returns undefined. */
function slowText(pattern: string, flags: string): string | undefined {
  // Without a repetition, the steps at each place don't depend on the length of the text.
  if (!/[*+{]/.test(pattern)) return undefined;
  const search = countable(pattern);
  // A sticky expression doesn't search: it looks at one place.
  const whole = flags.includes("y") ? `^(?:(?:${search})|[^]*)` : `(?:${search})|${END}`;
  const expression = withLimit(whole, flags.replace(/[gy]/g, ""), MOST) as RegExp;
  const words = pattern.match(/[\w ,:='"]{2,}/g) ?? [];
  for (const start of ["", ...words.slice(0, 3)])
    for (const pump of [...PUMPS, ...words])
      for (const rest of ["", " x"]) {
        const text = start + pump.repeat(LENGTH / Math.sqrt(pump.length)) + rest + END;
        if (expression.exec(text) === null) return `${start}${pump}${pump}…${rest}`;
      }
  return undefined;
}

test("steps are counted", () => {
  for (const [pattern, flags] of [
    ["(\\w*Cnt) out of range", ""],
    ["=+$", ""],
    ["^\\s*0x", "im"],
    ["(?:a|aa)+b", ""],
    ["(?=.*x)z", ""],
  ])
    expect(slowText(pattern!, flags!), pattern).toBeDefined();
  for (const pattern of ["\\b\\w{0,40}Cnt", "^\\s*0x", "(?<!=)=+$", '^(?:[^"\\\\]|\\\\.)*$'])
    expect(slowText(pattern, ""), pattern).toBeUndefined();
});

test("no regular expression of the sources takes quadratic time", { timeout: 60_000 }, () => {
  const slow: string[] = [];
  const linear = new Set<string>();
  const files = ["src", "site/src"].flatMap((folder) => filesBelow(folder, /\.ts$/));
  for (const file of files) {
    const text = readText(file);
    new Visitor({
      Literal: (literal) => {
        if (!("regex" in literal)) return;
        const { pattern, flags } = literal.regex;
        if (linear.has(`${pattern}/${flags}`)) return;
        const found = slowText(pattern, flags);
        const line = text.slice(0, literal.start).split("\n").length;
        if (found === undefined) linear.add(`${pattern}/${flags}`);
        else slow.push(`${file}:${line} /${pattern}/${flags} for ${JSON.stringify(found)}`);
      },
    }).visit(parseSource(file, text).program);
  }
  expect(slow).toEqual([]);
});
