// What shows the recognizer's answers. The page loads it together with the recognizer.
// It imports the whole editor: with only parts of it, the bundler splits the editor's files, which enlarges the first load.
import type { Catalog } from "../../../src/core/catalog/index.ts";
import { editedBytes } from "../../../src/core/wire/index.ts";
import type { Doc } from "../../../src/inspect/edit/index.ts";
import type { Fix } from "../../../src/inspect/recognize/index.ts";
import { Editor, type EditorOwner } from "./editor.ts";
import { toKnownMistakes } from "./mistakes/known-mistakes.ts";
import type { Opinion } from "./recognition.ts";
import type { VerdictText } from "./verdict.ts";

export { chooseFirstOpinion, listFrames, opinionVerdict } from "./opinion-verdict.ts";

/** Creates an editor that shows the mistakes of an opinion. */
export function createEditor(catalog: Catalog, doc: Doc, owner: EditorOwner, opinion: Opinion): Editor {
  return new Editor(catalog, doc, owner, undefined, toKnownMistakes(doc.bytes, opinion));
}

/** Returns the button that applies a fix. */
export function fixAction(editor: Editor, { text, edits }: Fix, replace: (fixed: Doc) => void): VerdictText["action"] {
  const run = (): void => replace({ ...editor.doc, bytes: editedBytes(editor.doc.bytes, edits) });
  return { text: "Apply fix", about: `${text}.`, isMain: true, run };
}

/** Shows the mistakes of an opinion about the bytes that an editor has now. */
export function showMistakes(editor: Editor, opinion: Opinion): void {
  const mistakes = toKnownMistakes(editor.doc.bytes, opinion);
  if (mistakes) editor.diagnose(mistakes);
}
