// The start of "Troubleshoot". The recognizer loads when somebody uses the box, and the form only with `kwire serve --to`.
import { openPage, takeText } from "../search/hand-over.ts";
import { describeNoRoom, passText } from "../search/pass-text.ts";
import { brokerAddress } from "../send/broker-address.ts";
import { answerView } from "../troubleshoot/answer-view.ts";
import { withCopyButton } from "../troubleshoot/copy-button.ts";
import { headlineOf } from "../troubleshoot/headline.ts";
import { Recognizer } from "../workbench/recognizer.ts";
import { keepWork } from "./kept-work.ts";
import { forwardFiles } from "./to-workbench.ts";

/** The recognizer waits for a pause in typing, since each new text restarts a busy worker. */
const PAUSE_MS = 150;
const WORKBENCH = "../workbench/";

const box = document.querySelector<HTMLTextAreaElement>("#error")!;
const view = document.getElementById("explained")!;
const status = document.getElementById("explained-status")!;
const captureFile = document.querySelector<HTMLInputElement>("#capture-file")!;
const noRoomNote = Object.assign(document.createElement("p"), { className: "note", role: "alert" });
const recognizer = new Recognizer();
let timer: ReturnType<typeof setTimeout> | undefined;

function show(headline: string, parts: readonly (Node | string)[] = []): void {
  status.textContent = headline;
  view.replaceChildren(...parts);
}

function explainBox(): void {
  const text = box.value;
  recognizer.stop();
  if (text.trim() === "") return show("");
  if (!view.hasChildNodes()) show("", ["Reading …"]);
  recognizer.ask(text, {}, (answer) => {
    if ("error" in answer) return show(answer.error, [answer.error]);
    const [first] = answer.recognized.opinions;
    show(
      first ? headlineOf(first) : "",
      answerView(answer.recognized, () => openInWorkbench(text)),
    );
  });
}

function openInWorkbench(text: string): void {
  if (passText(text)) return openPage(WORKBENCH);
  noRoomNote.textContent = describeNoRoom(WORKBENCH);
  view.querySelector(".button.main")!.parentElement!.after(noRoomNote);
}

/** Not all browsers unfold the area that a link leads to. */
function unfoldTarget(): void {
  const area = document.getElementById(location.hash.slice(1))?.closest("details");
  if (!area || area.open) return;
  area.open = true;
  area.scrollIntoView();
}

const areas = [...document.querySelectorAll<HTMLDetailsElement>(".areas details")];
const wereOpen = keepWork("areas", () => areas.map(({ open }) => open));
for (const [i, area] of areas.entries()) if (wereOpen?.[i]) area.open = true;
addEventListener("hashchange", unfoldTarget);
if (!wereOpen) unfoldTarget();

box.addEventListener("focus", () => recognizer.prepare());
box.addEventListener("input", () => {
  clearTimeout(timer);
  timer = setTimeout(explainBox, PAUSE_MS);
});
// After "Back", the browser fills the box again just before this event.
addEventListener("pageshow", explainBox);
const keptText = keepWork("text", () => box.value);
box.value = takeText() ?? keptText ?? box.value;

captureFile.addEventListener("change", () => {
  if (captureFile.files?.length) void forwardFiles([...captureFile.files]);
  captureFile.value = "";
});

for (const block of document.querySelectorAll<HTMLElement>(".incidents .command")) withCopyButton(block);
void brokerAddress().then(async (address) => {
  if (address !== undefined) (await import("../troubleshoot/cluster-form.ts")).showClusterForm(address);
});
