import { make } from "./dom.ts";

/** A reading to choose. */
export interface Choice {
  title: string;
  about: string;
  isChosen: boolean;
  hasFault?: boolean;
  choose(): void;
}

/** Lists the things that an input may be, or its frames. */
export function createReadingList(title: string, choices: readonly Choice[]): HTMLElement {
  const list = make("fieldset", { className: "readings" }, make("legend", {}, title));
  for (const { title, about, isChosen, hasFault, choose } of choices) {
    const input = make("input", { type: "radio", name: "reading", checked: isChosen });
    input.addEventListener("change", choose);
    const mark = hasFault ? make("strong", {}, "Has a fault. ") : "";
    list.append(
      make(
        "label",
        { className: hasFault ? "faulty" : "" },
        input,
        make("b", {}, title),
        make("span", {}, mark, about),
      ),
    );
  }
  return list;
}
