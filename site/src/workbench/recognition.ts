import { defaultCatalog } from "kafka-wire/internal/catalog";
import type { ExpectedMessage, Subject } from "kafka-wire/internal/edit";
import { explain, type Verdict } from "kafka-wire/internal/recognize";

/** One thing that the input may be, as data that can be sent between threads. */
export interface Opinion extends Pick<Verdict, "title" | "certainty" | "faults" | "why" | "advice" | "fix"> {
  /** The page on the incident that it's a symptom of, from the site's root. */
  page: string | undefined;
  /** The message, if the input has one. */
  message: { subject: Subject; bytes: Uint8Array } | undefined;
}

/** What an input is. */
export interface Recognized {
  /** How the bytes were written: `xxd output`. */
  format: string | undefined;
  byteCount: number;
  notes: readonly string[];
  /** The likeliest first. */
  opinions: readonly Opinion[];
  /** Of several frames in a row, the best opinion about each. */
  frames: readonly { start: number; end: number; opinion: Opinion }[];
}

const MAX_OPINIONS = 4;
const MAX_FRAMES = 200;

/** Tells what an input is. */
export function recognize(input: string | Uint8Array, expected: ExpectedMessage): Recognized {
  const { format, notes, bytes, verdicts, frames } = explain(defaultCatalog(), input, { as: expected });
  return {
    format,
    byteCount: bytes?.length ?? 0,
    notes,
    opinions: verdicts.slice(0, MAX_OPINIONS).map(opinionOf),
    frames: frames
      .slice(0, MAX_FRAMES)
      .flatMap(({ start, end, verdicts: [best] }) => (best ? [{ start, end, opinion: opinionOf(best) }] : [])),
  };
}

function opinionOf({ title, certainty, faults, why, advice, fix, reading, decoded }: Verdict): Opinion {
  const page = /troubleshoot\/[\w-]+\/$/.exec(advice.at(-1) ?? "")?.[0];
  return {
    title,
    certainty,
    faults,
    why,
    advice: page ? advice.slice(0, -1) : advice,
    page,
    fix,
    message: reading && decoded && { subject: reading, bytes: decoded.bytes },
  };
}
