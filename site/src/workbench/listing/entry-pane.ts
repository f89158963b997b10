import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { readRecords } from "../../../../src/core/protocol/index.ts";
import { MESSAGE, RECORD } from "../../../../src/core/records/index.ts";
import { amountOf } from "../../../../src/core/text/index.ts";
import { idOf, openDoc, placesIn, rootOf, type View } from "../../../../src/inspect/edit/index.ts";
import { nameOf } from "../../../../src/inspect/render/index.ts";
import type { TopicNameOf } from "../../../../src/inspect/values/index.ts";
import { button, make, switchOf, withCode } from "../dom.ts";
import { SITE_ROOT } from "../page.ts";
import { pageOf } from "../subjects.ts";
import { aboutExchange } from "./exchange-entry.ts";
import { findField, type WantedField } from "./find-field.ts";
import type { Entry, EntryMessage } from "./listing.ts";
import { MessagePane, type MessagePlace, type OpenMessage } from "./message-pane.ts";
import type { Scope } from "./scope.ts";

/** What the selected entry tells its owner. */
export interface EntryPaneEvents {
  open: OpenMessage;
  /** Shows only the exchanges of a connection. */
  follow?(connection: NonNullable<Scope["connection"]>): void;
}

/** How an entry is shown. */
export interface PanePlace {
  /** The field to select. Without it, that is the error code or the first value. */
  marked?: WantedField | undefined;
  /** Whether the reader has just followed a link to that field, so that the page scrolls to it. */
  isFollowed?: boolean;
  /** The index of the open message, with the work on it. */
  open?: [message: number, place: MessagePlace];
}

const catalog = defaultCatalog();
/** Links open in another tab, because leaving the page closes the file. */
const target = "_blank";

/** The selected entry, with one of its messages. */
export class EntryPane {
  readonly element: HTMLElement = make("section", { className: "entry", ariaLabel: "Selected row" });
  readonly #events: EntryPaneEvents;
  readonly #message: MessagePane;
  /** The message that the reader chose last: 0 for the request, 1 for the response. */
  #chosen: number | undefined;
  #open = 0;
  #marked: WantedField | undefined;

  constructor(events: EntryPaneEvents, topicNameOf: TopicNameOf) {
    this.#events = events;
    this.#message = new MessagePane(events.open, topicNameOf);
  }

  get place(): PanePlace {
    return { marked: this.#marked, open: [this.#open, this.#message.place] };
  }

  /** Shows a sentence instead of an entry. */
  say(text: string): void {
    this.element.replaceChildren(make("p", { className: "soft" }, text));
  }

  /** Scrolls to the selected field. */
  reveal(): void {
    if (this.#message.element.isConnected) this.#message.reveal();
  }

  /** @param offset in a batch, selects the first record from this offset on */
  show(
    entry: Entry,
    messages: readonly EntryMessage[],
    { marked, isFollowed, open }: PanePlace,
    offset?: bigint,
  ): void {
    const pane = this.#message;
    const found =
      marked &&
      findField(
        messages.map(({ subject, bytes }) => subject && openDoc(catalog, { subject, bytes, locks: [] })),
        marked,
      );
    const likeliest = faultyMessageOf(entry) ?? this.#chosen ?? Number(entry.row?.apiName !== "Produce");
    const first = Math.min(open?.[0] ?? found?.message ?? likeliest, messages.length - 1);
    this.#marked = marked;
    const showMessage = (index: number, place?: MessagePlace): void => {
      const select = (view: View): string | undefined =>
        index === found?.message ? idOf(found.place) : (valueFrom(view, offset) ?? firstField(view, entry));
      this.#open = index;
      pane.show(messages[index]!, `message ${entry.number} ${index}`, select, place);
    };
    const choose = (index: number): void => {
      this.#chosen = index;
      showMessage(index);
    };
    const labels = messages.map(({ label, bytes }) => `${label}, ${amountOf(bytes.length, "byte")}`);
    const choices = messages.length > 1 ? switchOf("Message", labels, first, choose) : make("span", {}, labels[0]!);
    this.element.replaceChildren(
      this.#headOf(entry, messages[0]!),
      make("p", { className: "soft" }, aboutOf(entry)),
      problemText(entry),
      make("div", { className: "choices" }, choices, pane.switch),
      pane.mistakes,
      pane.element,
      pane.tools,
    );
    showMessage(first, open?.[1]);
    if (isFollowed) pane.scrollPageToField();
  }

  #headOf({ number, title, row }: Entry, { subject }: EntryMessage): HTMLElement {
    const page = subject && pageOf(catalog, subject);
    const heading = make("h2", {}, page ? make("a", { href: SITE_ROOT + page, target }, title) : title);
    const head = make("div", { className: "head" }, heading);
    if (!row) return head;
    const follow = (): void => this.#events.follow?.({ client: row.client, broker: row.broker });
    head.append(make("p", {}, `Exchange ${number}`), button("Follow this connection", follow, { className: "link" }));
    return head;
  }
}

function aboutOf(entry: Entry): string {
  const { row, batch, problems } = entry;
  if (row) return aboutExchange(entry, row);
  const gap = problems.includes("gap") ? " Offsets before it are missing, which is normal after compaction." : "";
  return `This batch starts at byte ${batch!.position} of the file. It has ${amountOf(batch!.count, "record")}.${gap}`;
}

/** Returns the index of the message with a problem. */
function faultyMessageOf({ row }: Entry): number | undefined {
  const direction = row?.errors.length ? "response" : row?.flaws.at(-1)?.direction;
  return direction && Number(direction === "response");
}

function problemText({ problems, hasFailed, row }: Entry): HTMLElement {
  const error = row?.errors[0] && catalog.findError(row.errors[0].code);
  const text = make("p", { className: hasFailed ? "failed" : "" });
  if (error)
    text.append(
      make("a", { href: `${SITE_ROOT}errors/#${error.name}`, target }, problems[0]!),
      ...withCode(` ${hasFailed ? "" : "is a normal step. "}${error.about} `),
    );
  text.append(make("b", {}, problems.slice(error ? 1 : 0).join(", ")));
  return text;
}

/** Returns the ID of the value of a batch's first record from an offset on. */
function valueFrom(view: View, offset: bigint | undefined): string | undefined {
  if (offset === undefined || view.error || view.findings.length > 0) return undefined;
  let before = 0;
  readRecords(catalog, view.doc.bytes, (record) => {
    if (record.offset < offset) before++;
  });
  for (const place of placesIn(rootOf(view))) {
    const { of, notes } = place.node;
    // In magic 0 and 1, the value of a compressed message has the records.
    const isValue = of === RECORD.value || (of === MESSAGE.value && !notes?.inner);
    if (isValue && before-- === 0) return idOf(place);
  }
  return undefined;
}

/** Returns the ID of the field to look at first: the error code, or the value of the first record. */
function firstField(view: View, { row }: Entry): string | undefined {
  const errorCode = row?.errors[0]?.code;
  if (view.error || view.findings.length > 0) return undefined;
  let value: string | undefined;
  for (const place of placesIn(rootOf(view))) {
    const { node } = place;
    if (errorCode !== undefined && node.value === errorCode && nameOf(node).endsWith("ErrorCode")) return idOf(place);
    if (node.of === RECORD.value) value ??= idOf(place);
    if (value !== undefined && errorCode === undefined) break;
  }
  return value;
}
