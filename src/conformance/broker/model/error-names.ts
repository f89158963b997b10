import { errorCodes } from "../../../core/messages/index.ts";

/** Which of the two a missing topic gets only depends on the version of the request. */
export const MISSING_TOPIC_ERRORS: readonly number[] = [
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
];
/** A broker returns these if a request should have gone to another one. */
export const ROUTING_ERRORS: readonly number[] = [errorCodes.NOT_LEADER_OR_FOLLOWER, errorCodes.NOT_COORDINATOR];

/** Whether an error, as a recording names it, has one of these codes. */
export function isErrorIn(name: string | undefined, codes: readonly number[]): boolean {
  return codes.includes(errorCodes[name as keyof typeof errorCodes]);
}

/** Returns a key that errors share if they mean the same. */
export function nameErrorKind(name: string): string {
  return isErrorIn(name, MISSING_TOPIC_ERRORS) ? "missing topic" : name;
}
