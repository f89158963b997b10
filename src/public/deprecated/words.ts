/** @deprecated The catalogue loads its texts itself. */
export { catalogWords } from "../../core/catalog/catalog-words.ts";
