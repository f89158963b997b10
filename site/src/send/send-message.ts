import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { findBlankedField, type View } from "../../../src/inspect/edit/index.ts";
import { ERROR_MS, showNotice } from "../workbench/notice.ts";
import { openSendDialog } from "./send-dialog.ts";

/** Sends the editor's request, unless a value in it was hidden. The x would replace a real password. */
export function sendMessage(view: View): void {
  const { subject, bytes } = view.doc;
  const path = findBlankedField(defaultCatalog(), view);
  if (path)
    showNotice(
      `Not sent: ${path} has only x, as a hidden value does. Enter its real value. If that is x, use kwire send.`,
      ERROR_MS,
    );
  else openSendDialog(bytes, subject.kind === "frame" && subject.sizePrefix);
}
