import type { Catalog } from "../../core/catalog/index.ts";
import { errorsIn } from "./error-texts.ts";
import { type Verdict, verdictOf } from "./explanation.ts";
import { withIncidents } from "./incidents.ts";
import { LOG_RULES, WRONG_SIZE } from "./log-rules.ts";
import { bytesText, explainSize } from "./numbers.ts";

const MAX_VERDICTS = 10;
/** A large number after a word that says that it's a size. Timestamps and offsets often look like text, too. */
const SIZE =
  /(?:receive|size|len|frame|larger|exceeds|too (?:large|long|big)|read)[^\n\d]{0,30}?(?:\d+: )?(?<![\w.-])(-\d{5,10}|\d{8,10})\b(?!\.\d)|\b(\d{8,10}) bytes/gi;
const CODE = /(?:err(?:or)?[_ ]?code\W{1,8}?(?:int\()?|\[error |Exception: \[)(-?[1-9]\d{0,4})\b/gi;

/** Explains the sizes and errors in a text that clients or brokers print. The more specific ones come first. */
export function explainText(catalog: Catalog, text: string): Verdict[] {
  const isNetty = /netty|TooLongFrame|Adjusted frame/i.test(text);
  const sizes = numbersIn(text, SIZE).flatMap((size) => explainSize(size, isNetty) ?? []);
  const rules = (sizes.length > 0 ? LOG_RULES : [...LOG_RULES, WRONG_SIZE]).flatMap(
    ({ pattern, title, why, advice }) => {
      const found = pattern.exec(text)?.filter((group) => group !== undefined);
      if (!found) return [];
      const reasons = typeof why === "string" ? [why] : why(found, catalog);
      const name = typeof title === "string" ? title : title(found, catalog);
      return verdictOf("log-line", "certain", name, reasons, advice);
    },
  );
  const named = catalog.findError(text.trim());
  const codes = named ? [named.code] : [...errorsIn(catalog, text), ...numbersIn(text, CODE)];
  const verdicts = [...sizes, ...rules, ...codes.map((code) => errorVerdict(catalog, code))]
    .filter(({ title }, i, all) => all.findIndex((other) => other.title === title) === i)
    .slice(0, MAX_VERDICTS);
  return withIncidents(verdicts, text);
}

function numbersIn(text: string, pattern: RegExp): number[] {
  return [...new Set(Array.from(text.matchAll(pattern), ([, a, b]) => Number(a ?? b)))].slice(0, 10 * MAX_VERDICTS);
}

function errorVerdict(catalog: Catalog, code: number): Verdict {
  const error = catalog.findError(code);
  if (error)
    return verdictOf(
      "log-line",
      "certain",
      `${error.name} (${code})`,
      [error.about],
      [`It is ${error.retriable ? "" : "not "}retriable. kwire errors ${error.name} shows its causes.`],
    );
  const other = catalog.findError(((code << 24) >> 16) | ((code >> 8) & 0xff));
  return verdictOf("log-line", "likely", `Unknown error code ${code}`, [
    `Its two bytes are ${bytesText(code, 2)}.`,
    other
      ? `In big-endian order they are ${other.code}, ${other.name}.`
      : "It is the client's own code, or the reader lost its place.",
  ]);
}
