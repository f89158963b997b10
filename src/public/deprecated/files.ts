/** @deprecated Use `parseSchema` of `kafka-wire/schema`. */
export { readCatalog, readSchemas } from "../../cli/io/schemas-path.ts";
