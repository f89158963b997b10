import { defaultCatalog } from "kafka-wire/internal/catalog";
import { idOf, openDoc, placesIn, rootOf, type View } from "kafka-wire/internal/edit";
import { RECORD } from "kafka-wire/internal/records";
import { nameOf } from "kafka-wire/internal/render";
import { many } from "../../lib/many.ts";
import { button, make, switchOf, withCode } from "../dom.ts";
import { Editor } from "../editor.ts";
import { pageOf } from "../subjects.ts";
import { exportTools } from "../tools.ts";
import { findField, type WantedField } from "./find-field.ts";
import type { Entry, EntryMessage } from "./listing.ts";

/** Opens a message in the full editor. */
export type OpenMessage = (message: Pick<EntryMessage, "subject" | "bytes">, selected?: string) => void;

const catalog = defaultCatalog();
const root = document.body.dataset.root ?? "";
/** Links open in another tab, because leaving the page closes the file. */
const target = "_blank";

/** The selected entry, with the bytes and the tree of one of its messages. */
export class EntryPane {
  readonly element: HTMLElement = make("section", { className: "entry", ariaLabel: "Selected row" });
  readonly tools: HTMLElement = make("div");
  readonly #open: OpenMessage;
  /** The message that the reader chose last: 0 for the request, 1 for the response. */
  #chosen = 0;

  constructor(open: OpenMessage) {
    this.#open = open;
  }

  /** Shows a sentence instead of an entry. */
  say(text: string): void {
    this.element.replaceChildren(make("p", { className: "soft" }, text));
    this.tools.replaceChildren();
  }

  /** Shows an entry. The wanted field is selected, or else the error code of the response. */
  show(entry: Entry, messages: readonly EntryMessage[], wanted?: WantedField): void {
    const found =
      wanted &&
      findField(
        messages.map(({ subject, bytes }) => subject && openDoc(catalog, { subject, bytes, locks: [] })),
        wanted,
      );
    const first = found?.message ?? Math.min(entry.faultyMessage ?? this.#chosen, messages.length - 1);
    const showMessage = (index: number): void =>
      this.#showMessage(box, messages[index]!, (view) =>
        index === found?.message ? idOf(found.place) : firstField(view, entry.errorCode),
      );
    const { subject } = messages[0]!;
    const page = subject && pageOf(catalog, subject);
    const title = make("h2", {}, page ? make("a", { href: root + page, target }, entry.title) : entry.title);
    const head = make("div", { className: "head" }, title);
    const box = make("div");
    const labels = messages.map(({ label, bytes }) => `${label}, ${many(bytes.length, "byte")}`);
    const choose = (index: number): void => {
      this.#chosen = index;
      showMessage(index);
    };
    if (messages.length > 1) head.append(switchOf("Message", labels, first, choose));
    this.element.replaceChildren(head, make("p", { className: "soft" }, entry.about), problemText(entry), box);
    showMessage(first);
  }

  #showMessage(box: HTMLElement, message: EntryMessage, select: (view: View) => string | undefined): void {
    const { subject, bytes } = message;
    if (!subject) {
      const identify = button("Identify these bytes", () => this.#open(message), { className: "link" });
      box.replaceChildren(make("p", {}, "Unknown API or version. ", identify));
      this.tools.replaceChildren();
      return;
    }
    const doc = { subject, bytes, locks: [] };
    const editor = new Editor(catalog, doc, { changed() {} }, select);
    box.replaceChildren(editor.element);
    editor.show();
    const said = make("output");
    const edit = button("Edit these bytes", () => this.#open(editor.doc, editor.selected), { className: "link" });
    this.tools.replaceChildren(edit, ...exportTools(catalog, editor, said), said);
  }
}

function problemText({ problems, errorCode }: Entry): HTMLElement {
  const error = errorCode === undefined ? undefined : catalog.findError(errorCode);
  const text = make("p", { className: "failed" });
  if (error)
    text.append(
      make("a", { href: `${root}errors/#${error.name}`, target }, problems[0]!),
      ...withCode(` ${error.about} `),
    );
  text.append(make("b", {}, problems.slice(error ? 1 : 0).join(", ")));
  return text;
}

/** Returns the ID of the field to look at first: the error code, or the first value of an intact batch. */
function firstField(view: View, errorCode: number | undefined): string | undefined {
  if (errorCode === undefined && view.doc.subject.kind !== "records") return undefined;
  if (view.error || view.findings.length > 0) return undefined;
  for (const place of placesIn(rootOf(view))) {
    const { node } = place;
    const isWanted =
      errorCode === undefined
        ? node.of === RECORD.value
        : node.value === errorCode && nameOf(node).endsWith("ErrorCode");
    if (isWanted) return idOf(place);
  }
  return undefined;
}
