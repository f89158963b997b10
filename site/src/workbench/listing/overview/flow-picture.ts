import { amountOf, grouped } from "../../../../../src/core/text/index.ts";
import {
  countText,
  flowDelayText,
  legendOf,
  type ProducerFigures,
  type TopicFlow,
  type TopicOverview,
} from "../../../../../src/troubleshoot/ledger/index.ts";
import { button, make } from "../../dom.ts";
import { followOptions, optionOf, setOption } from "../../view-options.ts";
import type { Figures } from "../listing.ts";
import { longName } from "../long-name.ts";
import type { Scope } from "../scope.ts";
import { rateText, seenCount } from "./amounts.ts";
import type { ScopeButtons } from "./scope-buttons.ts";

type Drawn = Pick<Figures, "seconds" | "topics" | "mayLackBrokers" | "partialTopics">;

/** A box in the picture. */
interface Box {
  element: HTMLElement;
  /** How many records go through its line. */
  records: number;
  hasProblem: boolean;
}

const FIRST_TOPICS = 8;
const MORE_TOPICS = 50;
/** Further producers and readers of a topic are only counted. */
const MAX_BOXES = 8;
/** In pixels. */
const WIDEST_LINE = 14;

/** Draws each topic, with its producers on the left and its readers on the right. */
export class FlowPicture {
  readonly element: HTMLElement = make("section", { className: "flows", ariaLabel: "Flows", hidden: true });
  readonly #buttons: ScopeButtons;
  #overview: Drawn = { seconds: 0, topics: [] };
  #troubled: ReadonlySet<string> = new Set();

