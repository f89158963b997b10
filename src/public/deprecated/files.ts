/** @deprecated Use `parseSchema` of `kafka-wire/schema`. */
export { readCatalog, readSchemas } from "../../cli/schemas-path.ts";
