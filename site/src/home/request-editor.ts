// Lets the visitor change the home page's request. It needs the schemas, so the page only loads it on first use.
import { editedBytes } from "../../../src/core/wire/index.ts";
import { messagesOf } from "../scripts/fields.ts";
import type { Opinion } from "../workbench/recognition.ts";
import { Recognizer } from "../workbench/recognizer.ts";
import { createWrongRequest, linkToWorkbench, renderRequest } from "./first-request.ts";
import { describeVerdict } from "./request-verdict.ts";

/** The card with the request's bytes, the verdict and the button. */
export class RequestEditor {
  readonly #card: HTMLElement;
  readonly #recognizer = new Recognizer();
  #bytes = createWrongRequest();

  constructor(card: HTMLElement) {
    this.#card = card;
    this.#recognizer.prepare();
  }

  /** Replaces the two lengths of the first request, and shows the result. */
  setLengths(lengths: readonly number[]): void {
    this.#show(createWrongRequest(lengths));
  }

  /** Applies kwire's fix. If there is nothing to fix, the wrong request comes back. */
  fixOrReset(): void {
    this.#examine(({ fix }) => this.#show(fix ? editedBytes(this.#bytes, fix.edits) : createWrongRequest()));
  }

  #show(bytes: Uint8Array): void {
    this.#bytes = bytes;
    const oldFigure = this.#card.querySelector("figure")!;
    const focusedIndex = [...oldFigure.querySelectorAll("input")].findIndex((input) => input.matches(":focus"));
    // A new element has none of the old listeners.
    const figure = oldFigure.cloneNode() as HTMLElement;
    figure.innerHTML = renderRequest(bytes);
    oldFigure.replaceWith(figure);
    messagesOf(this.#card);
    figure.querySelectorAll("input")[focusedIndex]?.focus();
    this.#card.querySelector("a")!.href = linkToWorkbench(bytes);
    this.#examine((opinion) => {
      const { state, html, action } = describeVerdict(opinion);
      this.#card.dataset.state = state;
      this.#card.querySelector("output")!.innerHTML = html;
      this.#card.querySelector("button")!.textContent = action;
    });
  }

  #examine(onOpinion: (opinion: Opinion) => void): void {
    const output = this.#card.querySelector("output")!;
    this.#card.dataset.state = "busy";
    output.textContent = "Decoding…";
    this.#recognizer.ask(this.#bytes, {}, (answer) => {
      if ("error" in answer) output.textContent = answer.error;
      else onOpinion(answer.recognized.opinions[0]!);
    });
  }
}
