import { LEVEL_WORD, roleOf } from "../line-roles.ts";
import { type LogLine, learning, type Unwrap, undecorated } from "./log-line.ts";

/** A string of JSON or logfmt, with the colon after it if it's a name. */
const STRING = /(?<!\\)"([^"\\]*(?:\\.[^"\\]*)*)"(\s?:)?/g;
/** A whole line of a log: a time with words after it, librdkafka's start, or JSON. */
const WHOLE_LINE =
  /^(?:\[?\d{2,4}[-/]\d\d[-/]\d\d[ T]\d\d:\d\d.{0,99}?[A-Za-z]{4}.{0,99}? \S{0,99}[A-Za-z\x80-\uffff]{2}|%\d\|\d|\{")/;
const SOURCE_NAME = /pod|container|host|stream|source|service|instance|task|unit|pid/i;
const MAX_NAMES = 200;
/** The first records all teach. Later, only some do, and those that may have the first line of a trace. */
const FIRST_RECORDS = 2_000;
const SAMPLE_STEP = 31;
const TRACE_FIELD = /"(?:\\t| {0,8})(?:at \w|File \\"|Caused by)/;

/** A string in a record. */
interface Field {
  /** Its name, and how many strings of that name come before it. */
  key: string;
  /** Its text, with escapes. */
  value: string;
  start: number;
}

/**
 * Takes lines out of the records that collectors keep them in, such as `{"log":"…","stream":"stdout"}`. It learns the field
 * from the records: that one has whole lines of a log, or single lines of a trace. A program's own records pass as they are.
 */
export function recordLines(): Unwrap {
  const evidence = new Map<string, { whole: number; trace: number; other: number }>();
  let recordCount = 0;
  let hasLines = false;
  const weightOf = ({ key }: Field): number => {
    const counts = evidence.get(key);
    // A field that always has a frame says where the record was logged.
    return counts && counts.whole + counts.other > 0 ? counts.whole + counts.trace : 0;
  };
  const learn = (lines: LogLine[]): void => {
    for (const { text } of lines) {
      if (!isRecord(text)) continue;
      const isSample = recordCount++ < FIRST_RECORDS || recordCount % SAMPLE_STEP === 0;
      if (!isSample && (hasLines || !TRACE_FIELD.test(text))) continue;
      for (const field of fieldsOf(text)) {
        if (!evidence.has(field.key) && evidence.size < MAX_NAMES)
          evidence.set(field.key, { whole: 0, trace: 0, other: 0 });
        const counts = evidence.get(field.key);
        if (counts) counts[kindOf(field.value)]++;
        hasLines ||= weightOf(field) > 0;
      }
    }
  };
  const unwrap = (line: LogLine): LogLine | LogLine[] => {
    const fields = (hasLines || line.text.startsWith('"')) && isRecord(line.text) ? fieldsOf(line.text) : [];
    if (fields.length === 0) return line;
    const best = fields.reduce((most, field) => (weightOf(field) > weightOf(most) ? field : most));
    const isOnlyString = fields.length === 1 && line.text.startsWith('"');
    if (weightOf(best) === 0 && !isOnlyString) return line;
    const copies = fields.filter(({ value }) => value === best.value);
    const around = copies.reduceRight(
      (rest, { start, value }) => rest.slice(0, start) + rest.slice(start + value.length),
      line.text,
    );
    const names = fields.filter(({ key, value }) => value !== best.value && SOURCE_NAME.test(key));
    const source = line.source + names.map(({ value }) => value).join(" ");
    return undecorated(decoded(best.value))
      .split(/\r?\n|\r/)
      .filter(Boolean)
      .map((text, i) => ({ number: line.number, text, source, wrapping: i > 0 ? "" : line.wrapping + around }));
  };
  return learning(learn, (lines) => (evidence.size > 0 ? lines.flatMap(unwrap) : lines));
}

/** Whether a line is JSON, also after a prefix, or logfmt. */
function isRecord(text: string): boolean {
  if (/^(?:\s{0,40}[[{] ?"|\[\{|\[\d+,|\w{1,30}=)/.test(text) || (text.startsWith('"') && text.endsWith('"')))
    return true;
  const start = text.endsWith("}") ? text.indexOf('{"') : -1;
  return start > 0 && roleOf(text) !== "cause" && !LEVEL_WORD.test(text.slice(0, start));
}

function fieldsOf(text: string): Field[] {
  const fields: Field[] = [];
  const counts = new Map<string, number>();
  let name = "";
  // Without its closing quote, a string would be searched again from each quote in it.
  for (const { 1: value = "", 2: colon, index } of `${text} "`.matchAll(STRING)) {
    if (text[index - 1] === "=") name = /(?<!\w)\w*$/.exec(text.slice(Math.max(index - 30, 0), index - 1))![0];
    if (colon) name = value;
    else {
      const count = counts.get(name) ?? 0;
      counts.set(name, count + 1);
      fields.push({ key: count > 0 ? `${name} ${count}` : name, value, start: index + 1 });
      if (fields.length >= MAX_NAMES) break;
    }
  }
  return fields;
}

function kindOf(value: string): "whole" | "trace" | "other" {
  const text = undecorated(decoded(value)).trimEnd();
  if (WHOLE_LINE.test(text)) return "whole";
  const role = text.includes("\n") ? "head" : roleOf(text);
  return role === "cause" || (role === "frame" && /[\d)]/.test(text)) ? "trace" : "other";
}

function decoded(value: string): string {
  if (!value.includes("\\")) return value;
  try {
    return JSON.parse(`"${value}"`);
  } catch {
    return value;
  }
}
