import { capital, duration, listed, named } from "../../../../core/text/index.ts";
import type { AskedBroker, DescribedGroup, Ledger } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { NO_PICTURE } from "../../picture.ts";
import { theBrokers } from "./common.ts";

/** Brokers have throttled the probe itself. */
export const throttledProbe: Check<AskedBroker> = {
  id: "throttled",
  find: ({ probe }) => [...probe.brokers.all.values()].filter(({ throttle }) => throttle),
  keyOf: () => undefined,
  describe(brokers) {
    const { api, ms, exchange } = brokers.map(({ throttle }) => throttle!).sort((a, b) => b.ms - a.ms)[0]!;
    return {
      isNote: true,
      subjects: [],
      summary: `${capital(theBrokers(brokers.map(({ nodeId }) => nodeId)))} throttled kwire because of a quota`,
      details: [
        `The longest throttle time was ${duration(ms / 1000)}, after ${api}.`,
        "All clients of a user share that user's quota.",
      ],
      fix: `If your application has the same user and is slow, check its ${api === "Fetch" ? "consumer_byte_rate and " : ""}request_percentage.`,
      evidence: [exchange],
      fields: ["throttleTimeMs"],
      picture: NO_PICTURE,
    };
  },
};

/** Names the quotas that can apply to a group's members. No response says which user a member is. */
export function describeFetchQuotas({ members }: DescribedGroup, { probe }: Ledger): string | undefined {
  const clientIds = new Set([null, ...members.map(({ clientId }) => clientId)]);
  const quotas = (probe.fetchQuotas ?? [])
    .filter(({ entity }) => entity.every((part) => part.entityType !== "client-id" || clientIds.has(part.entityName)))
    .map(({ entity, bytesPerSecond }) => {
      const names = entity.map(({ entityType, entityName }) => {
        const kind = entityType === "user" ? "user" : "client";
        return entityName === null ? `each ${kind}` : named(kind, entityName);
      });
      return `${bytesPerSecond} for ${names.join(" with ")}`;
    });
  if (quotas.length === 0) return undefined;
  return `The quota consumer_byte_rate is ${listed(quotas)}. kwire can't see whether the members reach it.`;
}
