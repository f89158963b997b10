import { button, make, withCode } from "../workbench/dom.ts";
import { relay } from "./relay.ts";

/** Sends a request and shows the response in a dialog. Without a broker, it shows the command that does the same. */
export function openSendDialog(bytes: Uint8Array, hasSize = true): void {
  const frame = hasSize ? bytes : withSize(bytes);
  const dialog = make("dialog", { className: "share", ariaLabel: "Send" });
  const close = button("Close", () => dialog.close(), { className: "button" });
  const show = (title: string, parts: readonly Node[], action?: HTMLElement): void => {
    dialog.replaceChildren(make("h2", {}, title), ...parts, make("p", {}, action ?? "", " ", close));
    close.focus();
  };
  const said = (text: string): HTMLElement => make("p", { role: "status" }, text);
  const send = async (isConfirmed: boolean): Promise<void> => {
    show("Sending", []);
    const result = await relay(frame, isConfirmed);
    if (result.kind === "no-broker") {
      const [parts, copy] = commandParts(frame, result.why);
      return show("Send this request", parts, copy);
    }
    if (result.kind === "response") {
      const { responseView } = await import("./response-view.ts");
      const { summary, editor } = responseView(result.doc);
      dialog.classList.add("sent");
      // The button comes first, because the tree can be long.
      dialog.replaceChildren(close, make("h2", {}, `Response from ${result.broker}`), said(summary), editor.element);
      close.focus();
      return editor.show();
    }
    const titles = { confirm: `Send to ${result.broker}?`, failed: "No response", "no-response": "Sent" };
    const confirm = button("Send anyway", () => void send(true), { className: "button main" });
    show(titles[result.kind], [said(result.text)], result.kind === "confirm" ? confirm : undefined);
  };
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  void send(false);
}

function withSize(bytes: Uint8Array): Uint8Array {
  const frame = new Uint8Array(4 + bytes.length);
  new DataView(frame.buffer).setInt32(0, bytes.length);
  frame.set(bytes, 4);
  return frame;
}

function commandParts(frame: Uint8Array, why: string): [parts: Node[], copy: HTMLElement] {
  const hex = Array.from(frame, (byte) => byte.toString(16).padStart(2, "0")).join("");
  const value = `echo ${hex} | kwire send --to localhost:9092`;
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
        `${why}Run this command with your broker's address. It needs \`--write\` if the request can change the cluster.`,
      ),
      command,
      paragraph("To see the response here, open the link that `kwire serve --to HOST:PORT` prints."),
      said,
    ],
    button("Copy command", copy, { className: "button main" }),
  ];
}
