import { fromHex } from "../../../src/core/wire/index.ts";
import { LITERALS } from "../../../src/inspect/render/index.ts";
import { resetAfterUse } from "./action-menu.ts";
import { NOT_LOADED } from "./not-loaded.ts";

/** Starts the buttons of each message: they copy its bytes as hex or as code, copy its schema, and send a request. */
export function addCopying(): void {
  for (const actions of document.querySelectorAll<HTMLElement>(".actions[data-hex]")) {
    const forms = actions.querySelector("select")!;
    for (const name of [...Object.keys(LITERALS), "kwire decode"]) if (name !== "hex") forms.append(new Option(name));
    forms.addEventListener("change", () => forms.value && copyBytes(actions, forms.value));
    resetAfterUse(forms);
    actions.querySelector("[name=copy]")!.addEventListener("click", () => copyBytes(actions, "hex"));
    actions.querySelector("[name=send]")?.addEventListener("click", () => void send(actions));
  }
  for (const actions of document.querySelectorAll<HTMLElement>(".schema-title .actions")) {
    const schema = actions.closest(".part")!.querySelector(".schema")!;
    actions.querySelector("button")!.addEventListener("click", () => void copy(actions, schema.textContent, "Copied"));
  }
}

async function send(actions: HTMLElement): Promise<void> {
  const sender = await import("../send/send-dialog.ts").catch(() => undefined);
  if (!sender) return say(actions, NOT_LOADED);
  // A second click can come while the code loads.
  if (document.querySelector("dialog[open]")) return;
  sender.openSendDialog(fromHex(actions.dataset.hex!)!, true, "reference");
}

function copyBytes(actions: HTMLElement, form: string): void {
  const { hex, command } = actions.dataset;
  const writeLiteral = LITERALS[form as keyof typeof LITERALS];
  const text = writeLiteral ? writeLiteral(fromHex(hex!)!) : `echo ${hex} | ${command}`;
  void copy(actions, text, `Copied as ${form}`);
}

async function copy(actions: HTMLElement, text: string, confirmation: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    say(actions, confirmation);
  } catch {
    say(actions, "Your browser doesn't allow copying here");
  }
}

function say(actions: HTMLElement, text: string): void {
  actions.querySelector("output")!.textContent = text;
}
