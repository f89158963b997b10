import { amountOf } from "../../../../src/core/text/index.ts";
import { fromBase64 } from "../../../../src/core/wire/index.ts";
import { countPlaces, type ListedRow, MAX_LISTED_PLACES } from "../../../../src/traffic/analysis/index.ts";
import type { DiagnosisReport } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { button } from "../dom.ts";
import { byId } from "../page.ts";
import { loadSchemas } from "../schemas/load-schemas.ts";
import { withStatus } from "../status.ts";
import { followOptions, optionOf, setOption } from "../view-options.ts";
import { loadWords } from "../words.ts";
import { loadAvailableCodecs } from "./available-codecs.ts";
import { entryOf } from "./exchange-entry.ts";
import type { Entry, EntryMessage, Figures, Listing } from "./listing.ts";
import { loadListingStyles } from "./listing-styles.ts";
import { ListingView } from "./listing-view.ts";
import type { ListingHost } from "./open-listing.ts";
import { tapSearch } from "./records/search-tap.ts";
import { RulesClient } from "./rules/rules-client.ts";
import { RulesPanel } from "./rules/rules-panel.ts";
import { askTap } from "./tap-client.ts";
import { useTapSchemas } from "./tap-schemas.ts";
import { VerdictPanel } from "./verdict/verdict-panel.ts";

const POLL_MS = 500;
const STOPPED_POLL_MS = 2000;
/** Pictures that are drawn again all the time can't be read. A new finding comes at once. */
const REDRAW_MS = 10_000;
/** The tap keeps as many. */
const MAX_ROWS = 10_000;

/** What has happened since the page last asked. */
interface News {
  to: string;
  /** The number of the newest exchange. */
  last: number;
  rows: ListedRow[];
  report: DiagnosisReport;
  /** Only if they are newer than those that the page has. */
  figures?: Figures;
}

/** A request or response, as the tap sends it. */
type SentMessage = Pick<EntryMessage, "subject" | "secrets"> & { base64: string };

/**
 * Shows the traffic of `kwire tap --ui` as it comes, with its verdict and the controls for its rules.
 * @throws Error if the tap refuses the token
 */
