import type { Catalog } from "../../../src/core/catalog/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import type { ExpectedMessage } from "../../../src/inspect/edit/index.ts";
import { LITERALS } from "../../../src/inspect/render/index.ts";
import { resetAfterUse } from "../scripts/action-menu.ts";
import { button, choice, download, make } from "./dom.ts";
import type { Editor } from "./editor.ts";
import { whenLoaded } from "./notice.ts";
import { listPresets, openPreset } from "./open-preset.ts";
import { chooseSchemas } from "./page.ts";

/** Returns what the reader expects now. */
type GetExpected = () => ExpectedMessage | undefined;

/**
 * Creates the controls that copy, download and share a message.
 * @param said shows their results
 */
export function exportTools(
  catalog: Catalog,
  editor: Editor,
  said: HTMLElement,
  getExpected?: GetExpected,
): HTMLElement[] {
  const share = (): void =>
    whenLoaded("Creating the link", import("./later.ts"), ({ openShareDialog }) => {
      const expected = getExpected?.();
      const page = location.origin + location.pathname;
      attempt(said, () =>
        openShareDialog(catalog, editor.view, editor.correction, { select: editor.selected, expected }, page),
      );
    });
  return [
    copyMenu(catalog, editor, said),
    button("Download", () => download("message.bin", editor.doc.bytes.slice()), { className: "link" }),
    button("Share a link", share, { className: "link" }),
  ];
}

/** Creates all controls for a whole message: those that export it, convert it to another version and fill it. */
export function toolsOf(catalog: Catalog, editor: Editor, getExpected: GetExpected): HTMLElement[] {
  const said = make("output");
  const { subject } = editor.doc;
  const tools = exportTools(catalog, editor, said, getExpected);
  if (subject.kind === "frame" && subject.direction === "request") {
    const send = (): void =>
      whenLoaded("Preparing to send", import("../send/send-message.ts"), ({ sendMessage }) => sendMessage(editor.view));
    tools.push(button("Send", send, { className: "link" }));
  }
  if (subject.kind !== "records") {
    const name = subject.kind === "message" ? subject.name : catalog.api(subject.api)[subject.direction].name;
    const versions = catalog.versions(name).map((version) => [String(version), `v${version}`] as const);
    const menu = choice("Convert to", versions, String(subject.version), (text) => {
      // The menu only shows another version once the message has it. Then the tools are drawn again.
      const loading = import("./later.ts").finally(() => {
        menu.querySelector("select")!.value = String(subject.version);
      });
      whenLoaded(`Converting to v${text}`, loading, ({ convertVersion }) =>
        attempt(said, () => convertVersion(catalog, editor, Number(text))),
      );
    });
    tools.push(menu);
  }
  const fill = (preset: string): void => {
    if (preset)
      openPreset(catalog, editor.doc.subject, preset, (doc, about) =>
        editor.replace(doc, "preset", about || `Filled: ${preset}.`),
      );
  };
  tools.push(choice("Fill with values", [["", "choose"], ...listPresets(subject.kind)], "", fill));
  if (editor.hasRecords) tools.push(button("Add schemas", chooseSchemas, { className: "link" }));
  return [...tools, said];
}

function attempt(said: HTMLElement, action: () => void): void {
  try {
    said.textContent = "";
    action();
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    said.textContent = error.message;
  }
}

function copyMenu(catalog: Catalog, editor: Editor, said: HTMLElement): HTMLElement {
  const forms = ["", ...Object.keys(LITERALS), "JSON", "kwire decode"].map((form) => [form, form || "choose"] as const);
  const copy = async (form: string, text: string): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      said.textContent = `Copied as ${form}`;
    } catch {
      said.textContent = "Your browser doesn't allow copying here";
    }
  };
  const menu = choice("Copy as", forms, "", (form) => {
    if (!form) return;
    const { doc } = editor;
    const writeLiteral = (LITERALS as Record<string, (bytes: Uint8Array) => string>)[form];
    if (writeLiteral) return void copy(form, writeLiteral(doc.bytes));
    whenLoaded("Copying", import("./later.ts"), ({ formatDecodeCommand, formatDocJson }) =>
      attempt(said, () => copy(form, form === "JSON" ? formatDocJson(catalog, doc) : formatDecodeCommand(doc))),
    );
  });
  resetAfterUse(menu.querySelector("select")!);
  return menu;
}
