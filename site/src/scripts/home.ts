// The field opens the search. The request lights up under the pointer, and its wrong bytes can be changed.
import type { RequestEditor } from "../home/request-editor.ts";
import { messagesOf } from "./fields.ts";
import { searchLongPastes, showSearch } from "./search.ts";

const ask = document.querySelector<HTMLInputElement>("#ask")!;
searchLongPastes("", ask);
ask.addEventListener("input", moveTextToSearch);
// You may have typed before this script loaded.
if (ask.value) moveTextToSearch();

const card = document.querySelector<HTMLElement>(".wrong-byte")!;
let editor: Promise<RequestEditor> | undefined;
messagesOf(card);
card.querySelector("button")!.addEventListener("click", () => {
  // Until the verdict is there, the button's text is about other bytes.
  if (card.dataset.state !== "busy") void edit((loaded) => loaded.fixOrReset());
});
card.addEventListener("focusin", ({ target }) => target instanceof HTMLInputElement && target.select());
card.addEventListener("input", (event) => {
  const input = event.target as HTMLInputElement;
  // Typing into a full field starts a new byte.
  const typed = input.value.length > 2 ? ((event as InputEvent).data ?? "") : input.value;
  const digits = typed.replace(/^0x|[^\da-f]/gi, "").slice(0, 2);
  input.value = digits;
  if (digits.length < 2) return;
  const lengths = Array.from(card.querySelectorAll("input"), ({ value }) => Number.parseInt(value, 16));
  void edit((loaded) => loaded.setLengths(lengths));
});
// One digit isn't a byte, and the page must show the bytes that its verdict is about.
card.addEventListener("focusout", ({ target }) => {
  if (target instanceof HTMLInputElement && target.value.length < 2) target.value = target.defaultValue;
});

function moveTextToSearch(): void {
  showSearch("", ask.value);
  ask.value = "";
}

async function edit(change: (loaded: RequestEditor) => void): Promise<void> {
  const output = card.querySelector("output")!;
  card.dataset.state = "busy";
  output.textContent = "Loading the decoder…";
  editor ??= import("../home/request-editor.ts").then(({ RequestEditor }) => new RequestEditor(card));
  await editor.then(change, () => {
    output.textContent = "The decoder didn't load. Reload the page, and try again.";
  });
}
