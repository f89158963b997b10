import { button, make } from "../dom.ts";

const root = document.body.dataset.root ?? "";

/**
 * Names the TLS connections that weren't read, and offers to open their keys.
 * @param reasons one for each connection
 */
export function tlsNotice(reasons: readonly string[], chooseFile: (() => void) | undefined): HTMLElement {
  const advice = make(
    "p",
    {},
    make("b", {}, "Some TLS traffic wasn't read."),
    " Capture from before the client connects, and ",
  );
  advice.append(chooseFile ? button("open its key log", chooseFile, { className: "link" }) : "open its key log");
  advice.append(
    " or drop it here. ",
    make("a", { href: `${root}docs/tls/`, target: "_blank" }, "How to get a key log"),
  );
  const list = make("ul", {}, ...reasons.map((reason) => make("li", {}, reason)));
  return make("div", { className: "warnings tls", role: "alert" }, advice, list);
}
