import { type Mistake, mistakeText } from "../../core/mistakes/index.ts";
import { counted } from "../../core/text/index.ts";
import type { ExchangeRow } from "../dissect/index.ts";

/** What has each kind of mistake, and how it is named. */
const SUMMARIES: Readonly<Record<Mistake["kind"], (count: number) => string>> = {
  "wrong-correlation-id": (count) => `${counted(count, "response")} had a wrong correlation ID:`,
  "wrong-response-version": (count) => `${counted(count, "response")} had the wrong version:`,
  "length-counts-itself": (count) => `${counted(count, "exchange")} had a length that counts itself:`,
};
/** Further exchanges are only counted. */
const MAX_LISTED = 3;

/** Counts the exchanges with each kind of mistake. */
export class MistakeCount {
  readonly #kinds = new Map<Mistake["kind"], { count: number; details: string[]; isFault: boolean }>();

  add({ number, mistakes }: ExchangeRow): void {
    for (const kind of new Set(mistakes.map((mistake) => mistake.kind))) {
      const own = mistakes.filter((mistake) => mistake.kind === kind);
      const seen = this.#kinds.get(kind) ?? { count: 0, details: [], isFault: false };
      this.#kinds.set(kind, seen);
      seen.isFault ||= own.some(breaksFraming);
      if (++seen.count <= MAX_LISTED) seen.details.push(`exchange ${number}: ${own.map(sentenceOf).join(" ")}`);
    }
  }

  /** Describes each kind, with its first exchanges. */
  *notes(): Generator<{ text: string; details: string[]; isFault: boolean }> {
    for (const [kind, { count, details, isFault }] of this.#kinds) {
      const more = count > MAX_LISTED ? [`and ${count - MAX_LISTED} more`] : [];
      yield { text: SUMMARIES[kind](count), details: [...details, ...more], isFault };
    }
  }
}

/** With such a mistake, the other side can't find the message at all. If another one hides fields, that is a flaw too. */
function breaksFraming(mistake: Mistake): boolean {
  return mistake.kind === "wrong-correlation-id" || ("of" in mistake && mistake.of === "frame");
}

function sentenceOf(mistake: Mistake): string {
  const text = mistakeText(mistake);
  return mistake.kind === "length-counts-itself" ? `In the ${mistake.direction}, t${text.slice(1)}` : text;
}
