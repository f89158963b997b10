import { LITERALS } from "kafka-wire/internal/render";
import { fromHex } from "kafka-wire/internal/wire";
import { button, make } from "../workbench/dom.ts";

/** Adds buttons that copy the bytes of a message: as hex, or in the form that somebody needs for code. A request also gets "Send". */
export function addCopying(): void {
  for (const actions of document.querySelectorAll<HTMLElement>(".actions[data-for]")) {
    const said = make("output");
    const copy = async (form: string): Promise<void> => {
      const isCopied = await copied(textOf(actions.dataset.for!, form));
      said.textContent = isCopied ? `Copied as ${form}` : "Your browser doesn't allow copying here";
    };
    const hex = button("Copy as hex", () => void copy("hex"));
    const form = make("select", { ariaLabel: "Copy the bytes as" }, new Option("Copy as …", ""));
    for (const name of [...Object.keys(LITERALS), "kwire decode"]) if (name !== "hex") form.append(new Option(name));
    form.addEventListener("change", async () => {
      await copy(form.value);
      form.value = "";
    });
    actions.querySelector("a[download]")?.before(hex, form);
    if (actions.dataset.for === "request") actions.prepend(button("Send", () => void send(actions)));
    actions.append(said);
  }
}

async function send({ dataset: { workingHex, workingChange } }: HTMLElement): Promise<void> {
  const { openSendDialog } = await import("../send/send-dialog.ts");
  const shown = shownSample("request");
  const sample = fromHex(shown.dataset.hex!)!;
  const hasPlaceholders = workingHex !== undefined && shown.classList.contains("smallest");
  if (hasPlaceholders) openSendDialog(fromHex(workingHex)!, true, { change: workingChange!, sample });
  else openSendDialog(sample);
}

function shownSample(id: string): HTMLElement {
  const own = [...document.querySelectorAll<HTMLElement>("[data-hex]")];
  return own.find((box) => box.offsetParent !== null && box.dataset.m!.endsWith(id))!;
}

/** The bytes of the sample that is shown. */
function textOf(id: string, form: string): string {
  const { dataset } = shownSample(id);
  const write = LITERALS[form as keyof typeof LITERALS];
  return write ? write(fromHex(dataset.hex!)!) : `echo ${dataset.hex} | ${dataset.command}`;
}

async function copied(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
