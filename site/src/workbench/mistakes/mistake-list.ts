import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { listUnreadableMembers } from "../../../../src/core/protocol/index.ts";
import { make } from "../dom.ts";
import type { Editor } from "../editor.ts";
import { Recognizer } from "../recognizer.ts";
import type { Secrets } from "../shown-secrets.ts";
import { isSameSubject, toExpected } from "../subjects.ts";
import { createFaultList } from "./fault-list.ts";
import { toKnownMistakes } from "./known-mistakes.ts";

const recognizer = new Recognizer();

/** Creates an element that lists the mistakes in a known message, once a worker has found them. It may stay empty. */
export function createMistakeList(editor: Editor, secrets: Secrets): HTMLElement {
  const box = make("div", { className: "named-mistakes" });
  const { subject, bytes } = editor.doc;
  if (!editor.hasFault && !editor.view.error && listUnreadableMembers(defaultCatalog(), editor.view.root).length === 0)
    return box;
  // The search would take the x for the sender's bytes.
  if (secrets && secrets !== "shown")
    return make("p", { className: "soft" }, "To find the mistake, kwire needs the hidden bytes.");
  // A view would take all of its buffer to the worker.
  recognizer.ask(bytes.slice(), toExpected(subject), (answer) => {
    const opinion = "recognized" in answer ? answer.recognized.opinions[0] : undefined;
    if (!opinion?.message || !isSameSubject(opinion.message.subject, subject) || editor.doc.bytes !== bytes) return;
    const mistakes = toKnownMistakes(bytes, opinion);
    if (mistakes || !editor.hasFault) box.append(createFaultList(opinion, editor));
    if (mistakes) editor.diagnose(mistakes);
  });
  return box;
}
