/** @deprecated The catalogue loads its texts itself. */
export { catalogWords } from "../../catalog/catalog-words.ts";
