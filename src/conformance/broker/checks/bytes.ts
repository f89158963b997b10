import { defaultCatalog } from "../../../core/catalog/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import { type ApiVersionsBody, commonVersions } from "../../../live/client/index.ts";
import { type CheckStep, type Scenario, step } from "../scenario.ts";
import { REALISTIC } from "./realistic.ts";

/** Returns a check for each version that a broker advertises, and one for each API that it lacks. */
export function bytesScenario(advertised: ApiVersionsBody): Scenario {
  const steps = defaultCatalog().apis.flatMap((known): CheckStep[] => {
    const api = known.name as ApiName;
    const body = REALISTIC[api];
    const ended = (name: string, result: "absent" | "skipped", reason: string): CheckStep =>
      step(name, api, () => ({}), { outcome: { result, reason, isIntended: result === "skipped" } });
    const range = advertised.apiKeys.find(({ apiKey }) => apiKey === known.apiKey);
    if (!range) return body ? [ended(api, "absent", `the broker doesn't advertise ${api}`)] : [];
    if (!body) return [ended(api, "skipped", "never sent: it would change brokers, voters, features or credentials")];
    const versions = commonVersions(known, advertised);
    // These change the state of their connection, so they get their own.
    const frames: Partial<CheckStep> = api.startsWith("Sasl") ? { frames: (make) => [make()] } : {};
    const checks = versions.map((one) => step(`${api}/v${one}`, api, body, { versions: [one, one], ...frames }));
    if (range.maxVersion === versions.at(-1)) return checks;
    return [
      ...checks,
      ended(`${api}/v${range.maxVersion}`, "skipped", "no Kafka release that kwire knows has this version"),
    ];
  });
  return { id: "bytes", topic: "wanted", steps };
}
