import type { Editing } from "../../../src/inspect/edit/index.ts";
import { make } from "./dom.ts";

/** Makes a checkbox for each bit of a field. Calls back with the new value. */
export function bitBoxes(editing: Editing, setValue: (text: string) => void): HTMLElement {
  const list = make("fieldset", { className: "bits" }, make("legend", { className: "sr" }, "Bits"));
  const value = BigInt(editing.text || "0");
  for (const { value: bit, name, about } of editing.choices) {
    if (bit.startsWith("-")) continue;
    const mask = 1n << BigInt(bit);
    const box = make("input", { type: "checkbox", checked: value >= 0n && (value & mask) !== 0n });
    box.addEventListener("change", () => {
      const text = String(box.checked ? value | mask : value & ~mask);
      setValue(text);
    });
    list.append(make("label", { title: about }, box, ` ${name}`));
  }
  return list;
}
