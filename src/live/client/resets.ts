// AlterConfigs replaces all settings of a resource. Resetting a topic's retention can delete its records.
import { defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { errorCodes, type Message, requests } from "../../core/messages/index.ts";
import { askVersions, brokerError, commonVersions } from "./ask-versions.ts";
import type { Channel } from "./channel.ts";
import type { Outgoing } from "./outgoing.ts";

type Resource = Message<"AlterConfigsRequest", 2>["resources"][number];

/** A setting that a request would reset. */
export interface Reset {
  /** The element to add to the request to keep it: `resources[0].configs[1]`. */
  path: string;
  name: string;
  /** Null if the broker hides it. */
  value: string | null;
}

const BROKER = 4;
/**
 * The source of the settings that belong to a resource itself, by its type.
 * @source Kafka 4.4.0, `ConfigHelper`
 */
const OWN_SOURCES: Readonly<Record<number, number>> = { 2: 1, [BROKER]: 2, 16: 7, 32: 8 };
const SOURCE_OF_ALL_BROKERS = 3;
const NO_SUCH_TOPIC: readonly number[] = [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorCodes.INVALID_TOPIC_EXCEPTION];
const UNREAD = "kwire can't read the settings that AlterConfigs would reset";

/** Whether a request replaces settings. */
export function canReset({ frame }: Outgoing): boolean {
  return frame?.api.name === "AlterConfigs" && frame.body.validateOnly !== true;
}

/**
 * Reads the settings of a request's resources, and lists those that it would reset.
 * @throws KwireError if the broker doesn't return them
 */
export async function findResets(channel: Channel, request: Outgoing): Promise<Reset[]> {
  if (!canReset(request)) return [];
  const { body } = await askVersions(channel);
  const version = commonVersions(defaultCatalog().api("DescribeConfigs"), body).at(-1);
  // Version 0 doesn't say where a setting comes from.
  if (!version) throw new KwireError(`${UNREAD}: the broker lacks DescribeConfigs v1`, { code: "unknown-version" });
  const resets: Reset[] = [];
  for (const [index, resource] of ((request.frame!.body.resources ?? []) as Partial<Resource>[]).entries()) {
    // Kafka refuses a request that ends early.
    if (!resource.configs) continue;
    const settings = await readOwnSettings(channel, version as 4, resource as Resource);
    for (const { name } of resource.configs) settings.delete(name);
    let count = resource.configs.length;
    for (const [name, value] of settings) resets.push({ path: `resources[${index}].configs[${count++}]`, name, value });
  }
  return resets;
}

async function readOwnSettings(channel: Channel, version: 4, resource: Resource): Promise<Map<string, string | null>> {
  const { resourceType, resourceName } = resource;
  const resources = [{ resourceType, resourceName, configurationKeys: null }];
  const { results } = await channel.ask(requests.DescribeConfigs(version), { resources, includeSynonyms: true });
  const [result] = results;
  if (!result) throw new KwireError(`${UNREAD}: the response is empty`, { code: "malformed" });
  if (result.errorCode !== 0 && !NO_SUCH_TOPIC.includes(result.errorCode)) throw brokerError(channel, UNREAD, result);
  const own = resourceType === BROKER && resourceName === "" ? SOURCE_OF_ALL_BROKERS : OWN_SOURCES[resourceType];
  // If you set log.retention.ms, log.retention.hours has that source too. Only the synonyms have the stored names.
  const stored = result.configs.flatMap(({ name, value, configSource: source, synonyms }) =>
    synonyms.length > 0 ? synonyms : { name, value, source },
  );
  return new Map(stored.filter(({ source }) => source === own).map(({ name, value }) => [name, value]));
}
