import { withoutMarkedSecrets } from "../../inspect/explanation/index.ts";
import type { CommandTarget, Library } from "../advice/index.ts";
import { roleOf } from "./line-roles.ts";

/**
 * The whole name of one of kafka-python's loggers or errors. Files, hosts and settings can begin in the same way:
 * `kafka.client.truststore.jks`, `kafka.cluster.local`, `kafka.net:9092`.
 */
const PYTHON_NAME =
  /(?<![\w./\\]|[a-z]-)kafka\.(?:errors(?:\.(?!\w{1,60}Exception)[A-Z]\w{1,60})?|conn|client|cluster|net\.(?:compat|connection|http_connect|inet|manager|metrics|sasl|selector|socks5|transport)[\w.]{0,60}|coordinator(?:\.(?:assignors|base|consumer|heartbeat)[a-z_.]{0,60})?)(?![\w/=]|\.\w|-[a-z])/;
/** The words that give a library away. The first that fits wins, because some libraries wrap others. */
const LIBRARY_SIGNS: readonly (readonly [Library, RegExp])[] = [
  ["librdkafka", /rdkafka|\[thrd:|confluent[_.-]kafka|KafkaError\{|\b(?:Local|Broker): [A-Z]|\bLocal_[A-Z]/i],
  ["kafkajs", /kafkajs/i],
  ["platformatic", /platformatic|\bPLT_KFK_/],
  ["aiokafka", /aiokafka/i],
  ["kafka-python", /kafka-python|-packages[/\\]kafka[/\\]|<BrokerConnection /],
  ["kafka-python", /(?<![\w.])kafka\/(?:errors|conn|net|client|cluster|coordinator)(?:\/\w{1,40}){0,3}\.py\b/],
  ["kafka-python", PYTHON_NAME],
  ["Sarama", /sarama|\bkafka server: |\bclient\/metadata |\bkafka: (?:client|error|[Ff]ailed)/i],
  ["kafka-go", /kafka-go|kafka\.\(\*|Kafka write errors|\bthe kafka reader|\[\d{1,3}\] [A-Z][a-z]+ [A-Z]/],
  ["franz-go", /franz-go|\bkgo\b|\bbroker\W{1,4}seed[_ ]\d/],
  ["Java", /org\.apache\.kafka|\bo\.a\.k|\[(?:Producer|Consumer|AdminClient) clientId=/],
];
/** Words for the other end of a connection. A record's topic or partition isn't one: applications log those with any error. */
const BROKER_SIGN = /kafka|\bbroker|bootstrap|\bclientId|[:,] ?\d?909\d\b|\bnode(?: -|_id=)\d/i;
const KAFKA_SIGN = /\btopic|\bpartition|\berror_code: \w{1,60} \[-?\d/i;
/** The packages and the prefixes of a broker's or a controller's own lines. */
const BROKER_LOG =
  /(?<![\w.-])kafka\.(?:server|log|controller|network|raft|zk|zookeeper|Kafka\b|utils\.(?:CoreUtils|KafkaScheduler)|cluster\.[A-Z]|coordinator\.[a-z]{5,11}\.[A-Z])|apache\.kafka\.(?:controller|raft|storage|server|metadata|image|coordinator)\.|state\.change\.logger|\[(?:SocketServer|ReplicaFetcher|ReplicaManager|RaftManager|Broker\w{0,30}|\w{0,6}Controller\w{0,30}|KafkaServer|KafkaApi|GroupCoordinator|TransactionCoordinator|Partition|\w{0,7}Log\w{0,6})[ -](?:\d|id=|\w{1,20}=)/;
/** Any of these shows TLS or a login. librdkafka names an address without a scheme if it uses neither. */
const SECURED =
  /\b(?:sasl_ssl|sasl_plaintext|ssl):\/\/|\bSASL_(?:SSL|PLAINTEXT)\b|security\.protocol ?[=:] ?SSL|Ssl(?:Transport|Authentication)/i;
const PLAINTEXT = /\[thrd:[\w.-]{1,253}:\d{2,5}\/|security\.protocol ?= ?PLAINTEXT/;

/** How libraries mark an address from their settings. Java and Sarama number such addresses -1, -2 and so on. */
const BOOTSTRAP =
  /\b(?:node |broker |id: ?|nodeId=|channelId=)-\d{1,3}\b|\/bootstrap\b|(?<![\w.-])bootstrap-\d{1,3}\b(?![.:-]\w)|\bbroker"?[:=] ?-21474836\d\d|\bBootstrap broker|\bseed[_ ](?:\d|broker)|run out of available brokers|Unable connect to "|(?:to|cannot) bootstrap/i;
/** How they mark an address from Metadata: with the broker's ID. */
const ADVERTISED =
  /(?:\b[nN]ode |\(id: |\bbroker[^\w-]{1,3}|\bnode_id=(?:coordinator-)?|with id |:\d{2,5}\/)\+?(\d{1,10})\b(?![.:]\d|\.?[\w-])|GroupCoordinator[\]:/]|Failed to send messages: Connection|error writing messages to/;
/** Java gives a group's coordinator the ID 2147483647 minus its own. */
const MAX_INT32 = 2_147_483_647;

/** A host is a whole word. The end of a path or of a file's name isn't one: `broker/index.js:70`, `broker.go:70`. */
const HOST = String.raw`(?<![\w.\\-]|(?<!:/)/)\w[\w.-]{0,252}`;
/** IPv4, IPv6 with or without brackets, or none. */
const JAVA_IP = String.raw`[\d.]{7,15}|\[?[\da-f]{0,4}(?::[\da-f]{0,4}){2,7}(?:%\w{1,16})?\]?|<unresolved>`;
/** Java's form: name/IP:port. The name is empty if the settings have the IP address. */
const JAVA_ADDRESS = new RegExp(String.raw`\((?:(${HOST})/(?:${JAVA_IP})|/([\d.]{7,15})):(\d{2,5})\)`);
/** Applications log `addr` and `host` for their own peers, so those only count next to a broker's ID. */
const LABELLED_ADDRESS = new RegExp(
  String.raw`(?:broker\W{1,3}|\baddr\W{1,3}(?=\S{1,260} ?"?broker\b)|node |node_id=\S{1,40} host=|thrd:(?:\w{1,20}://)?)(${HOST}):(\d{2,5})\b`,
);
/** librdkafka truncates the name of a thread, so an address at its end may have lost digits. */
const TRUNCATED_THREAD = /\[thrd:[^\]\s]{1,300}:\d{1,5}\]/g;
/** librdkafka's name for a broker: its address, and its ID or `bootstrap`. */
const RDKAFKA_ADDRESS = new RegExp(String.raw`(?:ssl|plaintext)://(${HOST}):(\d{2,5})/(?:bootstrap|\d)`);
/** The broker's address, the most reliable way to find it first. */
const ADDRESSES: readonly RegExp[] = [
  JAVA_ADDRESS,
  // Go: local->remote
  new RegExp(`->(${HOST}):(\\d{2,5})\\b`),
  LABELLED_ADDRESS,
  RDKAFKA_ADDRESS,
  new RegExp(
    String.raw`(?<![:/])(?!\d{1,4}[:T-])(${HOST})(?<!\.(?:java|scala|kt|js|ts|go|py|c|cs|rs|rb)):(\d{4,5})\b(?! ?ms|:\d|->)`,
  ),
];
/** Go names the DNS server in a failed lookup. */
const NAME_SERVER = /\blookup \S{1,253} on \S{1,80}|\b(?:read|write|dial) udp \S{1,160}/g;
const BOOTSTRAP_SETTING = new RegExp(
  String.raw`(?:bootstrap[._]servers["']? ?[=:] ?[["']{0,2}|Rebootstrapping with \[|server (?=\S{1,260} from bootstrap\.servers)|Unable to bootstrap from \[\(')(${HOST})(?:/[\w.<>]{1,60})?(?::|', )(\d{2,5})\b`,
);
const NAME = String.raw`([\w.-]{0,248}\w)`;
const TOPICS: readonly RegExp[] = [
  new RegExp(String.raw`(?<!KafkaError)\{${NAME}=[A-Z_]{9}`),
  new RegExp(String.raw`(?:[pP]artition|record\(s\) for|next record from) ${NAME}-\d|while consuming ${NAME}/\d`),
  new RegExp(
    String.raw`(?<![\w.-])(?:topic|Topic(?=\(s))(?:s:? \[|\(s\) \[|"?[=:] ?["']?| ["'])(?!Topic |code=|Broker:|Local:)${NAME}(?![\w ])`,
  ),
  new RegExp(`(?:message|produce) to topic ${NAME}(?=:| partition| with)|partition \\[${NAME},\\d`),
  new RegExp(`\\bTopic ${NAME} (?:not|is not)\\b`),
  new RegExp(
    String.raw`(?:topic not available: |TopicAuthorizationFailedError: |[A-Z]{9}\{(?!code))${NAME}(?=[:}]|$)`,
    "m",
  ),
];
const GROUP = new RegExp(
  String.raw`(?:\bgroup_?[iI]d"?[=:] ?["']?|(?:access |[;,] )group: (?!Group )|GroupAuthorizationFailedError: |\b[gG]roup ["']|\b(?:for|join) group (?!(?:coordinator|topics|session|failed|request|response|error)\b))(?!null|None)${NAME}(?=[,\]}]|:(?!\S)|["'](?!\w)| \W| failed| because| due to|\.?$)`,
  "m",
);

/** Where a client got an address from, if a line shows it. */
export type AddressSource = { from: "bootstrap" } | { from: "metadata"; brokerId: number | undefined };

/** Returns the library that wrote a text, if it shows. */
export function libraryIn(text: string): Library | undefined {
  return LIBRARY_SIGNS.find(([, sign]) => sign.test(text))?.[0];
}

/** Whether anything in a text says that it's about Kafka. */
export function mentionsKafka(text: string): boolean {
  return KAFKA_SIGN.test(text) || mentionsBroker(text);
}

/** Whether anything in a text says that it's about a connection to Kafka. */
export function mentionsBroker(text: string): boolean {
  return BROKER_SIGN.test(text) || libraryIn(text) !== undefined;
}

/** Whether a broker or a controller wrote a text. */
export function isBrokerLog(text: string): boolean {
  return BROKER_LOG.test(text);
}

/** Tells whether the client in a text uses TLS or a login, if that shows. */
export function isSecuredIn(text: string): boolean | undefined {
  return SECURED.test(text) || (PLAINTEXT.test(text) ? false : undefined);
}

/** Tells whether the address in a text is from the client's settings or from the cluster. */
export function addressSourceIn(text: string): AddressSource | undefined {
  // A thread of librdkafka keeps its name when it learns the ID of its broker.
  if (BOOTSTRAP.test(text.replace(/\[thrd:[^\]]{0,300}\]: \S{1,300}\/\d/g, ""))) return { from: "bootstrap" };
  const found = ADVERTISED.exec(text);
  if (!found) return undefined;
  const id = found[1] === undefined ? undefined : Number(found[1]);
  return { from: "metadata", brokerId: id !== undefined && id > MAX_INT32 / 2 ? MAX_INT32 - id : id };
}

/** Returns the broker, the topic and the group that a text names. */
export function targetIn(written: string): Pick<CommandTarget, "broker" | "topic" | "group"> {
  const text = withoutSecretFields(written);
  return {
    broker: addressIn(text, ADDRESSES),
    topic: firstMatch(text, TOPICS)?.slice(1).find(Boolean),
    group: GROUP.exec(text)?.[1],
  };
}

/** Returns an address that a text shows to be from the client's settings. */
export function bootstrapIn(written: string): string | undefined {
  const isBootstrap = addressSourceIn(written)?.from === "bootstrap";
  return addressIn(withoutSecretFields(written), [BOOTSTRAP_SETTING, ...(isBootstrap ? ADDRESSES : [])]);
}

/** Returns an address that a text calls a broker's. Any other one may be that of a database or a registry. */
export function namedBrokerIn(written: string): string | undefined {
  return addressIn(withoutSecretFields(written), [JAVA_ADDRESS, LABELLED_ADDRESS, RDKAFKA_ADDRESS]);
}

/** A secret ends with its field of a JSON record, unless that field is only its name. */
function withoutSecretFields(text: string): string {
  return withoutMarkedSecrets(text.replace(/(?<=[^\\]"),(?= ?"(?!value")[\w@.-]{1,40}":)/g, "\n"));
}

/** Skips the frames of a stack trace, whose `file:line` looks like an address. */
function addressIn(written: string, patterns: readonly RegExp[]): string | undefined {
  const lines = written.split("\n").filter((line) => roleOf(line) !== "frame");
  const text = lines.join("\n");
  return firstMatch(text.replace(NAME_SERVER, "").replace(TRUNCATED_THREAD, ""), patterns)
    ?.slice(1)
    .filter(Boolean)
    .join(":");
}

function firstMatch(text: string, patterns: readonly RegExp[]): RegExpExecArray | undefined {
  return patterns.find((pattern) => pattern.test(text))?.exec(text) ?? undefined;
}
