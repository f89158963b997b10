/** What an error code means for a request, a batch or a client. @module */

export { type ErrorName, hasTrait } from "./error-traits.ts";
