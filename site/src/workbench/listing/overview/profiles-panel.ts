import { amountOf } from "../../../../../src/core/text/index.ts";
import type { DiagnosisReport, ShownProfile } from "../../../../../src/troubleshoot/diagnosis/index.ts";
import { button, make, withCode } from "../../dom.ts";
import { createFold, followOptions, optionOf, setOption } from "../../view-options.ts";
import type { Scope } from "../scope.ts";
import { eventLegend, eventTimeline } from "./event-timeline.ts";

const PAGE = 10;

/** The profiles of the clients in the chosen scope, each folded. */
export class ProfilesPanel {
  readonly element: HTMLElement = make("section", { className: "profiles", ariaLabel: "Profiles", hidden: true });
  readonly #showExchange: (number: number) => void;
  #report: DiagnosisReport | undefined;
  #scope: Scope = {};

  constructor(showExchange: (number: number) => void) {
    this.#showExchange = showExchange;
    followOptions(this.element, () => this.#draw());
  }

  show(report: DiagnosisReport): void {
    this.#report = report;
    this.#draw();
  }

  setScope(scope: Scope): void {
    this.#scope = scope;
    this.#draw();
  }

  #draw(): void {
    const { clients = [], omittedClients = 0, start = 0, end = 0 } = this.#report ?? {};
    const chosen = clients.filter((profile) => isIn(profile, this.#scope));
    const folds = chosen
      .slice(0, optionOf("all profiles", false) ? undefined : PAGE)
      .map((profile) => this.#foldOf(profile, end - start, chosen.length === 1));
    this.element.hidden = chosen.length + omittedClients === 0;
    this.element.replaceChildren(make("h2", {}, "Profiles"), ...folds);
    if (chosen.length > folds.length) {
      const text = `Show ${amountOf(chosen.length - folds.length, "more client")}`;
      this.element.append(button(text, () => this.#showAll(), { className: "link" }));
    }
    if (omittedClients === 0) return;
    const text = `There are too many clients, so ${amountOf(omittedClients, "client")} got no profile.`;
    this.element.append(make("p", { className: "soft" }, text));
  }

  #showAll(): void {
    setOption("all profiles", true);
    this.#draw();
    this.element.querySelectorAll("summary")[PAGE]?.focus();
  }

  /** Its content is made when it is first opened. */
  #foldOf(profile: ShownProfile, seconds: number, isOnly: boolean): HTMLElement {
    const { title, work } = profile;
    const summary = make("summary", {}, ...withCode(title));
    if (work.some(({ limit }) => limit)) summary.append(" ", make("b", {}, "Limited"));
    const fold = createFold(`profile ${title}`, summary, isOnly);
    const fill = (): void => {
      if (fold.open && !summary.nextSibling) fold.append(...this.#contentOf(profile, seconds));
    };
    fold.addEventListener("toggle", fill);
    fill();
    return fold;
  }

  #contentOf({ facts, events, omittedEvents }: ShownProfile, seconds: number): HTMLElement[] {
    const rows = facts.map(([label, text]) => rowOf(label, text));
    rows.push(rowOf("Events", events.length > 0 ? "Choose a mark to open its exchange." : "None."));
    const parts: HTMLElement[] = [make("dl", {}, ...rows)];
    if (events.length > 0) parts.push(eventTimeline(events, seconds, this.#showExchange), eventLegend(events));
    if (omittedEvents > 0)
      parts.push(
        make("p", { className: "soft" }, `The timeline is full, and lacks ${amountOf(omittedEvents, "event")}.`),
      );
    return parts;
  }
}

function rowOf(label: string, text: string): HTMLElement {
  return make("div", {}, make("dt", {}, label), make("dd", {}, ...withCode(text)));
}

function isIn({ name, groups, topics }: ShownProfile, { clientId, group, topic }: Scope): boolean {
  const has = (names: readonly string[], wanted: string | undefined): boolean =>
    wanted === undefined || names.includes(wanted);
  return has([name], clientId) && has(groups, group) && has(topics, topic);
}
