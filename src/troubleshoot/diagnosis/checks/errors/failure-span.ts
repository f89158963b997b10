import type { ClientFailure, Ledger } from "../../../ledger/index.ts";

/** The time from the first error to the last one. If the client never succeeds again, it lasts until the capture ends. */
export function spanOf(failures: readonly ClientFailure[], { end }: Ledger): [start: number, end: number] {
  return [
    failures.reduce((first, { responses }) => Math.min(first, responses.first), end),
    failures.reduce((last, { responses, run }) => Math.max(last, run ? end : responses.last), 0),
  ];
}
