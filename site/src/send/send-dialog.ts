import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { type FrameDraft, type PreparedRequest, prepareRequest } from "../../../src/inspect/edit/index.ts";
import { listSampleRequests } from "../../../src/inspect/samples/index.ts";
import { button, make, withCode } from "../workbench/dom.ts";
import { relay } from "./relay.ts";
import { responseView } from "./response-view.ts";
import { describeChanges, describeEffects, describePlaceholders, describeUnset } from "./sample-notes.ts";

/**
 * Sends a request and shows the response in a dialog. Without a broker, it shows the command that does the same.
 * @param page the kind of page that has the request
 */
export function openSendDialog(
  bytes: Uint8Array,
  hasSize = true,
  page: "workbench" | "reference" = "workbench",
): HTMLDialogElement {
  const frame = hasSize ? bytes : withSize(bytes);
  const dialog = make("dialog", { className: "share", ariaLabel: "Send" });
  const close = button("Close", () => dialog.close(), { className: "button" });
  const asItIs = page === "reference" ? "Use the sample as it is" : "Send the bytes as they are";
  let placeholders: HTMLElement | "" = "";
  let changes: HTMLElement | "" = "";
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
  const send = async (kind: FrameDraft["kind"], isConfirmed: boolean): Promise<void> => {
    // Preparing again after the confirmation gives records the time of sending.
    const request = prepareRequest(defaultCatalog(), { kind, bytes: frame, listSamples: listSampleRequests });
    placeholders = "";
    changes = "";
    dialog.className = "share";
    show("Sending", [said("Waiting for the broker…")]);
    const result = request.unset.length === 0 && (await relay(request, isConfirmed));
    changes = describeChanges(request, asItIs, () => void send("unchanged", false)) ?? "";
    if (page === "reference") placeholders = (await describePlaceholders(request)) ?? "";
    if (!result) return show("Not sent", [describeUnset(request)]);
    if (result.kind === "no-broker") {
      const [parts, copy] = commandParts(request, result.why);
      return show("Send this request", parts, copy);
    }
    if (result.kind === "response") {
      const { summary, editor } = await responseView(result.doc, request.bytes, placeholders !== "");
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
    if (result.kind !== "confirm") return show(titles[result.kind], [said(result.text)]);
    const confirm = button("Send anyway", () => void send(kind, true), { className: "button main" });
    show(titles.confirm, [said(result.text), ...(request.facts ? describeEffects(request.facts) : [])], confirm);
  };
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  void send(page, false);
  return dialog;
}

function withSize(bytes: Uint8Array): Uint8Array {
  const frame = new Uint8Array(4 + bytes.length);
  new DataView(frame.buffer).setInt32(0, bytes.length);
  frame.set(bytes, 4);
  return frame;
}

function commandParts({ bytes, facts }: PreparedRequest, why: string): [parts: Node[], copy: HTMLElement] {
  const value = `echo ${bytes.toHex()} | kwire send --to localhost:9092`;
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
  // The command sends raw bytes without reading the settings first.
  const warning = facts?.api === "AlterConfigs" ? " It resets each setting that the request doesn't list." : "";
  return [
    [
      paragraph(
        `${why}Run this command with your broker's address. It needs \`--allow-changes\` if the request can change the cluster.${warning}`,
      ),
      command,
      paragraph("To see the response here, open the link that `kwire serve --to HOST:PORT` prints."),
      said,
    ],
    button("Copy command", copy, { className: "button main" }),
  ];
}
