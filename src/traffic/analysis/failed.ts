import { hasTrait } from "../../core/error-traits/index.ts";
import { errorCodes } from "../../core/messages/index.ts";
import type { EntryError, ExchangeRow, Flaw } from "../dissect/index.ts";

/** Whether an error code only tells a client to try another API or version. */
export function isFallback(apiName: string | null, code: number): boolean {
  // Admin clients try this API first for each group. For a classic group, they go on with DescribeGroups.
  if (apiName === "ConsumerGroupDescribe") return code === errorCodes.GROUP_ID_NOT_FOUND;
  return apiName === "ApiVersions" && code === errorCodes.UNSUPPORTED_VERSION;
}

/** Whether an error code is a normal step, and not a failure. */
export function isStep({ apiName }: ExchangeRow, { code }: EntryError): boolean {
  return isFallback(apiName, code) || (apiName !== "ApiVersions" && hasTrait(code, "step"));
}

/** Whether an exchange failed. What the capture lacks isn't a failure, and brokers accept bytes after a message. */
export function hasFailed(row: ExchangeRow): boolean {
  const { outcome, errors, flaws, mistakes } = row;
  if (mistakes.length > 0) return true;
  if (outcome === "no-response" || outcome === "closed-by-broker" || outcome === "closed-by-client") return true;
  // A message that can't be read may have errors.
  return (
    errors.some((error) => !isStep(row, error)) ||
    flaws.some((flaw) => flaw.kind !== "truncated" && isUnread(row, flaw))
  );
}

/** Whether an exchange has any error code, no response, or a message that can't be read. It needn't have failed. */
export function hasAnyError({ outcome, errors, flaws, mistakes }: ExchangeRow): boolean {
  if (mistakes.length > 0) return true;
  const lacksResponse = outcome !== "response" && outcome !== "acks-0";
  return lacksResponse || errors.length > 0 || flaws.some(({ kind }) => kind === "unknown" || kind === "malformed");
}

/** Whether a flaw hides a part of the traffic. A client may try any version of ApiVersions, and its response can be read. */
export function isUnread({ apiName }: ExchangeRow, { kind }: Flaw): boolean {
  return kind === "unknown" ? apiName !== "ApiVersions" : kind !== "leftover" && kind !== "cut-off";
}
