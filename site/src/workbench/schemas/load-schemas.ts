import type { PageSchemas } from "./page-schemas.ts";

const STORE = "had-schemas";

let loaded: PageSchemas | undefined;

/** Returns the schemas of this tab, if the readers for keys and values are loaded. */
export function loadedSchemas(): PageSchemas | undefined {
  return loaded;
}

/** Loads the readers for keys and values, which the workbench's first load has no room for. */
export async function loadSchemas(): Promise<void> {
  loaded ??= (await import("./page-schemas.ts")).pageSchemas;
}

/** Remembers that the reader has added schemas, which a reload loses. */
export function noteAddedSchemas(): void {
  sessionStorage.setItem(STORE, "yes");
}

/** Returns a sentence if the tab had schemas before this page loaded. Otherwise it's empty. */
export function takeLostSchemasNote(): string {
  const hadSchemas = sessionStorage.getItem(STORE) !== null;
  sessionStorage.removeItem(STORE);
  return hadSchemas ? "Add your schemas again, because kwire doesn't store your files." : "";
}
