import { RETRIABLE_CODES } from "./retriable-codes.ts";

/** Whether a request that failed with this error code can succeed if you send it again. */
export function retriable(errorCode: number): boolean {
  return RETRIABLE_CODES.includes(errorCode);
}