  constructor(buttons: ScopeButtons) {
    this.#buttons = buttons;
    followOptions(this.element, () => this.show(this.#overview, this.#troubled));
  }

  /** @param troubled the names that a problem is about */
  show(overview: Drawn, troubled: ReadonlySet<string>): void {
    const shown = overview.topics.slice(0, optionOf("topics", FIRST_TOPICS));
    const flows = shown.flatMap((topic) => topic.flows);
    const counts = flows.flatMap((flow) => [seenCount(flow, "written") ?? 0, seenCount(flow, "read") ?? 0]);
    const most = counts.reduce((a, b) => Math.max(a, b), 1);
    const left = overview.topics.length - shown.length;
    this.#overview = overview;
    this.#troubled = troubled;
    this.element.hidden = shown.length === 0;
    this.element.replaceChildren(
      make("h2", {}, "Flows", make("span", {}, "Click a name to filter the other tabs.")),
      make("p", { className: "sides", ariaHidden: "true" }, ...["Producers", "Topics", "Groups"].map(spanOf)),
      make("ul", {}, ...shown.map((topic) => this.#rowOf(topic, most))),
    );
    if (left > 0)
      this.element.append(button(`Show more topics (${left} left)`, () => this.#showMore(), { className: "link" }));
    const hasDelay = flows.some(({ delayMs }) => delayMs !== null);
    const legend = [
      "Rates are records per second.",
      hasDelay && "Delay is the median time from Produce to Fetch.",
      legendOf(flows),
    ];
    this.element.append(make("p", { className: "soft" }, legend.filter(Boolean).join(" ")));
  }

  #showMore(): void {
    const first = optionOf("topics", FIRST_TOPICS);
    setOption("topics", first + MORE_TOPICS);
    this.show(this.#overview, this.#troubled);
    this.element.querySelectorAll<HTMLElement>(".topic")[first]!.focus();
  }

  #rowOf(topic: TopicOverview, most: number): HTMLElement {
    const readers = topic.flows.filter(({ group, clientId }) => (group ?? clientId) !== null);
    const producers = sideOf(topic.producers, (producer) => this.#producerBox(topic, producer), "producer");
    const groups = sideOf(readers, (reader) => this.#readerBox(reader), "reader");
    const height = Math.max(producers.length, groups.length);
    return make(
      "li",
      {},
      columnOf(producers, "Producers"),
      linesOf(producers, height, most, "in"),
      this.#topicBox(topic).element,
      linesOf(groups, height, most, "out"),
      columnOf(groups, "Groups"),
    );
  }

  #producerBox({ topic }: TopicOverview, { clientId, records, sent }: ProducerFigures): Box {
    const facts = [amountOf(records, "record"), sent > records && `${grouped(sent)} sent`];
    return this.#boxOf("producer", clientId, { clientId, topic }, records, facts);
  }

  #topicBox({ topic, partitionCount, flows }: TopicOverview): Box {
    const flow = flows[0]!;
    const written = seenCount(flow, "written");
    return this.#boxOf("topic", topic, { topic }, written, [
      amountOf(partitionCount, "partition") + (this.#overview.partialTopics?.includes(topic) ? " seen" : ""),
      written !== undefined && `${countText(flow, "written")} written`,
      Boolean(seenCount(flow, "lost")) && `${countText(flow, "lost")} lost`,
    ]);
  }

  #readerBox(flow: TopicFlow): Box {
    const { topic, group, clientId, delayMs } = flow;
    const read = seenCount(flow, "read");
    const scope = group === null ? { clientId: clientId!, topic } : { group };
    return this.#boxOf("reader", group ?? clientId!, scope, read, [
      group === null && (this.#overview.mayLackBrokers ? "group unknown" : "no group"),
      read !== undefined && `${countText(flow, "read")} read`,
      `lag ${seenCount(flow, "lag") === undefined ? "unknown" : countText(flow, "lag")}`,
      delayMs !== null && `delay ${flowDelayText(flow)}`,
    ]);
  }

  #boxOf(kind: string, name: string, scope: Scope, records: number | undefined, facts: (string | false)[]): Box {
    const hasProblem = this.#troubled.has(name);
    const rate = records === undefined ? "" : rateText(records, this.#overview.seconds);
    const element = this.#buttons.make(
      scope,
      kind,
      make("code", {}, longName(name, 16)),
      ...(hasProblem ? [make("span", { className: "sr" }, " (has a problem)")] : []),
      " ",
      make("b", {}, rate),
      " ",
      make("small", {}, facts.filter(Boolean).join(" · ")),
    );
    element.classList.toggle("no", hasProblem);
    return { element, records: records ?? 0, hasProblem };
  }
}

function spanOf(text: string): HTMLElement {
  return make("span", {}, text);
}

function sideOf<Item>(items: readonly Item[], boxOf: (item: Item) => Box, noun: string): Box[] {
  const note = (text: string): Box => ({ element: make("p", {}, text), records: 0, hasProblem: false });
  if (items.length === 0) return [note(`No ${noun} in this traffic`)];
  if (items.length <= MAX_BOXES) return items.map(boxOf);
  return [...items.slice(0, MAX_BOXES - 1).map(boxOf), note(amountOf(items.length - MAX_BOXES + 1, `more ${noun}`))];
}

function columnOf(boxes: readonly Box[], label: string): HTMLElement {
  return make("div", { role: "group", ariaLabel: label }, ...boxes.map(({ element }) => element));
}

/**
 * Draws a line from the topic to each box. With the square root, a slow flow still shows next to a fast one.
 * @param height that of the row, in boxes
 */
function linesOf(boxes: readonly Box[], height: number, most: number, direction: "in" | "out"): HTMLElement {
  const [far, near] = direction === "in" ? [0, 2] : [2, 0];
  const paths = boxes.map(({ records, hasProblem }, i) => {
    const y = (height - boxes.length) / 2 + i + 0.5;
    const width = 1 + (WIDEST_LINE - 1) * Math.sqrt(Math.min(records / most, 1));
    const className = records === 0 ? "idle" : hasProblem ? "no" : "";
    return `<path class="${className}" stroke-width="${width}" d="M${far} ${y}C1 ${y} 1 ${height / 2} ${near} ${height / 2}"/>`;
  });
  const innerHTML = `<svg viewBox="0 0 2 ${height}" preserveAspectRatio="none">${paths.join("")}</svg>`;
  return make("span", { className: direction, ariaHidden: "true", innerHTML });
}
