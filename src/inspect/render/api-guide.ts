import type { ApiError, ApiGuide } from "../../core/catalog/index.ts";
import type { Fact } from "./facts.ts";

/** Returns the facts of an API's guide after its purpose, in the order of the page. The table of states follows its fact. */
export function guideFacts(guide: ApiGuide): (Fact & { states?: ApiGuide["states"] })[] {
  const { sendTo, when, whatToSend, states, next, acl } = guide;
  return [
    { label: "Where", value: sendTo },
    { label: "When", value: when },
    { label: "What to send", value: whatToSend, states },
    { label: "Next", value: next },
    ...(acl ? [{ label: "ACL", value: acl }] : []),
  ];
}

/** Returns the versions and releases that return an error: `v9+, up to Kafka 3.9`. Empty if all do. */
export function limitsText({ versions, releases }: Pick<ApiError, "versions" | "releases">): string {
  const parts = [
    versions && `v${versions}`,
    releases?.first !== undefined && `since Kafka ${releases.first}`,
    releases?.last !== undefined && `up to Kafka ${releases.last}`,
  ];
  return parts.filter(Boolean).join(", ");
}
