import {
  clusterAdviceForFile,
  type DiagnosisReport,
  type Picture,
  plotOf,
  type RecordPlace,
  type ShownFinding,
  type WrittenFinding,
} from "../../../../../src/troubleshoot/diagnosis/index.ts";
import { commandBlock } from "../../../troubleshoot/command-block.ts";
import { button, make, withCode } from "../../dom.ts";
import { withStatus } from "../../status.ts";
import { createFold } from "../../view-options.ts";
import type { WantedField } from "../find-field.ts";
import type { Chart } from "./chart.ts";
import { clusterParts } from "./cluster-parts.ts";

/** The ways from a finding to the traffic that proves it. */
export interface EvidenceLinks {
  /** Selects an exchange by its number, and marks a field in it. */
  showExchange(number: number, field?: WantedField): void;
  showRecord(place: RecordPlace): void;
}

const root = document.body.dataset.root ?? "";

/** Returns the field that proves a finding in its evidence. */
export function proofOf({ fields, picture }: ShownFinding): WantedField {
  return { ...picture, fields };
}

/** A point of exchange 0 leads nowhere. */
function withoutExchanges(picture: Picture): Picture {
  const lines = picture.lines.map((line): Picture["lines"][number] => ({
    ...line,
    points: line.points.map(([time, value]) => [time, value, 0]),
  }));
  return { ...picture, lines };
}

/** The findings of a diagnosis, each with its picture. It needs findings.css. */
export class FindingsPanel {
  readonly element: HTMLElement = make("section", { className: "findings", ariaLabel: "Findings" });
  readonly #links: EvidenceLinks | undefined;
  readonly #fileName: string;
  #charts: Chart[] = [];

  /** Leave the arguments out if the page doesn't have the traffic. */
  constructor(links?: EvidenceLinks, fileName = "FILE") {
    this.#fileName = fileName;
    this.#links = links;
  }

  /** Shows a report instead of the last one. Open findings stay open. */
  show(report: DiagnosisReport): void {
    const { headline, findings, notChecked, statuses, lagPicture } = report;
    const focused = this.element.querySelector<HTMLElement>("details:focus-within")?.dataset.key;
    const title = make("h2", {}, ...withCode(headline));
    const rest = make("ul", {}, ...notChecked.map((text) => make("li", {}, ...withCode(text))));
    const head =
      notChecked.length > 0 && !statuses
        ? this.#fold("", false, [title, make("span", {}, `Not checked (${notChecked.length})`)], rest)
        : title;
    this.destroy();
    this.element.replaceChildren(head, ...findings.map((finding, i) => this.#findingOf(finding, i === 0, report)));
    const advice = clusterAdviceForFile(report, this.#fileName).flatMap(({ text, command }) => [
      make("p", {}, text),
      commandBlock(command),
    ]);
    if (advice.length > 0) this.element.append(make("div", { className: "gaps" }, ...advice));
    if (statuses) {
      const place = make("div");
      this.element.append(...clusterParts(report, place));
      if (lagPicture) void this.#draw(lagPicture, report, place);
    }
    for (const fold of this.element.querySelectorAll("details"))
      if (fold.dataset.key === focused) fold.querySelector("summary")!.focus({ preventScroll: true });
  }

  /** Shows findings that have no pictures, without a headline. */
  showTexts(findings: readonly WrittenFinding[]): void {
    this.element.replaceChildren(...findings.map((finding, i) => this.#findingOf(finding, i === 0)));
  }

  /** Releases the pictures. */
  destroy(): void {
    for (const chart of this.#charts.splice(0)) chart.destroy();
  }

  #findingOf(finding: WrittenFinding | ShownFinding, isFirst: boolean, report?: DiagnosisReport): HTMLElement {
    const { id, severity, subjects, summary, details, fix, settings = [], commands, page } = finding;
    // In another tab, because leaving the page closes the file.
    const more = make("a", { href: root + page, target: "_blank" }, "More about this");
    const text = make(
      "div",
      {},
      ...details.map((detail) => make("p", {}, ...withCode(detail))),
      make("p", {}, make("b", {}, "Fix: "), ...withCode(fix)),
      ...(settings.length > 0 ? [commandBlock(settings.join("\n"))] : []),
      ...commands.map(commandBlock),
      make("p", { className: "evidence" }, ...this.#evidenceOf(finding), more),
    );
    const hasPicture = report && "picture" in finding && finding.picture.lines.length > 0;
    const place = make("div");
    const title = make("h3", {}, ...withCode(severity === "note" ? `Note: ${summary}` : summary));
    const fold = this.#fold(
      `${report ? "" : "verdict "}${id} ${subjects[0]}`,
      isFirst && severity === "problem",
      [title],
      hasPicture ? make("div", {}, text, place) : make("div", { className: "text-only" }, text),
    );
    fold.className = `finding ${severity === "note" ? "minor" : ""}`;
    fold.addEventListener("toggle", () => fold.open && hasPicture && this.#draw(finding.picture, report, place));
    return fold;
  }

  #evidenceOf(finding: WrittenFinding | ShownFinding): HTMLElement[] {
    const { record, evidence } = finding;
    const links = this.#links;
    if (!links) return [];
    const numbers = evidence.map((number) =>
      button(String(number), () => links.showExchange(number, "picture" in finding ? proofOf(finding) : undefined), {
        className: "link",
        ariaLabel: `Exchange ${number}`,
      }),
    );
    return [
      ...(record ? [button("Show the record", () => links.showRecord(record), { className: "link" })] : []),
      ...(numbers.length > 0 ? [make("span", {}, "Evidence: exchange", ...numbers)] : []),
    ];
  }

  async #draw(picture: Picture, report: DiagnosisReport, place: HTMLElement): Promise<void> {
    try {
      const { Chart } = await withStatus("Loading the picture", import("./chart.ts"));
      if (!place.isConnected || place.querySelector("figure")) return;
      const plot = plotOf(this.#links ? picture : withoutExchanges(picture), report);
      const chart = new Chart(plot, ({ fields }, { exchange, value }) =>
        this.#links?.showExchange(exchange, {
          ...picture,
          fields,
          value: picture.unit === "count" ? undefined : value,
        }),
      );
      this.#charts.push(chart);
      place.replaceChildren(chart.element);
    } catch {
      // Some browsers remember a failed import until the next reload.
      const again = button("Try again", () => void this.#draw(picture, report, place), { className: "link" });
      place.replaceChildren("The picture didn't load. ", again, ". If that doesn't help, reload the page.");
    }
  }

  #fold(key: string, isOpenAtFirst: boolean, title: readonly Node[], content: Node): HTMLDetailsElement {
    const fold = createFold(`finding ${key}`, make("summary", {}, ...title), isOpenAtFirst);
    fold.append(content);
    fold.dataset.key = key;
    return fold;
  }
}
