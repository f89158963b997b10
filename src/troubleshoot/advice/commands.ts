import type { ServerSettingName } from "./server-settings.ts";

/** What a command is about. A value that is missing becomes a placeholder in capitals. */
export interface CommandTarget {
  /** `host:port`. */
  broker?: string | undefined;
  /** Whether the listener needs TLS or a login. */
  isSecured?: boolean | undefined;
  /** The file with the client's settings, for kwire. */
  config?: string | undefined;
  topic?: string | undefined;
  partition?: number | undefined;
  offset?: number | undefined;
  group?: string | undefined;
  transactionalId?: string | undefined;
  clientId?: string | undefined;
  user?: string | undefined;
  /** The operation of an ACL, such as `Read`. */
  operation?: string | undefined;
  setting?: ServerSettingName | undefined;
  value?: string | undefined;
}

/** The name of a command for one of Kafka's tools, or for kwire. */
export type CommandName =
  | "listTopics"
  | "describeTopic"
  | "createTopic"
  | "listUnderMinIsr"
  | "listUnderReplicated"
  | "setTopicSetting"
  | "listClientQuotas"
  | "listUserQuotas"
  | "setClientQuota"
  | "setUserQuota"
  | "describeGroup"
  | "listMembers"
  | "moveOffset"
  | "describeShareGroup"
  | "startShareGroupEarly"
  | "rewindShareGroup"
  | "listProducers"
  | "listTransactions"
  | "findHanging"
  | "abortTransaction"
  | "allowTopic"
  | "allowGroup"
  | "allowTransactionalId"
  | "allowCluster"
  | "describeTopicSettings"
  | "describeQuorum"
  | "checkAddresses"
  | "checkClient"
  | "showMetadata"
  | "recordWithTap"
  | "diagnose"
  | "diagnoseCluster"
  | "diagnoseGroup"
  | "diagnoseTopic"
  | "checkFiles";

const ALLOW = "--add --allow-principal User:{user} --operation {operation}";
const ALTER = "--alter --add-config {setting}={value}";

/**
 * Each tool with its arguments. `{topic}` is a key of {@link CommandTarget}. An option in brackets is left out if its value
 * is missing. `test/e2e/troubleshoot/advice` runs them all.
 */
export const COMMANDS: Readonly<Record<CommandName, readonly [tool: string, args: string]>> = {
  listTopics: ["kafka-topics.sh", "--list"],
  describeTopic: ["kafka-topics.sh", "--describe --topic {topic}"],
  createTopic: ["kafka-topics.sh", "--create --topic {topic}"],
  listUnderMinIsr: ["kafka-topics.sh", "--describe --under-min-isr-partitions"],
  listUnderReplicated: ["kafka-topics.sh", "--describe --under-replicated-partitions"],
  setTopicSetting: ["kafka-configs.sh", `${ALTER} --entity-type topics --entity-name {topic}`],
  listClientQuotas: ["kafka-configs.sh", "--describe --entity-type clients"],
  listUserQuotas: ["kafka-configs.sh", "--describe --entity-type users"],
  setClientQuota: ["kafka-configs.sh", `${ALTER} --entity-type clients --entity-name {clientId}`],
  setUserQuota: ["kafka-configs.sh", `${ALTER} --entity-type users --entity-name {user}`],
  describeGroup: ["kafka-consumer-groups.sh", "--describe --group {group}"],
  listMembers: ["kafka-consumer-groups.sh", "--describe --group {group} --members --verbose"],
  moveOffset: [
    "kafka-consumer-groups.sh",
    "--reset-offsets --group {group} --topic {topic}:{partition} --to-offset {offset} --execute",
  ],
  describeShareGroup: ["kafka-share-groups.sh", "--describe --group {group}"],
  startShareGroupEarly: [
    "kafka-configs.sh",
    "--alter --add-config share.auto.offset.reset=earliest --entity-type groups --entity-name {group}",
  ],
  rewindShareGroup: [
    "kafka-share-groups.sh",
    "--reset-offsets --group {group} --topic {topic} --to-earliest --execute",
  ],
  listProducers: ["kafka-transactions.sh", "describe-producers --topic {topic} --partition {partition}"],
  listTransactions: ["kafka-transactions.sh", "list"],
  findHanging: ["kafka-transactions.sh", "find-hanging --topic {topic} --partition {partition}"],
  abortTransaction: ["kafka-transactions.sh", "abort --topic {topic} --partition {partition} --start-offset {offset}"],
  allowTopic: ["kafka-acls.sh", `${ALLOW} --topic {topic}`],
  allowGroup: ["kafka-acls.sh", `${ALLOW} --group {group}`],
  allowTransactionalId: ["kafka-acls.sh", `${ALLOW} --transactional-id {transactionalId}`],
  allowCluster: ["kafka-acls.sh", `${ALLOW} --cluster`],
  describeTopicSettings: ["kafka-configs.sh", "--describe --all --entity-type topics --entity-name {topic}"],
  describeQuorum: ["kafka-metadata-quorum.sh", "describe --status"],
  checkAddresses: ["kwire", "compat --to {broker}"],
  checkClient: ["kwire", "diagnose [--to {broker}] [--config {config}] [--topic {topic}] [--group {group}]"],
  showMetadata: ["kwire", "send Metadata --to {broker} --config client.properties --set topics=[] --values"],
  recordWithTap: ["kwire", "tap --to {broker} [--config {config}] --write failure.pcapng"],
  diagnose: ["kwire", "diagnose failure.pcapng"],
  diagnoseCluster: ["kwire", "diagnose --config client.properties"],
  diagnoseGroup: ["kwire", "diagnose --config client.properties --group {group}"],
  diagnoseTopic: ["kwire", "diagnose --config client.properties --topic {topic}"],
  checkFiles: ["kwire", "log FOLDER"],
};

/** Invisible characters can't be copied, the tools trim spaces, and `*` in an ACL means everything. */
const UNUSABLE = /^\*?$|\p{C}|[^\S ]|^ | $/u;

/** Writes a whole command for a POSIX shell. */
export function command(name: CommandName, target: CommandTarget): string {
  const [tool, args] = COMMANDS[name];
  const login = target.isSecured ? " --command-config admin.properties" : "";
  const all = tool === "kwire" ? args : `--bootstrap-server {broker}${login} ${args}`;
  const needed = all.replace(/ \[(\S+ \{(\w+)\})\]/g, (_, option: string, key: keyof CommandTarget) =>
    isUsable(target[key]) ? ` ${option}` : "",
  );
  let line = tool;
  for (const template of needed.split(" ")) {
    const word = template.replace(/\{(\w+)\}/g, (_, key: keyof CommandTarget) => filledIn(target, key));
    // As a word of its own, such a name would be read as an option.
    const looksLikeOption = word !== template && word.startsWith("-");
    line += (looksLikeOption ? "=" : " ") + shellQuoted(word);
  }
  return line;
}

function filledIn(target: CommandTarget, key: keyof CommandTarget): string {
  if (isUsable(target[key])) return String(target[key]);
  return key === "broker" ? "HOST:PORT" : key.replace(/[A-Z]/, "_$&").toUpperCase();
}

function isUsable(value: CommandTarget[keyof CommandTarget]): boolean {
  return !UNUSABLE.test(String(value ?? ""));
}

/** Quotes a word for a POSIX shell, if it needs that. */
export function shellQuoted(word: string): string {
  return /^[\w.:-][\w.:=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
