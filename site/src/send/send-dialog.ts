import { fromHex } from "../../../src/core/wire/index.ts";
import { NOT_LOADED } from "../scripts/not-loaded.ts";
import { button, make, withCode } from "../workbench/dom.ts";
import { relay } from "./relay.ts";
import {
  describeUnchangedSample,
  describeWorkingRequest,
  type SampleNotes,
  type WorkingRequest,
} from "./sample-notes.ts";

/** Sends the request that was made from a page's sample, and offers to send the sample itself. */
export function sendWorkingRequest(request: WorkingRequest, sample: Uint8Array): void {
  const sendSample = (): void => {
    dialog.close();
    openSendDialog(sample, true, describeUnchangedSample(request.share));
  };
  const dialog = openSendDialog(fromHex(request.hex)!, true, describeWorkingRequest(request, sendSample));
}

/** Sends a request and shows the response in a dialog. Without a broker, it shows the command that does the same. */
export function openSendDialog(bytes: Uint8Array, hasSize = true, notes: SampleNotes = {}): HTMLDialogElement {
  const frame = hasSize ? bytes : withSize(bytes);
  const dialog = make("dialog", { className: "share", ariaLabel: "Send" });
  const close = button("Close", () => dialog.close(), { className: "button" });
  const { placeholders = "", changes = "" } = notes;
  const show = (title: string, parts: readonly Node[], action?: HTMLElement): void => {
    dialog.replaceChildren(
      make("h2", {}, title),
      placeholders,
      ...parts,
      changes,
      make("p", {}, action ?? "", " ", close),
    );
    close.focus();
  };
  const said = (text: string): HTMLElement => make("p", { role: "status" }, text);
  const send = async (isConfirmed: boolean): Promise<void> => {
    show("Sending", [said("Waiting for the broker…")]);
    const result = await relay(frame, isConfirmed);
    if (result.kind === "no-broker") {
      const [parts, copy] = commandParts(frame, result.why);
      return show("Send this request", parts, copy);
    }
    if (result.kind === "response") {
      const viewer = await import("./response-view.ts").catch(() => undefined);
      if (!viewer) return show("Sent", [said(`The broker responded. ${NOT_LOADED}`)]);
      const { summary, editor } = await viewer.responseView(result.doc, frame, placeholders !== "");
      dialog.classList.add("sent", "bench");
      // The button comes first, because the tree can be long.
      dialog.replaceChildren(
        close,
        make("h2", {}, `Response from ${result.broker}`),
        placeholders,
        summary,
        changes,
        editor.element,
      );
      close.focus();
      return editor.show();
    }
    const titles = {
      confirm: `Send to ${result.broker}?`,
      "not-sent": "Not sent",
      failed: "No response",
      "no-response": "Sent",
    };
    const confirm = button("Send anyway", () => void send(true), { className: "button main" });
    show(titles[result.kind], [said(result.text)], result.kind === "confirm" ? confirm : undefined);
  };
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  void send(false);
  return dialog;
}

function withSize(bytes: Uint8Array): Uint8Array {
  const frame = new Uint8Array(4 + bytes.length);
  new DataView(frame.buffer).setInt32(0, bytes.length);
  frame.set(bytes, 4);
  return frame;
}

function commandParts(frame: Uint8Array, why: string): [parts: Node[], copy: HTMLElement] {
  const value = `echo ${frame.toHex()} | kwire send --to localhost:9092`;
  const command = make("textarea", { readOnly: true, rows: 4, ariaLabel: "Command", value });
  const said = make("output");
  const copy = async (): Promise<void> => {
    command.select();
    try {
      await navigator.clipboard.writeText(value);
      said.textContent = "Copied";
    } catch {
      said.textContent = "Your browser doesn't allow copying here. Copy it by hand.";
    }
  };
  const paragraph = (text: string): HTMLElement => make("p", {}, ...withCode(text));
  return [
    [
      paragraph(
        `${why}Run this command with your broker's address. It needs \`--allow-changes\` if the request can change the cluster.`,
      ),
      command,
      paragraph("To see the response here, open the link that `kwire serve --to HOST:PORT` prints."),
      said,
    ],
    button("Copy command", copy, { className: "button main" }),
  ];
}
