// Whether the reader has asked to see secrets. It's only in memory, so a reload hides them again.
import { button, make } from "./dom.ts";
import { SCHEMAS_CHANGED } from "./page.ts";

/** What has become of the secrets in a message. Undefined if it has none. */
export type Secrets = "hidden" | "hidden by the tap" | "shown" | undefined;

let areShown = false;

/** Whether the reader has pressed "Show secrets" since the page was loaded. */
export function areSecretsShown(): boolean {
  return areShown;
}

/**
 * Says what has become of a message's secrets, and offers to show them.
 * @param onShow draws the message again. Lists do that by themselves.
 */
export function createSecretsNote(secrets: Secrets, onShow?: () => void): HTMLElement | string {
  if (!secrets) return "";
  const note = make("p", { className: "schema-note secrets" });
  const show = (): void => {
    areShown = true;
    dispatchEvent(new Event(SCHEMAS_CHANGED));
    onShow?.();
  };
  if (secrets === "shown") note.append("This message may have secrets, and they are shown.");
  else note.append("Values that may be secrets are hidden. ");
  if (secrets === "hidden") note.append(button("Show secrets", show, { className: "link" }));
  if (secrets === "hidden by the tap")
    note.append("To see them, start the tap with ", make("code", {}, "--show-secrets"), ".");
  return note;
}
