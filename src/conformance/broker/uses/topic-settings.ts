import { errorCodes } from "../../../core/messages/index.ts";
import { TOPIC } from "../checks/bodies.ts";
import type { CallResult, ImitatedClient } from "../imitation/imitated-client.ts";
import { isDescribed } from "../imitation/odd-values.ts";
import type { Body } from "../model/check.ts";
import { APPLICATION_LIBRARY } from "../results/application-steps.ts";
import { describeTopic } from "./topics.ts";
import type { UseScene } from "./use-scene.ts";

type Settings = Readonly<Record<string, string>>;

/** Kafka Streams gives these to its changelogs of windows and to its repartition topics. */
const SETTINGS: Settings = {
  "cleanup.policy": "compact,delete",
  "message.timestamp.type": "CreateTime",
  "retention.ms": "-1",
  "segment.bytes": "52428800",
};
/**
 * A broker must list these as the topic's own, because programs read them back. It only has to accept the others.
 * @source ksqlDB, `KafkaTopicClientImpl.getTopicCleanupPolicy`; Kafka, `ConfigCommand`, which shows a changed retention
 */
const READ_BACK = ["cleanup.policy", "retention.ms"];
/** A broker needn't have segments. So it may ignore this setting, and list another value. */
const IGNORABLE = "segment.bytes";
/** This is Kafka's default, and must still become the topic's own setting. */
const CHANGE: Settings = { "retention.ms": "604800000" };
const DYNAMIC_TOPIC_CONFIG = 1;

/** Creates a topic as Kafka Streams and Connect do, describes its settings, and changes one. */
export async function manageSettings(client: ImitatedClient, scene: UseScene): Promise<void> {
  await createWithSettings(client, scene);
  scene.begin("describe-settings");
  const configs = await awaitSettings(client, SETTINGS);
  scene.begin("change-setting");
  const api = client.profile.versions.IncrementalAlterConfigs ? "IncrementalAlterConfigs" : "AlterConfigs";
  // AlterConfigs resets every setting that it leaves out.
  const kept = configs.filter(
    ({ name, value, readOnly }) => !readOnly && value !== null && !Object.hasOwn(CHANGE, name),
  );
  const changed = [...(api === "AlterConfigs" ? kept : []), ...listConfigs(CHANGE)];
  const resources = [{ resourceType: TOPIC, resourceName: client.name, configs: changed }];
  const change = await client.persist(async () => client.call(await client.findController(), api, { resources }));
  await awaitSettings(client, { ...SETTINGS, ...CHANGE }, change);
}

async function createWithSettings(client: ImitatedClient, scene: UseScene): Promise<void> {
  const isApplication = client.profile.id === APPLICATION_LIBRARY;
  const size = { numPartitions: 1, replicationFactor: isApplication ? -1 : 1 };
  const topics = [{ name: client.name, ...size, configs: listConfigs(SETTINGS) }];
  const create = (...expectedErrors: number[]): Promise<CallResult> =>
    client.persist(async () =>
      client.call(await client.findController(), "CreateTopics", { topics }, { expectedErrors }),
    );
  if (isApplication) {
    scene.begin("describe-missing-topic");
    const { errorCode, lacks } = await client.persist(() =>
      describeTopic(client, errorCodes.UNKNOWN_TOPIC_OR_PARTITION),
    );
    if (errorCode === 0) throw lacks("errorCode", "UNKNOWN_TOPIC_OR_PARTITION for a topic that nobody has created");
    client.requireVersion("CreateTopics", 4, "ask for the default replication factor");
  }
  scene.begin("create-with-settings");
  const created = await create();
  scene.onCreated();
  requireKnownSources(client, created, created.body.topics.find(isDescribed)?.configs ?? []);
  if (!isApplication) return;
  scene.begin("create-again");
  const { errorCode, lacks } = await create(errorCodes.TOPIC_ALREADY_EXISTS);
  if (errorCode === 0) throw lacks("errorCode", "TOPIC_ALREADY_EXISTS for a topic that exists");
}

/**
 * Describes the topic until it has these settings, as far as applications need them. Returns all its settings.
 * @param change is to blame for a wrong setting, because DescribeConfigs was right before it
 */
function awaitSettings(client: ImitatedClient, settings: Settings, change?: CallResult): Promise<Body[]> {
  const resources = [{ resourceType: TOPIC, resourceName: client.name, configurationKeys: null }];
  return client.persist(async () => {
    const result = await client.call(await client.findController(), "DescribeConfigs", { resources });
    const { body, lacks } = result;
    const configs: Body[] = body.results[0]?.configs ?? [];
    requireKnownSources(client, result, configs);
    for (const [name, value] of Object.entries(settings)) {
      const config = configs.find((candidate) => candidate.name === name);
      const isReadBack = READ_BACK.includes(name);
      if (!isReadBack && (!config || name === IGNORABLE)) continue;
      const setting = `\`${name}=${value}\``;
      const hasValue = config?.value?.split(",").sort().join() === value;
      if (!hasValue && change)
        throw change.stops("configs", `succeeds, but DescribeConfigs then lacks ${setting}`, "later");
      if (!hasValue) throw lacks(config ? "value" : "configs", `${setting}, which CreateTopics has accepted`, "later");
      if (isReadBack && (config!.configSource ?? DYNAMIC_TOPIC_CONFIG) !== DYNAMIC_TOPIC_CONFIG)
        throw lacks("configSource", `the \`configSource\` 1 for the topic's own setting ${setting}`, "later");
    }
    return configs;
  });
}

function requireKnownSources({ profile }: ImitatedClient, { stops }: CallResult, configs: readonly Body[]): void {
  const hasZero = ({ configSource, synonyms = [] }: Body): boolean =>
    configSource === 0 || synonyms.some(({ source }: Body) => source === 0);
  if (profile.stopsAt.includes("unknownConfigSource") && configs.some(hasZero))
    throw stops("configSource", "returns a setting with the source 0, which stops the library");
}

function listConfigs(settings: Settings): Body[] {
  return Object.entries(settings).map(([name, value]) => ({ name, value }));
}