export async function openTap(token: string, host: Omit<ListingHost, "skipped" | "progress">): Promise<ListingView> {
  const ask = async <Body>(path: string): Promise<Body> => (await askTap(path, token, host.signal)).json();
  const rulesClient = new RulesClient(token, host.signal);
  const [first, setup] = await Promise.all([
    ask<News>("rows-after/0"),
    rulesClient.setup(),
    loadWords(),
    loadSchemas(),
    useTapSchemas(token, host.signal, () => view.refresh()),
    loadAvailableCodecs(),
    loadListingStyles(),
  ]);
  const rules = new RulesPanel(rulesClient, setup);
  await rules.refresh();
  host.signal.throwIfAborted();
  const verdict = new VerdictPanel(token, host.signal);
  const rows = new LiveRows();
  let wasPaused = false;
  const isPaused = (): boolean => {
    // While the page shows something else, the options are those of another visit.
    if (!byId("listing").hidden) wasPaused = optionOf("paused", false);
    return wasPaused;
  };
  const showPause = (): void => {
    pause.textContent = optionOf("paused", false) ? "Resume" : "Pause";
  };
  const togglePause = (): void => {
    wasPaused = !isPaused();
    setOption("paused", wasPaused);
    showPause();
  };
  const pause = button("", togglePause, { className: "button" });
  followOptions(pause, showPause);
  showPause();
  const load = (number: number): void =>
    void withStatus("Loading the selected row", ask<SentMessage[]>(`exchange/${number}`)).then(
      (messages) =>
        view.showMessages(
          number,
          messages.map(({ subject, secrets, base64 }, i) => ({
            label: i ? "Response" : "Request",
            subject,
            secrets,
            bytes: fromBase64(base64)!,
          })),
        ),
      (error: Error) => view.say(error.message),
    );
  const view = new ListingView(host.show(), `Tap for ${first.to}`, rows.add(first), {
    ...host,
    load,
    search: tapSearch(token),
    control: pause,
    panel: rules.element,
    verdict,
    emptyText: `No traffic yet. Give your client ${setup.address} as its bootstrap server.`,
    unlistedText: "Older traffic is gone.",
    firstTab: "Exchanges",
  });
  host.signal.addEventListener("abort", () => view.destroy());
  let known = "";
  const poll = async (): Promise<void> => {
    await Promise.all([rules.refresh(), verdict.refresh()]);
    const news = isPaused() ? undefined : await ask<News>(`rows-after/${rows.last}?figures-after=${rows.figuresEnd}`);
    const state = news && JSON.stringify([news.last, news.report.end]);
    if (!news || isPaused() || (state === known && news.report.end === rows.listing.report?.end)) return;
    known = state!;
    view.update(rows.add(news));
  };
  const showFailure = (failure: string | undefined): void => {
    const hasStopped = failure !== undefined;
    pause.hidden = hasStopped;
    rules.setStopped(hasStopped);
    verdict.setStopped(hasStopped);
    view.update({ ...rows.listing, warnings: hasStopped ? [failure] : [] });
    if (!hasStopped) view.refresh();
  };
  // A tap that can't be reached looks like one that has stopped, so the page never gives up.
  const follow = async (): Promise<void> => {
    for (let shown: string | undefined; ;) {
      await new Promise((resolve) => setTimeout(resolve, shown === undefined ? POLL_MS : STOPPED_POLL_MS));
      const failure = await poll().then(
        () => undefined,
        (error: Error) => error.message,
      );
      if (host.signal.aborted) return;
      if (failure !== shown) showFailure(failure);
      shown = failure;
    }
  };
  void follow();
  return view;
}

/** The newest rows of a tap. */
class LiveRows {
  last = 0;
  /** The end of the traffic that the figures cover, in seconds since 1970. */
  figuresEnd = 0;
  listing: Listing = { kind: "capture", entries: [], facts: [], warnings: [], sum: "" };
  /** The time of the first row, in milliseconds since 1970. */
  #origin: number | undefined;
  #missedCount = 0;
  #reportAt = 0;

  add({ last, rows, report: newest, figures = this.listing.figures }: News): Listing {
    const shown = this.listing.report;
    const isDue = shown?.findings.length !== newest.findings.length || Date.now() - this.#reportAt > REDRAW_MS;
    const report = isDue || shown.end === 0 ? newest : shown;
    if (report === newest) this.#reportAt = Date.now();
    this.#missedCount += last - this.last - rows.length;
    this.last = last;
    this.figuresEnd = newest.end;
    const entries = takeNewest([...this.listing.entries, ...rows.map((row) => this.#entryOf(row))]);
    const facts = [amountOf(last, "exchange")];
    const missed = this.#missedCount > 0 ? ` This page missed ${amountOf(this.#missedCount, "older row")}.` : "";
    const sum =
      last > entries.length ? `The list has the newest ${amountOf(entries.length, "exchange")}.${missed}` : "";
    this.listing = { kind: "capture", entries, facts, warnings: [], sum, isPartial: sum !== "", report, figures };
    return this.listing;
  }

  #entryOf(row: ListedRow): Entry {
    const entry = entryOf(row);
    this.#origin ??= entry.start;
    entry.start = Math.max(entry.start - this.#origin, 0);
    return entry;
  }
}

/** Returns the last entries, as many as the page has room for. */
function takeNewest(entries: readonly Entry[]): Entry[] {
  let placeCount = 0;
  const lastDropped = entries.findLastIndex(({ row }) => {
    placeCount += countPlaces(row!.places);
    return placeCount > MAX_LISTED_PLACES;
  });
  return entries.slice(lastDropped + 1).slice(-MAX_ROWS);
}
