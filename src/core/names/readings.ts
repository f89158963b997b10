// The ways to take a text apart into a name, and what code and logs put around it.

/** The version in a text, if it has one. */
export type Version = number | "latest" | undefined;

/** One way to read a text. */
export interface NameReading {
  name: string;
  /** What the name can be. By default, anything. */
  kinds?: readonly string[];
  /** Whether a client library's own name counts. */
  isCode?: boolean | undefined;
  version?: Version;
  direction?: "request" | "response" | undefined;
  /** The API key or error code that the text has in brackets. */
  number?: string | undefined;
}

/** The kinds that have versions and a page of bytes. */
export const MESSAGE_KINDS: readonly string[] = ["API", "message"];

/** The words that can surround a name, without case and separators. */
interface Affixes {
  before: readonly string[];
  after: readonly string[];
}

const MESSAGE_AFFIXES: Affixes = {
  before: [
    ..."kafka rdkafka rdkafkap api key keys name messagetype request response kind new newptr handle".split(" "),
    ..."sent received retrying wrote read".split(" "),
  ],
  after: "request response data builder jsonconverter json java js schema message api key".split(" "),
};
const ERROR_AFFIXES: Affixes = {
  before: "kafka kafkajs rdkafka resp response err error errors code".split(" "),
  after: "exception error code java".split(" "),
};

/** `v12 Fetch`, `Fetch 12`, `Fetch_v12`, `FetchV12`, `Fetch[12]`, `Fetch version 12`. After another separator, a hyphen is a minus sign. */
const BEFORE_VERSION = /^v|(?<=[a-z\d])(?<! v)(?:[ /:@_.[-]v?|v| version )/;
/** The end, another word, or the direction in `FetchV12Request`. */
const AFTER_VERSION = /$|[ ._/)](?!\d)|re(?:quest|sponse)/;
const VERSION = new RegExp(`(?:${BEFORE_VERSION.source})(0|[1-9]\\d{0,4}|latest)\\]?(?=${AFTER_VERSION.source})`, "i");
/** `RequestHeader(apiKey=FETCH, apiVersion=12, …)`, or `{api_key=1,api_version=12,…}` in older releases. */
const REQUEST_HEADER =
  /(?:RequestHeader(?:Data)?\(|\{)?\b(?:request)?api_?key=(\w+), ?(?:request)?api_?version=(\d+)[^)}]*[)}]?/i;
/** `GroupCoordinator`, `ERR_INVALID_MSG` and `offset request` are copied. `Invalid message` is just words. */
const CODE = /[a-z][A-Z]|[^a-zA-Z -]|re(?:quest|sponse)$/;
const PACKAGE = /^[*&]?[a-z][\w-]*(?:\.|::|\/)/;
/** Any other word before a dot is more likely a variable: `partition.Offset`. */
const KAFKA_PACKAGE = /kafka|sarama|kmsg|protocol|apiKeys/;
/** No name is longer, even with its package and details. */
const MAX_LENGTH = 400;
const MAX_PEELED = 16;

/** Lists the readings of a text, the most literal first. */
export function* listReadings(copied: string): Iterable<NameReading> {
  if (copied.length > MAX_LENGTH) return;
  // Java's class EnvelopeRequestData isn't the field Envelope.RequestData.
  const text = copied.replace(/(?<=[a-z]Request|[a-z]Response)Data\b/, "");
  yield* withAndWithoutVersion({ name: text });
  const header = findRequestHeader(text);
  const { name, number } = header?.text === text ? { name: header.name, number: undefined } : dropBrackets(text);
  // A setting has only small letters and dots. Java's own TimeoutException isn't Kafka's.
  const hasPackage = /[A-Z_/]/.test(name) && !/^javax?\./.test(name);
  const paths = hasPackage ? peel(name, (rest) => [rest.replace(PACKAGE, "")]) : [name];
  const readings = paths.flatMap((path) => {
    const isApiWithoutDirection = path === name || KAFKA_PACKAGE.test(name);
    return withAndWithoutVersion({ name: path, number, isCode: CODE.test(text) }).flatMap((reading) => [
      ...listMessageReadings(reading).filter(({ direction }) => direction ?? isApiWithoutDirection),
      ...listErrorReadings(reading),
      readAsField(reading),
    ]);
  });
  yield* readings.sort((a, b) => simplify(b.name).length - simplify(a.name).length);
}

