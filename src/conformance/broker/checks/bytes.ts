import { defaultCatalog } from "../../../core/catalog/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import { type ApiVersionsBody, commonVersions } from "../../../live/client/index.ts";
import type { CheckSeries, CheckStep } from "../model/check.ts";
import { sendFrames } from "./connections.ts";
import { REALISTIC } from "./realistic.ts";

/** What holds for every response. */
export const READABLE_RESPONSE = {
  rule: "response-version",
  text: "Kafka responds to each version that it advertises, with the request's correlation ID and exactly that version's fields.",
  page: "guides/messages/",
} as const;

/** Returns a check for each version that a broker advertises, and one for each API that it lacks. */
export function createBytesSeries(advertised: ApiVersionsBody): CheckSeries {
  const steps = defaultCatalog().apis.flatMap((known): CheckStep[] => {
    const api = known.name as ApiName;
    const body = REALISTIC[api];
    const common = { ...READABLE_RESPONSE, api, body: () => ({}) };
    const ended = (name: string, result: "absent" | "skipped", reason: string): CheckStep => ({
      ...common,
      name,
      text: reason,
      outcome: { result, reason, isIntended: result === "skipped" },
    });
    const range = advertised.apiKeys.find(({ apiKey }) => apiKey === known.apiKey);
    if (!range) return body ? [ended(api, "absent", `the broker doesn't advertise ${api}`)] : [];
    if (!body) return [ended(api, "skipped", "never sent: it would change brokers, voters, features or credentials")];
    const versions = commonVersions(known, advertised);
    // These change the state of their connection, so they get their own.
    const connection = api.startsWith("Sasl") && { connection: sendFrames() };
    const checks = versions.map(
      (version): CheckStep => ({
        ...common,
        name: `${api}/v${version}`,
        body: (series) => body(series, version),
        versions: [version, version],
        ...connection,
      }),
    );
    if (range.maxVersion === versions.at(-1)) return checks;
    return [
      ...checks,
      ended(`${api}/v${range.maxVersion}`, "skipped", "no Kafka release that kwire knows has this version"),
    ];
  });
  return { id: "bytes", kind: "bytes", page: READABLE_RESPONSE.page, topic: "wanted", steps };
}
