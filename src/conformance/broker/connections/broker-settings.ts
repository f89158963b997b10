/** Asks a broker for the settings that change what Kafka responds. @module */

import type { Body } from "../model/check.ts";
import { type Cluster, denialIn } from "./cluster.ts";
import { ignoreKwireError, type Links } from "./links.ts";

/** The resource type of a broker, in DescribeConfigs. */
export const BROKER_RESOURCE = 4;

/** What a broker says of its settings. */
export interface BrokerSettings {
  /** It is empty if the broker doesn't say. */
  values: ReadonlyMap<string, string | null>;
  /** The name of the error, if the user may not read them. */
  denial: string | undefined;
}

/** Asks one broker. The nodes of a cluster usually have the same settings. */
export async function readBrokerSettings(links: Links, cluster: Cluster): Promise<BrokerSettings> {
  const nodeId = cluster.firstNodeId;
  const canAsk = nodeId !== undefined && links.versionsOf("DescribeConfigs").length > 0;
  if (!canAsk) return { values: new Map(), denial: undefined };
  const resources = [{ resourceType: BROKER_RESOURCE, resourceName: String(nodeId), configurationKeys: null }];
  const response = await links.ask("DescribeConfigs", { resources }, cluster.findNode(nodeId)).catch(ignoreKwireError);
  const configs: Body[] = response?.results[0]?.configs ?? [];
  return { values: new Map(configs.map(({ name, value }) => [name, value])), denial: response && denialIn(response) };
}