/** Finds a request's header in a log. `name` is its API and version, as a resolver takes them. */
export function findRequestHeader(log: string): { text: string; name: string } | undefined {
  const [text, api, version] = REQUEST_HEADER.exec(log) ?? [];
  return text === undefined ? undefined : { text, name: `v${version} key ${api}` };
}

/** Drops case, indexes and separators. Numbers stay apart: 3.9 isn't 39, and -1 isn't 1. */
export function simplify(name: string): string {
  return name
    .toLowerCase()
    .replace(/(?<=^|[ =(:])-(?=\d)/g, "minus")
    .replace(/(?<=\d)[ ._/:-](?=\d)/g, ",")
    .replace(/(?<!request|response)\[\d{0,9}\]|[ ._/:=$#*&()-]/g, "");
}

function withAndWithoutVersion(reading: NameReading): NameReading[] {
  const match = VERSION.exec(reading.name);
  // 9.9 isn't version 9 of API key 9.
  if (!match || /^\d+\./.test(reading.name)) return [reading];
  const version = /\d/.test(match[1]!) ? Number(match[1]) : "latest";
  return [reading, { ...reading, name: reading.name.replace(match[0], "").trim(), version }];
}

/** Reads `Fetch (1)`, `Fetch(key: 1, version: 11)`, `FetchRequest (v11, 99 bytes)` and `[Error 7] RequestTimedOutError`. */
function dropBrackets(text: string): Pick<NameReading, "name" | "number"> {
  const [, code, error] = /^\[Error (-?\d+)\] (\w+)$/.exec(text) ?? [];
  if (error !== undefined) return { name: error, number: code };
  const [, name, details = ""] = /^([^(]+?) ?\((.*?)\)?$/s.exec(text) ?? [];
  if (name === undefined) return { name: text };
  if (/^-?\d+$/.test(details)) return { name, number: details };
  const version = /(?:^v|(?:^|, )version(?:: ?|=))(\d+)/i.exec(details)?.[1];
  if (version !== undefined) return { name: `${name} v${version}` };
  const hasOnlyValues = /^$|^\w+(?:=|: )/.test(details);
  return { name: hasOnlyValues ? name : text };
}

function listMessageReadings(reading: NameReading): NameReading[] {
  const key = simplify(reading.name);
  return listCores(key, MESSAGE_AFFIXES).map((name) => {
    const affixes = key.replace(name, " ");
    const direction = (["response", "request"] as const).find((word) => affixes.includes(word));
    // `consumer.Metadata` isn't sarama's ConsumerMetadataRequest.
    const isCode = reading.isCode && (direction !== undefined || !reading.name.includes("."));
    return { ...reading, name, kinds: MESSAGE_KINDS, isCode, direction };
  });
}

function listErrorReadings(reading: NameReading): NameReading[] {
  const cores = listCores(simplify(reading.name), ERROR_AFFIXES);
  // KAFKA_STORAGE_ERROR is Java's KafkaStorageException.
  const withEndings = reading.isCode ? cores.flatMap((core) => [`${core}error`, `${core}exception`]) : [];
  return [
    ...cores.map((name) => ({ ...reading, name, kinds: ["error"] })),
    ...withEndings.map((name) => ({ ...reading, name, kinds: ["error"], isCode: false })),
  ];
}

/** A field can be named by its getter or setter. */
function readAsField({ name, version }: NameReading): NameReading {
  return { name: name.replace(/(?<=^|[.#])(?:[gs]et(?=[A-Z])|with_)/, ""), kinds: ["field"], version };
}

/** Lists the names that remain without any number of the words around them. */
function listCores(key: string, { before, after }: Affixes): string[] {
  const dropFirst = (rest: string): string[] =>
    before.filter((word) => rest.startsWith(word)).map((word) => rest.slice(word.length));
  const dropLast = (rest: string): string[] =>
    after.filter((word) => rest.endsWith(word)).map((word) => rest.slice(0, -word.length));
  const cores = peel(key, dropFirst).flatMap((rest) => peel(rest, dropLast));
  return cores.filter((core) => /[a-z]/.test(core));
}

/** Lists a text, and the first texts that you get by shortening it again and again. */
function peel(text: string, shorten: (rest: string) => string[]): string[] {
  const found = new Set([text]);
  for (const rest of found) if (found.size < MAX_PEELED) for (const shorter of shorten(rest)) found.add(shorter);
  return [...found];
}
