export {
  /** @deprecated You don't need it: the catalogue loads its texts itself. */
  catalogWords,
} from "../../core/catalog/catalog-words.ts";
