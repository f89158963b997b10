import { amountOf } from "../../../../../src/core/text/index.ts";
import { button, make, withCode } from "../../dom.ts";
import { type EvidenceLinks, FindingsPanel } from "../overview/findings-panel.ts";
import { askTap } from "../tap-client.ts";
import type { ShownVerdict, VerdictNews } from "./shown-verdict.ts";
import { verdictLists } from "./verdict-lists.ts";

const WAIT_TEXTS = { wire: "Checking the traffic…", log: "Reading the log…", restart: "Starting over…" };
const WHEN_TO_READ = "Read the log when your clients have finished.";

/** The verdict of a tap. Judging takes time from the traffic, so only you and your tests start it. */
export class VerdictPanel {
  readonly element: HTMLElement = make("section", { className: "tap-verdict", ariaLabel: "Verdict" });
  readonly #token: string;
  readonly #signal: AbortSignal;
  readonly #title = make("h2", { ariaLive: "polite" });
  readonly #state = make("p", { className: "state" });
  readonly #error = make("p", { className: "no", role: "alert" });
  readonly #details = make("div");
  readonly #buttons = [
    button("Read the log", () => this.#act("log"), { className: "button" }),
    button("Start over", () => this.#act("restart"), {
      className: "button",
      title: "Forget the records so far, and start the rules again.",
    }),
  ];
  #findings = new FindingsPanel();
  #onChange: (() => void) | undefined;
  #news: VerdictNews = { number: 0, laterExchanges: 0, hasOtherFaults: false };
  #verdict: ShownVerdict | undefined;
  #action: keyof typeof WAIT_TEXTS | undefined;
  #requestCount = 0;
  /** The number of the request whose response is shown. */
  #shownTurn = 0;
  #hasStopped = false;

  constructor(token: string, signal: AbortSignal) {
    this.#token = token;
    this.#signal = signal;
    this.element.append(make("header", {}, this.#title, ...this.#buttons), this.#state, this.#error, this.#details);
    this.#showState();
  }

  /** Whether the page shows a failure. */
  get hasFailed(): boolean {
    return this.#verdict?.verdict === "failed" && !isOnlyTrying(this.#verdict);
  }

  /** Links its findings to the traffic. `onChange` is called after each new verdict. */
  connect(links: EvidenceLinks, onChange: () => void): void {
    this.#findings = new FindingsPanel(links);
    this.#findings.element.ariaLabel = "Findings of the verdict";
    this.#onChange = onChange;
  }

  /** Call it when the reader opens the panel. It judges the wire again, but keeps a verdict that has read the log. */
  async opened(): Promise<void> {
    // If the tap has stopped, the next refresh says so.
    await this.refresh().catch(() => {});
    if (!this.#verdict || (!this.#verdict.isFinal && this.#isOutdated)) await this.#act("wire");
  }

  /**
   * Learns whether the verdict is outdated, or a test has got a newer one.
   * @throws Error if the tap has stopped
   */
  async refresh(): Promise<void> {
    if (!this.#action) await this.#ask(`known=${this.#news.number}`, "GET");
  }

  /** Disables the buttons, or enables them again. The last verdict stays. */
  setStopped(hasStopped: boolean): void {
    this.#hasStopped = hasStopped;
    this.#showState();
  }

  get #isOutdated(): boolean {
    return this.#news.laterExchanges > 0 || this.#news.hasOtherFaults;
  }

  async #act(action: keyof typeof WAIT_TEXTS): Promise<void> {
    if (this.#action || this.#hasStopped) return;
    this.#action = action;
    this.#error.textContent = "";
    this.#showState();
    try {
      await this.#ask(`action=${action}`, "POST");
    } catch (error) {
      this.#error.textContent = (error as Error).message;
    }
    this.#action = undefined;
    this.#showState();
  }

  async #ask(query: string, method: string): Promise<void> {
    const turn = ++this.#requestCount;
    const news: VerdictNews = await (await askTap(`verdict?${query}`, this.#token, this.#signal, method)).json();
    // The response to an earlier request may have an older verdict.
    if (turn < this.#shownTurn) return;
    this.#shownTurn = turn;
    if (news.number !== this.#news.number) this.#show(news.shown);
    this.#news = news;
    this.#showState();
  }

  #show(verdict: ShownVerdict | undefined): void {
    this.#verdict = verdict;
    this.#onChange?.();
    if (!verdict) return this.#details.replaceChildren();
    const reasons = [...verdict.warnings, ...verdict.reasons].map((line) => make("li", {}, ...withCode(line)));
    this.#findings.showTexts(verdict.findings);
    this.#details.replaceChildren(make("ul", {}, ...reasons), verdictLists(verdict), this.#findings.element);
  }

  #showState(): void {
    const verdict = this.#verdict;
    setText(this.#title, verdict ? `${verdict.title}${this.#isOutdated ? " (outdated)" : ""}` : "No verdict yet");
    setText(this.#state, this.#stateText());
    this.element.classList.toggle("outdated", this.#isOutdated);
    this.element.classList.toggle("trying", verdict !== undefined && isOnlyTrying(verdict));
    this.#title.dataset.result = verdict?.verdict ?? "";
    // A button with `disabled` would lose the focus.
    for (const control of this.#buttons) control.ariaDisabled = String(this.#hasStopped || this.#action !== undefined);
  }

  #stateText(): string {
    if (this.#action) return WAIT_TEXTS[this.#action];
    const { laterExchanges, hasOtherFaults } = this.#news;
    const advice = this.#hasStopped ? "The tap has stopped." : WHEN_TO_READ;
    if (!this.#verdict) return advice;
    if (laterExchanges > 0) return `${amountOf(laterExchanges, "exchange")} came after this verdict. ${advice}`;
    if (hasOtherFaults) return `The faults have changed since this verdict. ${advice}`;
    if (this.#verdict.basis === "log") return "The tap has read the log.";
    return `It rests on the wire alone. ${this.#verdict.isFinal ? "The tap hasn't read the whole log." : advice}`;
  }
}

/** Whether nothing is asserted, and nothing was harmed. Someone who only tries a fault by hand needs no warning. */
function isOnlyTrying({ hasAssertion, rows }: ShownVerdict): boolean {
  return !hasAssertion && rows.every(({ verdict }) => verdict !== "failed");
}

/** Setting the same text again would announce it, and end a selection. */
function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
