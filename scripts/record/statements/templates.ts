/** Stands for a value in a message. */
export const HOLE = "…";

const STRING = /"""[\s\S]*?"""|"(?:[^"\\\n]|\\[\s\S])*"|'(?:[^'\\\n]|\\.)*'|`[^`]*`/y;
const COMMENT = /\/\*[\s\S]*?\*\/|\/\/ .*|# .*/y;
/** Placeholders of printf, Python, SLF4J, Scala and JavaScript, and line breaks. */
const PLACEHOLDER = /%(?:\(\w+\))?[-+#\d.*]*(?:ll?|z)?[a-zA-Z]|\$?\{[^{}]*\}|\$[a-zA-Z_]\w*|\\n/g;
/** C's macros for the format of a number, as in `"%" PRId32`. */
const NUMBER_FORMAT = /"\s*PRI\w+\s*(?:"|(?=[,)]))/g;
/** Code inside a Scala string. Its own quotes, as in `mkString(",")`, don't end that string. */
const INTERPOLATION = /\$\{[^{}\n]*\}/g;
/** What joins two literals without adding a value. */
const JOINT = /^(?:[\s+\\]|\b[sfr]$)*$/;
const MAX_CALL_LENGTH = 4_000;

/**
 * Returns the message of a call in C, Go, Java, JavaScript, Python or Scala, with {@link HOLE} for each value.
 * That is its argument with the most words.
 * @param start the position after the call's opening bracket
 */
export function templateAt(source: string, start: number): string {
  const call = source
    .slice(start, start + MAX_CALL_LENGTH)
    .replace(INTERPOLATION, HOLE)
    .replace(NUMBER_FORMAT, (macro) => (macro.endsWith('"') ? "d" : 'd"'));
  const wordCount = (text: string): number => text.match(/[a-z]{2,}/gi)?.length ?? 0;
  const longest = argumentsOf(call).reduce((best, own) => (wordCount(own) > wordCount(best) ? own : best), "");
  return longest
    .replaceAll("%%", " ")
    .replace(PLACEHOLDER, HOLE)
    .replace(/\\[tr]|\s+/g, " ")
    .replaceAll("\\", "")
    .replace(/…+/g, HOLE)
    .trim();
}

/** Returns the literals of each argument, with holes for the code between them. Inner calls count as more arguments. */
function argumentsOf(call: string): string[] {
  const found = [""];
  let code = "";
  for (let at = 0, depth = 0; at < call.length && depth >= 0;) {
    const comment = matchAt(COMMENT, call, at);
    const literal = matchAt(STRING, call, at);
    const char = call[at]!;
    at += (comment ?? literal ?? char).length;
    if (comment) continue;
    if (!literal && ")]}".includes(char)) depth--;
    else if (!literal && "([{".includes(char)) depth++;
    const endsArgument = !literal && (depth < 0 || char === ",");
    if (!literal && !endsArgument) {
      code += char;
      continue;
    }
    const text = literal?.replace(/^(?:"""|.)|(?:"""|.)$/g, "") ?? "";
    found[found.length - 1] += (JOINT.test(code) ? "" : HOLE) + text;
    if (endsArgument) found.push("");
    code = "";
  }
  return found;
}

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}
