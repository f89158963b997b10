import { resolve } from "node:path";

/** The flags that name a fork's schemas. */
export const SCHEMA_OPTIONS = { schemas: { type: "string" }, "add-schemas": { type: "string" } } as const;

/** Returns the variable that tells the site's build about these flags. Ends the process if both are given. */
export function toSchemaVariables(values: { schemas?: string; "add-schemas"?: string }): Record<string, string> {
  if (values.schemas && values["add-schemas"]) {
    console.error("expected --schemas or --add-schemas, got both");
    process.exit(2);
  }
  const path = values.schemas ?? values["add-schemas"];
  const variable = values.schemas ? "KWIRE_SCHEMAS" : "KWIRE_ADD_SCHEMAS";
  // npm runs scripts in the checkout's root, wherever it was called.
  return path ? { [variable]: resolve(process.env.INIT_CWD ?? process.cwd(), path) } : {};
}
