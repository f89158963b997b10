import findings from "../../styles/findings.css?url";
import listing from "../../styles/listing-page.css?url";
import { make } from "../dom.ts";

const loading = new Map<string, Promise<unknown>>();

/** Loads the styles of lists and findings, which the workbench's first load has no room for. It never rejects. */
export function loadListingStyles(): Promise<unknown> {
  return Promise.all([findings, listing].map(loadStylesheet));
}

/** Adds a stylesheet to the page, unless it has it. It never rejects, and the next call repeats a failed load. */
export function loadStylesheet(href: string): Promise<unknown> {
  const loaded = loading.get(href) ?? addStylesheet(href);
  loading.set(href, loaded);
  return loaded;
}

function addStylesheet(href: string): Promise<unknown> {
  return new Promise((done) => {
    const onerror = (): void => done(loading.delete(href));
    document.head.append(make("link", { rel: "stylesheet", href, onload: done, onerror }));
  });
}
