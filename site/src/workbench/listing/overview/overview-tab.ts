import { amountOf, formatMs } from "../../../../../src/core/text/index.ts";
import type { DiagnosisReport, RecordPlace } from "../../../../../src/troubleshoot/diagnosis/index.ts";
import { button, make } from "../../dom.ts";
import type { WantedField } from "../find-field.ts";
import type { Entry, Figures, Listing } from "../listing.ts";
import type { Scope } from "../scope.ts";
import type { TabPanel } from "../tabs.ts";
import type { VerdictPanel } from "../verdict/verdict-panel.ts";
import { FindingsPanel } from "./findings-panel.ts";
import { FlowPicture } from "./flow-picture.ts";
import { ProfilesPanel } from "./profiles-panel.ts";
import { ScopeButtons } from "./scope-buttons.ts";
import type { SortableTable } from "./sortable-table.ts";
import { type ClientRow, clientTable, type PartitionRow, partitionRowsOf, partitionTable } from "./tables.ts";

/** What the overview tells its owner. */
export interface OverviewEvents {
  showExchange(number: number, field?: WantedField): void;
  showRecord(place: RecordPlace): void;
  /** Shows the exchanges that failed. */
  showProblems(): void;
  setScope(scope: Scope): void;
}

/** The findings of a capture, the picture of its flows, its clients with their profiles, and its partitions. */
export class OverviewTab implements TabPanel {
  readonly element: HTMLElement = make("div", { className: "overview" });
  readonly #events: OverviewEvents;
  readonly #verdict: VerdictPanel | undefined;
  readonly #findings: FindingsPanel;
  readonly #buttons: ScopeButtons;
  readonly #flows: FlowPicture;
  readonly #clients: SortableTable<ClientRow>;
  readonly #profiles: ProfilesPanel;
  readonly #partitions: SortableTable<PartitionRow>;
  readonly #links = make("p", { className: "leads" });
  readonly #sum = make("p", { className: "soft" });
  #listing: Listing | undefined;
  /** The state that is on the page. A hidden tab isn't drawn. */
  #drawn: Listing | undefined;

  /** @param name that of the capture file */
  constructor(name: string, events: OverviewEvents, verdict?: VerdictPanel) {
    this.#verdict = verdict;
    this.#events = events;
    this.#findings = new FindingsPanel(events, name);
    this.#buttons = new ScopeButtons(events.setScope);
    this.#flows = new FlowPicture(this.#buttons);
    this.#clients = clientTable(this.#buttons);
    this.#profiles = new ProfilesPanel((number) => events.showExchange(number));
    this.#partitions = partitionTable(this.#buttons);
    const parts = [this.#findings, this.#flows, this.#clients, this.#profiles, this.#partitions].map(
      ({ element }) => element,
    );
    this.element.append(verdict?.element ?? "", parts[0]!, this.#links, ...parts.slice(1), this.#sum);
  }

  /** Takes a listing, or a later state of it. */
  update(listing: Listing): void {
    this.#listing = listing;
    if (!this.element.hidden) this.#draw();
  }

  shown(): void {
    this.#draw();
    void this.#verdict?.opened();
  }

  #draw(): void {
    const [before, listing] = [this.#drawn, this.#listing];
    if (!listing || listing === before) return;
    const { report, figures, entries, sum } = listing;
    const focused = this.element.querySelector<HTMLElement>("button:focus")?.dataset.key;
    this.#drawn = listing;
    if (report && report !== before?.report) this.#findings.show(this.#verdict ? belowVerdict(report) : report);
    if (report && report !== before?.report) this.#profiles.show(report);
    if (report && figures && figures !== before?.figures) this.#showFigures(figures, report);
    this.#links.replaceChildren(...this.#linksOf(entries));
    this.#sum.textContent = sum;
    const buttons = focused === undefined ? [] : [...this.element.querySelectorAll("button")];
    if (!this.element.matches(":focus-within"))
      buttons.find(({ dataset }) => dataset.key === focused)?.focus({ preventScroll: true });
  }

  /** Marks what the other tabs are filtered by. */
  setScope(scope: Scope): void {
    this.#buttons.mark(this.element, scope);
    this.#profiles.setScope(scope);
  }

  /** Releases the pictures. */
  destroy(): void {
    this.#findings.destroy();
  }

  #showFigures(figures: Figures, { findings, statuses, clients = [] }: DiagnosisReport): void {
    // The recording of a probe has no traffic of applications. The findings panel shows its lags.
    if (statuses) return;
    const problems = findings.filter(({ severity }) => severity === "problem");
    const isNamed = (name: string): boolean => problems.some(({ summary }) => summary.includes(`\`${name}\``));
    this.#flows.show(figures, new Set(problems.flatMap(({ subjects }) => subjects.filter(isNamed))));
    // A profile also knows a library that doesn't tell its name.
    const libraries = new Map(clients.map(({ host, name, library }) => [`${host} ${name}`, library]));
    this.#clients.show(
      figures.clients.map((row) => ({
        ...row,
        software: row.software ?? libraries.get(`${row.host} ${row.clientId || row.host}`) ?? null,
      })),
    );
    this.#partitions.show(partitionRowsOf(figures.partitions));
  }

  #linksOf(entries: readonly Entry[]): HTMLElement[] {
    const link = (key: string, text: string, run: () => void): HTMLElement =>
      button(text, run, { className: "link", attributes: { "data-key": key } });
    const failed = entries.filter(({ hasFailed }) => hasFailed).length;
    const slowest = slowestOf(entries);
    const links: HTMLElement[] = [];
    if (failed > 0) links.push(link("problems", amountOf(failed, "failed exchange"), this.#events.showProblems));
    if (slowest) {
      const text = `Slowest: ${slowest.title}, ${formatMs(slowest.length)} ms`;
      links.push(link("slowest", text, () => this.#events.showExchange(slowest.number)));
    }
    return links;
  }
}

/** A bare "No problems found" would contradict a failed verdict, and an old problem a new verdict. */
function belowVerdict(report: DiagnosisReport): DiagnosisReport {
  const result = report.headline.replace(/^./, (first) => first.toLowerCase());
  return { ...report, headline: `Other checks, since the tap started: ${result}` };
}

/** A long poll is slow on purpose. */
function slowestOf(entries: readonly Entry[]): Entry | undefined {
  let slowest: Entry | undefined;
  for (const entry of entries)
    if (entry.row!.maxWaitMs + entry.row!.queuedMs === 0 && entry.length > (slowest?.length ?? 0)) slowest = entry;
  return slowest;
}
