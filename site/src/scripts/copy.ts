import { LITERALS } from "kafka-wire/internal/render";
import { fromHex } from "kafka-wire/internal/wire";

/** Starts the buttons below a message's bytes: they copy the bytes as hex or as code, and send a request. */
export function addCopying(): void {
  for (const actions of document.querySelectorAll<HTMLElement>(".actions[data-hex]")) {
    const forms = actions.querySelector("select")!;
    for (const name of [...Object.keys(LITERALS), "kwire decode"]) if (name !== "hex") forms.append(new Option(name));
    forms.addEventListener("change", async () => {
      await copy(actions, forms.value);
      forms.value = "";
    });
    actions.querySelector("[name=copy]")!.addEventListener("click", () => void copy(actions, "hex"));
    actions.querySelector("[name=send]")?.addEventListener("click", () => void send(actions));
  }
}

async function send({ dataset: { hex, working } }: HTMLElement): Promise<void> {
  const { openSendDialog, sendWorkingRequest } = await import("../send/send-dialog.ts");
  const sample = fromHex(hex!)!;
  if (working === undefined) openSendDialog(sample);
  else sendWorkingRequest(JSON.parse(working), sample);
}

async function copy(actions: HTMLElement, form: string): Promise<void> {
  const { hex, command } = actions.dataset;
  const writeLiteral = LITERALS[form as keyof typeof LITERALS];
  const output = actions.querySelector("output")!;
  try {
    await navigator.clipboard.writeText(writeLiteral ? writeLiteral(fromHex(hex!)!) : `echo ${hex} | ${command}`);
    output.textContent = `Copied as ${form}`;
  } catch {
    output.textContent = "Your browser doesn't allow copying here";
  }
}
