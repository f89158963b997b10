import { BROKER_RESOURCE } from "../ledger/index.ts";
import type { ProbeConnection } from "./probe-connection.ts";

/** Asks a broker for numeric settings. The result lacks those that it doesn't return. */
export async function askLimits(
  broker: ProbeConnection | undefined,
  configurationKeys: string[],
): Promise<Map<string, number>> {
  const limits = new Map<string, number>();
  if (!broker || configurationKeys.length === 0) return limits;
  const resources = [{ resourceType: BROKER_RESOURCE, resourceName: String(broker.nodeId), configurationKeys }];
  await broker.ask("DescribeConfigs", { resources }, ({ results }) => {
    for (const { name, value } of results?.[0]?.configs ?? [])
      if (name && /^\d+$/.test(value ?? "")) limits.set(name, Number(value));
    return {};
  });
  return limits;
}
