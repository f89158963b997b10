import { defaultCatalog } from "../../../core/catalog/index.ts";

/** Says that a broker has refused a request. */
export function describeRefusal(errorCode: number): string {
  return `the broker responds with ${defaultCatalog().findError(errorCode)?.name ?? `error ${errorCode}`}`;
}
