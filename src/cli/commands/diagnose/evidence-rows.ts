import { formatMs } from "../../../core/text/index.ts";
import {
  apiTitle,
  CoveredFiles,
  delayText,
  formatTime,
  problemsOf,
  shownTopics,
  someOf,
} from "../../../traffic/analysis/index.ts";
import type { CaptureFile, DissectOptions, ExchangeRow } from "../../../traffic/dissect/index.ts";

/** The titles of the cells of a row. */
export const EVIDENCE_COLUMNS: readonly string[] = ["Evidence", "Time (UTC)", "ms", "Client", "Broker", "API", "About"];

/** The rows of later exchanges take a second pass. */
const MAX_ROWS = 50_000;
const MAX_NAMES = 3;
const MAX_CELL = 200;

/** Keeps exchanges as table rows, because it is only clear at the end which ones are evidence. */
export class EvidenceRows {
  readonly #rows = new Map<number, string[]>();

  add(row: ExchangeRow): void {
    if (this.#rows.size < MAX_ROWS) this.#rows.set(row.number, cellsOf(row));
  }

  /** Returns undefined for a late exchange of a pipe. */
  get(number: number): readonly string[] | undefined {
    return this.#rows.get(number);
  }

  /** Reads the files again for the exchanges that weren't kept. Pass the names that the first pass has found. */
  async complete(
    numbers: readonly number[],
    files: readonly CaptureFile[],
    options: Omit<DissectOptions, "onEvent">,
  ): Promise<void> {
    const missing = new Set(numbers.filter((number) => !this.#rows.has(number)));
    if (missing.size === 0 || files.some(({ isPipe }) => isPipe)) return;
    const traffic = new CoveredFiles(files, {
      ...options,
      findsNames: false,
      // The diagnosis has reported it.
      onError() {},
      onEvent: (event) => {
        if (event.kind === "exchange" && missing.delete(event.exchange.number))
          this.#rows.set(event.exchange.number, cellsOf(event.exchange));
      },
    });
    for await (const _ of traffic.read()) if (missing.size === 0) return;
  }
}

function cellsOf(row: ExchangeRow): string[] {
  const { number, time, latencyMs, clientId, client, broker, apiVersion, groups } = row;
  const about = [someOf([...groups, ...shownTopics(row)], MAX_NAMES), ...problemsOf(row), delayText(row)];
  return [
    String(number),
    Number.isNaN(time) ? "" : formatTime(time / 1000).slice(11, 23),
    latencyMs === null ? "" : formatMs(latencyMs),
    clientId || client,
    broker,
    `${apiTitle(row)} v${apiVersion}`,
    about.filter(Boolean).join("; "),
  ].map((cell) => (cell.length > MAX_CELL ? `${cell.slice(0, MAX_CELL)}…` : cell));
}
