import { amount, capital, duration, times } from "../../../../core/text/index.ts";
import type { ServerSettingName } from "../../../advice/index.ts";
import { command } from "../../../advice/index.ts";
import type { SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { theClient, who } from "../../words.ts";

/** Brokers measure rates in windows of this length. It's the default of `quota.window.size.seconds`. */
const MIN_PAUSE_MS = 1000;
const MIN_SHARE = 0.1;
const QUOTAS: Record<string, ServerSettingName> = {
  Produce: "producer_byte_rate",
  Fetch: "consumer_byte_rate",
  ShareFetch: "consumer_byte_rate",
  CreateTopics: "controller_mutation_rate",
  CreatePartitions: "controller_mutation_rate",
  DeleteTopics: "controller_mutation_rate",
};

/** A quota slows a client down. */
export const throttled: Check<SeenClient> = {
  id: "throttled",
  find: ({ clients }) =>
    [...clients.all.values()].filter(({ throttles }) => throttles && throttles.totalMs >= MIN_PAUSE_MS),
  describe([client], { end }) {
    const { responses, series, totalMs, maxMs, until, api } = client.throttles!;
    const seconds = until - responses.first;
    // The last pause can outlast the capture.
    const unseenSeconds = Math.max(until - end, 0);
    const quota: ServerSettingName = QUOTAS[api] ?? "request_percentage";
    // One burst is what quotas are for.
    const isOneBurst = responses.count < 2 || totalMs < 1.5 * maxMs;
    const isRare = totalMs / 1000 < MIN_SHARE * seconds;
    return {
      isNote: isOneBurst || isRare,
      subjects: [client.name],
      during: [responses.first, until],
      summary: `${capital(theClient(client))} exceeds its quota, so the broker slows it down`,
      details: [
        `${who(client)} was throttled ${times(responses.count)}, for up to ${amount(maxMs)} ms.`,
        end > responses.first &&
          `The client had to pause for ${duration(totalMs / 1000 - unseenSeconds)} out of ${duration(seconds - unseenSeconds)}.`,
      ],
      fix: `Raise the quota of this client ID or its user (probably ${quota}), or reduce its load.`,
      commands: [command("listClientQuotas", client), command("listUserQuotas", client)],
      evidence: responses.evidence,
      picture: {
        title: "Throttle time",
        unit: "ms",
        lines: [{ label: client.name, points: series.outline, fields: ["throttleTimeMs"] }],
      },
    };
  },
};
