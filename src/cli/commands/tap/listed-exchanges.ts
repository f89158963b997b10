// Prepares a tap's recent exchanges for the workbench.
import { defaultCatalog } from "../../../core/catalog/index.ts";
import type { Subject } from "../../../core/protocol/index.ts";
import { isSameBytes } from "../../../core/wire/index.ts";
import { blankedFrame } from "../../../live/record/index.ts";
import { type ListedRow, listedRowOf } from "../../../traffic/analysis/index.ts";
import { messagesOf, subjectOf } from "../../../traffic/dissect/index.ts";
import type { RecentExchanges } from "../../../troubleshoot/tap/index.ts";

/** A row has this many topics, groups and errors. */
const MAX_NAMES = 20;

/** The rows after a number that are still there, the oldest first. */
export function rowsAfter(recent: RecentExchanges, after: number): ListedRow[] {
  return Array.from(
    recent.where(({ number }) => number > after),
    (exchange) => shortRow(listedRowOf(defaultCatalog(), recent.names, exchange)),
  );
}

/** The request and the response of an exchange. Undefined if they are gone. */
export function framesOf(
  recent: RecentExchanges,
  number: number,
  showSecrets: boolean,
):
  | { subject: Subject | undefined; bytes: Uint8Array; secrets: "shown" | "hidden by the tap" | undefined }[]
  | undefined {
  const exchange = recent.exchangeOf(number);
  if (!exchange) return undefined;
  return messagesOf(exchange).map((message) => {
    const { bytes } = message.frame!;
    const subject = subjectOf(defaultCatalog(), message.frame!);
    const blanked = blankedFrame(exchange, message);
    if (isSameBytes(blanked, bytes)) return { subject, bytes, secrets: undefined };
    return showSecrets
      ? { subject, bytes, secrets: "shown" }
      : { subject, bytes: blanked, secrets: "hidden by the tap" };
  });
}

function shortRow(row: ListedRow): ListedRow {
  for (const key of ["topics", "sessionTopics", "unnamedTopics", "groups", "errors"] as const)
    if (row[key] && row[key].length > MAX_NAMES)
      Object.assign(row, { [key]: row[key].slice(0, MAX_NAMES), lacksNames: true });
  return row;
}
