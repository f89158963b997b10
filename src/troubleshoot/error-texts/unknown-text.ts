import { grouped } from "../../core/text/index.ts";
import { type Verdict, withoutSecrets } from "../../inspect/explanation/index.ts";
import { command, frameworkIn } from "../advice/index.ts";
import {
  type AdviceStep,
  adviceSteps,
  findSituation,
  type Program,
  type Situation,
  searchSituations,
} from "../situations/index.ts";
import { commandTargetOf, type LogFacts } from "./command-target.ts";
import type { Entry } from "./entry.ts";
import { targetIn } from "./facts.ts";
import { quotedMessage } from "./message-text.ts";
import { type EntryOrigin, foreignPlaceOf, originOf } from "./origin.ts";

type Lead = NonNullable<Verdict["lead"]>;

const PROGRAM_NAMES: Partial<Record<Program, string>> = {
  Java: "the Java client",
  broker: "the broker",
  Streams: "Kafka Streams",
  Connect: "Kafka Connect",
  Spring: "Spring for Apache Kafka",
};
const HANDLES_RECORD = /\.value\b|consum|listener|each(?:Message|Batch)|SinkTask|ProcessorNode/i;
const SETS_UP_CLIENT = /Failed to construct|KafkaConsumer\.<init>/;
const PASTE_MORE: AdviceStep = {
  text: "Paste the log lines before this error too. The cause is often in an earlier warning.",
  code: [],
};

/** Says how many warnings and errors of a log match nothing, so that nobody takes the list for complete. */
export function unknownNote(count: number, first: Entry): string {
  return count === 1
    ? `kwire doesn't know the warning or error in line ${grouped(first.lineNumber)}.`
    : `kwire doesn't know ${grouped(count)} other warnings or errors. The first is in line ${grouped(first.lineNumber)}.`;
}

/**
 * Says where the first unknown entry of Kafka's comes from, or else that the entries aren't Kafka's. It claims no cause.
 * @param errors the first warnings and errors that match nothing
 * @param first the first entries of the text
 */
export function unknownVerdict(errors: readonly Entry[], first: readonly Entry[], log: LogFacts): Verdict {
  const entries = errors.length > 0 ? errors.filter((entry, i) => !introduces(entry, errors[i + 1])) : first;
  const own = entries.filter((entry) => foreignPlaceOf(entry) === undefined);
  const known = own.find((entry) => originOf(entry).program !== undefined);
  if (known) return originVerdict(known, originOf(known), errors.length > 0, log);
  if (own.length === 0 && entries[0]) return foreignVerdict(entries[0], log);
  const [entry] = own;
  const facts = entry && errors.length > 0 ? [messageSentence(entry), ...addressSentences(entry)] : [];
  const why = ["No bytes and no known Kafka error found in this text.", ...facts];
  const target = commandTargetOf(entry?.text ?? "", undefined, log);
  const steps = [...adviceSteps({ check: "connection" }, {}, target), PASTE_MORE];
  return leadVerdict("Text", why, { kind: "nothing", steps, pages: [] });
}

/** Returns the symptom and the pages that a person's own words lead to, if there are any. */
export function wordsVerdict(text: string): Verdict | undefined {
  const { symptom, situations } = searchSituations(text);
  if (!symptom && situations.length === 0) return undefined;
  const steps = symptom ? [{ text: symptom.about, code: [command(symptom.command, {})], isCheck: true }] : [];
  const why = ["This text has no known error message, so kwire searched for its words."];
  return leadVerdict(symptom?.title ?? "Pages for these words", why, {
    kind: "words",
    steps,
    pages: pagesOf(situations),
  });
}

/** Returns the steps for the part of a program that an unknown error comes from. */
function originSteps(entry: Entry, { program, area }: EntryOrigin, log: LogFacts): AdviceStep[] {
  const source = area ?? { check: program === "broker" ? "brokers" : "connection" };
  return adviceSteps(source, {}, commandTargetOf(entry.text, undefined, log));
}

/** Says that an exception was thrown outside Kafka's code. A path can have a user's name or a token. */
export function foreignSentence(place: string): string {
  return `It comes from \`${withoutSecrets(place).replaceAll("`", "'")}\`, which isn't Kafka's code.`;
}

/** Python logs a line, and then the traceback that has the error. */
function introduces(entry: Entry, next: Entry | undefined): boolean {
  return !entry.root && next?.lineNumber === entry.lineNumber + 1 && next.head.text.includes("Traceback");
}

function originVerdict(entry: Entry, origin: EntryOrigin, isError: boolean, log: LogFacts): Verdict {
  const name = PROGRAM_NAMES[origin.program!] ?? origin.program!;
  const part = origin.area?.part;
  // Without a part, the text only mentions the library. The application may have written the line.
  const source =
    part === undefined ? `in a program that uses ${name}` : `from ${name}${part === "code" ? "" : `'s ${part}`}`;
  const title = `An unknown ${isError ? "error" : "line"} ${source}`;
  const why = [
    messageSentence(entry),
    ...addressSentences(entry),
    "kwire has no explanation for this message, so it names no cause.",
  ];
  return leadVerdict(title, why, {
    kind: "origin",
    steps: [...originSteps(entry, origin, log), PASTE_MORE],
    pages: [],
  });
}

function foreignVerdict(entry: Entry, log: LogFacts): Verdict {
  const why = [messageSentence(entry), foreignSentence(foreignPlaceOf(entry)!)];
  const steps: AdviceStep[] = [
    { text: "Look for the cause in that code. If you left out a part of the stack trace, paste all of it.", code: [] },
  ];
  const trace = [entry.text, ...entry.rootFrames].join("\n");
  const handlesRecord = HANDLES_RECORD.test(trace) && !SETS_UP_CLIENT.test(trace);
  if (handlesRecord)
    steps.push({
      text: "If a consumer fails like this on the same record each time, ask the cluster for that record's offset.",
      code: [command("diagnoseGroup", commandTargetOf(entry.text, undefined, log))],
    });
  const pages = pagesOf(handlesRecord ? [findSituation("stuck-consumer")!] : []);
  const { framework } = frameworkIn(entry.text);
  const title = `This isn't Kafka's error${framework ? `: ${PROGRAM_NAMES[framework]} only passes it on` : ""}`;
  return leadVerdict(title, why, { kind: "foreign", steps, pages });
}

function messageSentence(entry: Entry): string {
  const subject = entry.root ? "The root cause" : `The message in line ${grouped(entry.lineNumber)}`;
  return `${subject} is ${quotedMessage(entry)}.`;
}

function addressSentences({ text }: Entry): string[] {
  const { broker } = targetIn(text);
  return broker ? [`The entry has the address \`${broker}\`.`] : [];
}

function pagesOf(situations: readonly Situation[]): Lead["pages"] {
  return situations.map(({ id, title }) => ({ id, title }));
}

function leadVerdict(title: string, why: readonly string[], lead: Lead): Verdict {
  return { kind: "unknown", certainty: "unknown", title, faults: [], why, advice: lead.steps.map(stepSentence), lead };
}

/** Writes a step with its code as one text. */
export function stepSentence({ text, code }: Lead["steps"][number]): string {
  return [text, ...code.map((line) => `\`${line}\``)].join(" ");
}
