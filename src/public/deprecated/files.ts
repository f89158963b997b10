export {
  /** @deprecated Read the files with `parseSchema` of `kafka-wire/schema`, and pass the schemas to `new Catalog`. */
  readCatalog,
  /** @deprecated Read the files with `parseSchema` of `kafka-wire/schema`. */
  readSchemas,
} from "../../cli/io/schemas-path.ts";
