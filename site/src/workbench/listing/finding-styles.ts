import href from "../../styles/findings.css?url";
import { make } from "../dom.ts";

let loading: Promise<unknown> | undefined;

/** Loads the styles of findings, which the workbench's first load has no room for. It works without them too. */
export function loadFindingStyles(): Promise<unknown> {
  loading ??= new Promise((done) =>
    document.head.append(make("link", { rel: "stylesheet", href, onload: done, onerror: done })),
  );
  return loading;
}
