import type { CommandTarget, Library } from "../../../causes/advice/index.ts";
import { withoutMarkedSecrets } from "./secrets.ts";

/** The words that give a library away. The first that fits wins, because some libraries wrap others. */
const LIBRARY_SIGNS: readonly (readonly [Library, RegExp])[] = [
  ["librdkafka", /rdkafka|\[thrd:|confluent[_.-]kafka|KafkaError\{|\b(?:Local|Broker): [A-Z]|\bLocal_[A-Z]/i],
  ["kafkajs", /kafkajs/i],
  ["platformatic", /platformatic|\bPLT_KFK_/],
  ["aiokafka", /aiokafka/i],
  [
    "kafka-python",
    /kafka-python|(?<![\w.])kafka[./](?:errors|conn|net|client|cluster|coordinator\b(?!\.[a-z]+\.[A-Z]))\b(?!\.[A-Z]\w{1,60}Exception)|<BrokerConnection /,
  ],
  ["Sarama", /sarama|\bkafka server: |\bclient\/metadata |\bkafka: (?:client|error|[Ff]ailed)/i],
  ["kafka-go", /kafka-go|kafka\.\(\*|Kafka write errors|\bthe kafka reader|\[\d{1,3}\] [A-Z][a-z]+ [A-Z]/],
  ["franz-go", /franz-go|\bkgo\b|\bbroker\W{1,4}seed[_ ]\d/],
  ["Java", /org\.apache\.kafka|\bo\.a\.k|\[(?:Producer|Consumer|AdminClient) clientId=/],
];
const KAFKA_SIGN =
  /kafka|\bbroker|bootstrap|\btopic|\bpartition|\bclientId|[:,] ?\d?909\d\b|\bnode[ _](?:id=)?-?\d|\berror_code: \w{1,60} \[-?\d/i;

/** How libraries mark an address from their settings. Java and Sarama number such addresses -1, -2 and so on. */
const BOOTSTRAP =
  /\b(?:node |broker |id: ?|nodeId=|channelId=)-\d{1,3}\b|\/bootstrap\b|(?<![\w.-])bootstrap-\d{1,3}\b(?![.:-]\w)|\bBootstrap broker|\bseed[_ ](?:\d|broker)|run out of available brokers|Unable connect to "|(?:to|cannot) bootstrap/i;
/** How they mark an address from Metadata: with the broker's ID. */
const ADVERTISED =
  /(?:\b[nN]ode |\(id: |\bbroker[^\w-]{1,3}|\bnode_id=(?:coordinator-)?|with id |:\d{2,5}\/)\+?(\d{1,10})\b(?![.:]\d|\.?[\w-])|GroupCoordinator[\]:/]|Failed to send messages: Connection|error writing messages to/;
/** Java gives a group's coordinator the ID 2147483647 minus its own. */
const MAX_INT32 = 2_147_483_647;

const HOST = String.raw`[\w.-]{1,253}`;
/** The broker's address, the most reliable way to find it first. */
const ADDRESSES: readonly RegExp[] = [
  // Java: name/IP:port
  new RegExp(String.raw`\((${HOST})/[\w.:<>[\]]{1,60}:(\d{2,5})\)`),
  // Go: local->remote
  new RegExp(`->(${HOST}):(\\d{2,5})\\b`),
  new RegExp(String.raw`(?:broker\W{1,3}|addr\W{1,3}|node |host=|thrd:(?:\w{1,20}://)?)(${HOST}):(\d{2,5})\b`),
  new RegExp(
    String.raw`(?<![\w.:/-])(?!\d{1,4}[:T-])(${HOST})(?<!\.(?:java|scala|kt|js|ts|go|py|c|cs|rs|rb)):(\d{4,5})\b(?! ?ms|:\d)`,
  ),
];
const NAME = String.raw`([\w.-]{0,248}\w)`;
const TOPICS: readonly RegExp[] = [
  new RegExp(String.raw`(?<!KafkaError)\{${NAME}=[A-Z_]{9}`),
  new RegExp(String.raw`(?:[pP]artition|record\(s\) for) ${NAME}-\d`),
  new RegExp(String.raw`\btopic(?:s: \[|"?[=:] ?["']?| ["'])(?!Topic |code=)${NAME}(?![\w ])`),
  new RegExp(`\\bTopic ${NAME} (?:not|is not)\\b`),
];
const GROUP = new RegExp(
  String.raw`(?:\bgroup_?[iI]d"?[=:] ?["']?|access group: (?!Group ))(?!null|None)${NAME}(?=[,\]"'}]| \W|\.?$)`,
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
  return KAFKA_SIGN.test(text) || libraryIn(text) !== undefined;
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

/** Returns the broker, the topic and the group that a text names. It doesn't take them from a secret. */
export function targetIn(written: string): Pick<CommandTarget, "broker" | "topic" | "group"> {
  // A secret ends with its field of a JSON record, unless that field is only its name.
  const text = withoutMarkedSecrets(written.replace(/(?<=[^\\]"),(?= ?"(?!value")[\w@.-]{1,40}":)/g, "\n"));
  const first = (patterns: readonly RegExp[]): RegExpExecArray | null | undefined =>
    patterns.map((pattern) => pattern.exec(text)).find(Boolean);
  return { broker: first(ADDRESSES)?.slice(1).join(":"), topic: first(TOPICS)?.[1], group: GROUP.exec(text)?.[1] };
}
