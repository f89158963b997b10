/** Decides whether a paste is bytes or an error text, and passes it to `recognize` or `error-texts`. @module */

export { explain } from "./explain.ts";
