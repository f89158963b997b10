import type { PageSchemas } from "./page-schemas.ts";

let loaded: PageSchemas | undefined;

/** Returns the schemas of this tab, if the readers for keys and values are loaded. */
export function loadedSchemas(): PageSchemas | undefined {
  return loaded;
}

/** Loads the readers for keys and values, which the workbench's first load has no room for. */
export async function loadSchemas(): Promise<void> {
  const { pageSchemas } = await import("./page-schemas.ts");
  await pageSchemas.restored;
  loaded = pageSchemas;
}
