import { type DiagnosisReport, plotOf, type RecordPlace, type ShownFinding } from "kafka-wire/internal/diagnosis";
import { wordsOf } from "../../../troubleshoot/command-words.ts";
import { withCopyButton } from "../../../troubleshoot/copy-button.ts";
import { button, make, withCode } from "../../dom.ts";
import type { WantedField } from "../find-field.ts";
import type { Chart } from "./chart.ts";

/** Selects an exchange by its number, and marks a field in it. */
export type ShowField = (exchange: number, field: WantedField) => void;

const root = document.body.dataset.root ?? "";

/** Returns the field that proves a finding in its evidence. */
export function proofOf({ fields, picture }: ShownFinding): WantedField {
  return { ...picture, fields };
}

function commandBlock(command: string): HTMLElement {
  const words = wordsOf(command).map((word) => make("span", {}, word));
  return withCopyButton(make("div", { className: "command" }, make("code", {}, ...words)));
}

/** The findings of a diagnosis, each with its picture. It needs `loadListingStyles`. */
export class FindingsPanel {
  readonly element: HTMLElement = make("section", { className: "findings", ariaLabel: "Findings" });
  readonly #showField: ShowField;
  readonly #showRecord: (place: RecordPlace) => void;
  /** What the reader has opened or closed. */
  readonly #isOpen = new Map<string, boolean>();
  #charts: Chart[] = [];

  constructor(showField: ShowField, showRecord: (place: RecordPlace) => void) {
    this.#showField = showField;
    this.#showRecord = showRecord;
  }

  /** Shows a report instead of the last one. Open findings stay open. */
  show(report: DiagnosisReport): void {
    const { headline, findings, notChecked } = report;
    const focused = this.element.querySelector<HTMLElement>("details:focus-within")?.dataset.key;
    const title = make("h2", {}, headline);
    const rest = make("ul", {}, ...notChecked.map((text) => make("li", {}, ...withCode(text))));
    const head =
      notChecked.length > 0
        ? this.#fold("", false, [title, make("span", {}, `Not checked (${notChecked.length})`)], rest)
        : title;
    this.destroy();
    this.element.replaceChildren(head, ...findings.map((finding, i) => this.#findingOf(finding, report, i === 0)));
    for (const fold of this.element.querySelectorAll("details"))
      if (fold.dataset.key === focused) fold.querySelector("summary")!.focus({ preventScroll: true });
  }

  /** Releases the pictures. */
  destroy(): void {
    for (const chart of this.#charts.splice(0)) chart.destroy();
  }

  #findingOf(finding: ShownFinding, report: DiagnosisReport, isFirst: boolean): HTMLElement {
    const { id, severity, subjects, summary, details, fix, commands, record, evidence, picture, page } = finding;
    const links = evidence.map((number) =>
      button(String(number), () => this.#showField(number, proofOf(finding)), {
        className: "link",
        ariaLabel: `Exchange ${number}`,
      }),
    );
    // In another tab, because leaving the page closes the file.
    const more = make("a", { href: root + page, target: "_blank" }, "More about this");
    const text = make(
      "div",
      {},
      ...details.map((detail) => make("p", {}, ...withCode(detail))),
      make("p", {}, make("b", {}, "Fix: "), ...withCode(fix)),
      ...commands.map(commandBlock),
      make(
        "p",
        { className: "evidence" },
        ...(record ? [button("Show the record", () => this.#showRecord(record), { className: "link" })] : []),
        ...(links.length > 0 ? [make("span", {}, "Evidence: exchange", ...links)] : []),
        more,
      ),
    );
    const place = make("div");
    const title = make("h3", {}, ...withCode(severity === "note" ? `Note: ${summary}` : summary));
    const fold = this.#fold(
      `${id} ${subjects[0]}`,
      isFirst && severity === "problem",
      [title],
      make("div", {}, text, place),
    );
    fold.className = `finding ${severity === "note" ? "minor" : ""}`;
    const draw = async (): Promise<void> => {
      const { Chart } = await import("./chart.ts");
      if (!fold.open || !place.isConnected || place.firstChild) return;
      const chart = new Chart(plotOf(picture, report), ({ fields }, { exchange, value }) =>
        this.#showField(exchange, { ...picture, fields, value: picture.unit === "count" ? undefined : value }),
      );
      this.#charts.push(chart);
      place.append(chart.element);
    };
    fold.addEventListener(
      "toggle",
      () => fold.open && draw().catch(() => place.replaceChildren("The picture couldn't be loaded.")),
    );
    return fold;
  }

  #fold(key: string, isOpenAtFirst: boolean, title: readonly Node[], content: Node): HTMLDetailsElement {
    const fold = make(
      "details",
      { open: this.#isOpen.get(key) ?? isOpenAtFirst },
      make("summary", {}, ...title),
      content,
    );
    fold.dataset.key = key;
    fold.addEventListener("toggle", () => this.#isOpen.set(key, fold.open));
    return fold;
  }
}
