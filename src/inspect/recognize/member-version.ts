import type { Verdict } from "../explanation/index.ts";
import { decodeReading } from "./decode-reading.ts";
import { listMistakes } from "./encoder/change.ts";
import { createFix } from "./fix.ts";
import { MISSING_VERSION } from "./member-mistakes.ts";
import type { AnswerContext } from "./message-answer.ts";
import { isMember } from "./prices.ts";

/** A subscription or an assignment always starts with its version. So one that only reads as a body lacks it. */
export function requireMemberVersion(verdict: Verdict, { catalog, bytes, budget, hint }: AnswerContext): Verdict {
  const { reading, faults, fix, mistakes = [] } = verdict;
  const isMemberBody = reading?.kind === "message" && !reading.stored && isMember(reading.name);
  if (!isMemberBody || hint.framing === "body") return verdict;
  if (faults.length > 0 && !fix) return { ...verdict, faults: [...faults, MISSING_VERSION] };
  const withVersion = { ...reading, stored: true };
  const change = { at: 0, remove: 0, insert: Uint8Array.of(0, reading.version), mistake: MISSING_VERSION };
  return {
    ...verdict,
    // The bodies of some requests have the same layout.
    certainty: hint.name === reading.name ? verdict.certainty : "possible",
    faults: [MISSING_VERSION, ...faults],
    mistakes: [...listMistakes([change]), ...mistakes],
    fix: createFix(bytes, [change, ...(fix?.edits.toReversed() ?? [])], false),
    why: ["If you left it out on purpose, read the bytes as a body (--body)."],
    reading: withVersion,
    decoded: decodeReading(catalog, withVersion, bytes, budget),
  };
}
