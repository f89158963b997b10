import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { idOf, type Subject, type View } from "../../../../src/inspect/edit/index.ts";
import { MessageLines, type PlaceOf, type TopicNameOf } from "../../../../src/inspect/values/index.ts";
import { button, make, switchOf } from "../dom.ts";
import { Editor, type EditorWork } from "../editor.ts";
import { createMistakeList } from "../mistakes/mistake-list.ts";
import { pageSchemas } from "../schemas/page-schemas.ts";
import { createSecretsNote } from "../shown-secrets.ts";
import { exportTools } from "../tools.ts";
import type { EntryMessage } from "./listing.ts";
import { ValueTree } from "./value-tree.ts";

/** Opens a message in the full editor. */
export type OpenMessage = (message: Pick<EntryMessage, "subject" | "bytes" | "secrets">, work?: EditorWork) => void;

/** How a message is shown, and the work on it. */
export interface MessagePlace {
  showsBytes: boolean;
  hasSelection: boolean;
  work: EditorWork | undefined;
}

const catalog = defaultCatalog();

/** One message of an entry: its values or its bytes, and the tools for it. */
export class MessagePane {
  /** Chooses between values and bytes. */
  readonly switch: HTMLElement = switchOf("View", ["Values", "Bytes"], 0, (index) => this.#choose(index === 1));
  readonly element: HTMLElement = make("div", { className: "message" });
  /** Says whether secrets are hidden, and names the mistakes of a damaged message. */
  readonly mistakes: HTMLElement = make("div");
  readonly tools: HTMLElement = make("div", { className: "tools" });
  readonly #open: OpenMessage;
  readonly #topicNameOf: TopicNameOf;
  #wantsBytes = false;
  #editor: Editor | undefined;
  #values: ValueTree<PlaceOf> | undefined;
  /** Whether the selected field means something, and isn't only the first one. */
  #hasSelection = false;
  #key = "";
  #secrets: EntryMessage["secrets"];

  constructor(open: OpenMessage, topicNameOf: TopicNameOf) {
    this.#topicNameOf = topicNameOf;
    pageSchemas.topicNameOf = topicNameOf;
    this.#open = open;
  }

  get place(): MessagePlace {
    const work = this.#editor?.work;
    // A place gets stored, and each Undo step has the whole message.
    if (work && this.#secrets === "shown") work.undo = undefined;
    return { showsBytes: !this.#values, hasSelection: this.#hasSelection, work };
  }

  /**
   * Shows a message. A damaged one opens with its bytes.
   * @param key identifies the message in the view's options
   * @param select finds the field to look at first
   */
  show(message: EntryMessage, key: string, select: (view: View) => string | undefined, place?: MessagePlace): void {
    this.#key = key;
    this.#secrets = message.secrets;
    this.switch.hidden = !message.subject;
    if (message.subject) return this.#showKnown(message.subject, message, select, place);
    const identify = button("Identify these bytes", () => this.#open(message), { className: "link" });
    this.#editor = undefined;
    this.mistakes.replaceChildren(createSecretsNote(message.secrets));
    this.element.replaceChildren(make("p", {}, "Unknown API or version. ", identify));
    this.tools.replaceChildren();
  }

  /** Scrolls to the selected field. */
  reveal(): void {
    if (this.#values) this.#values.reveal();
    else this.#editor?.show();
  }

  /** On a phone, the message is below the list. */
  scrollPageToField(): void {
    this.element.querySelector("[role=treeitem][aria-selected=true]")?.scrollIntoView({ block: "nearest" });
  }

  #showKnown(
    subject: Subject,
    { bytes, secrets }: EntryMessage,
    select: (view: View) => string | undefined,
    place?: MessagePlace,
  ): void {
    const selectFirst = (view: View): string | undefined => {
      const id = select(view);
      this.#hasSelection = id !== undefined;
      return id;
    };
    const editor = new Editor(catalog, { subject, bytes, locks: [] }, { changed() {} }, selectFirst);
    const said = make("output");
    const open = (): void => this.#open({ ...editor.doc, secrets }, { selected: editor.selected });
    const edit = button("Edit these bytes", open, { className: "link" });
    if (place?.work) editor.returnTo(place.work);
    this.#hasSelection = place?.hasSelection ?? this.#hasSelection;
    this.#editor = editor;
    this.mistakes.replaceChildren(createSecretsNote(secrets), createMistakeList(editor, secrets));
    this.tools.replaceChildren(edit, ...exportTools(catalog, editor, said), said);
    this.#draw(place?.showsBytes ?? (this.#wantsBytes || editor.hasFault || editor.view.error?.code === "leftover"));
  }

  #choose(wantsBytes: boolean): void {
    this.#hasSelection ||= !wantsBytes;
    this.#wantsBytes = wantsBytes;
    this.#draw(wantsBytes);
  }

  #draw(showsBytes: boolean): void {
    const editor = this.#editor!;
    this.switch.querySelectorAll("input")[Number(showsBytes)]!.checked = true;
    this.#values = showsBytes ? undefined : this.#valuesOf(editor);
    if (this.#values) this.element.replaceChildren(pageSchemas.noteOnView(editor.view) ?? "", this.#values.element);
    else this.element.replaceChildren(editor.element);
    this.reveal();
  }

  #valuesOf(editor: Editor): ValueTree<PlaceOf> {
    const { lines } = new MessageLines(catalog, editor.view, {
      selected: this.#hasSelection ? editor.selectedPlace : undefined,
      payloads: pageSchemas.payloads,
      topicNameOf: this.#topicNameOf,
    });
    return new ValueTree("Values", this.#key, lines, {
      select: (placeOf) => {
        this.#hasSelection = true;
        editor.preselect(idOf(placeOf()));
      },
      activate: () => {
        this.#choose(true);
        editor.focus();
      },
    });
  }
}
