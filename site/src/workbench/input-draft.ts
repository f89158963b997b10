// "Edit" opens the input as text. Its message stays open, so that "Cancel" can return to it.
import type { Bench } from "./bench.ts";
import { byId, showOnly } from "./page.ts";
import { textOf } from "./pasted.ts";

const STORE = "workbench-draft";

/** What a reload of the tab would otherwise lose. */
interface Draft {
  text: string;
  /** The input before the edit, unless it has a message. A message is kept anyway. */
  original: string | undefined;
}

/** Connects the buttons "Edit" and "Cancel". After a reload, it opens the text that was being edited. */
export function setUpInputDraft(bench: Bench): void {
  byId("edit-input").addEventListener("click", () => showDraft(textOf(bench.input) ?? ""));
  byId("cancel-edit").addEventListener("click", () => {
    showOnly("bench");
    bench.message?.editor.show();
    byId("edit-input").focus();
  });
  addEventListener("pagehide", () => keepDraft(bench));
  restoreDraft(bench);
}

function showDraft(text: string): void {
  byId<HTMLTextAreaElement>("ask").value = text;
  byId("cancel-edit").hidden = false;
  showOnly("begin");
  byId("ask").focus();
}

function keepDraft(bench: Bench): void {
  sessionStorage.removeItem(STORE);
  const isEditing = !byId("begin").hidden && !byId("cancel-edit").hidden;
  if (!isEditing) return;
  const text = byId<HTMLTextAreaElement>("ask").value;
  const original = bench.message ? undefined : textOf(bench.input);
  try {
    sessionStorage.setItem(STORE, JSON.stringify({ text, original } satisfies Draft));
  } catch {
    // The tab's storage is full. A reload then opens the message.
  }
}

function restoreDraft(bench: Bench): void {
  const stored = sessionStorage.getItem(STORE);
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  // A link can bring another message, which the draft must not hide.
  if (stored === null || navigation?.type === "navigate") return;
  const { text, original } = JSON.parse(stored) as Draft;
  if (original) bench.decode({ input: original });
  showDraft(text);
}
