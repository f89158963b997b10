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
}

/** The kinds that have versions and a page of bytes. */
export const MESSAGE_KINDS: readonly string[] = ["API", "message"];

/** The words that can surround a name of these kinds, without case and separators. */
const AFFIXES = [
  {
    kinds: MESSAGE_KINDS,
    before: splitWords(
      "kafka rdkafka rdkafkap api key keys name messagetype request response kind new newptr handle sent received retrying wrote read",
    ),
    after: splitWords("request response data builder jsonconverter json java js schema message api key"),
  },
  {
    kinds: ["error"],
    before: splitWords("kafka kafkajs rdkafka resp response err error errors code"),
    after: splitWords("exception error code java"),
  },
];

/** After a name, or after `Request`. After another separator, a hyphen is a minus sign. */
const VERSION =
  /(?:^v|(?<=[a-z\d])(?<! v)(?:[ /:@_.[-]v?|v|[ (]{1,2}version:? ?))(0|[1-9]\d{0,4}|latest)[\])]?(?=$|[ ._/)](?!\d)|re(?:quest|sponse))/i;
/** As Java prints a request's header: today, and before Kafka 2.4. */
const REQUEST_HEADER =
  /(?:RequestHeader(?:Data)?\(|\{)?\b(?:request)?api_?key=(\w+), ?(?:request)?api_?version=(\d+)[^)}]*[)}]?/i;
const PACKAGE = /^[*&]?[a-z][\w-]*(?:\.|::|\/)/;
/** No name is longer, even with its package and details. */
const MAX_LENGTH = 400;
const MAX_PEELED = 16;

/** Lists the readings of a text, the most literal first. */
export function* listReadings(copied: string): Iterable<NameReading> {
  if (copied.length > MAX_LENGTH) return;
  // Java's class EnvelopeRequestData isn't the field Envelope.RequestData.
  const text = copied.replace(/(?<=[a-z]Request|[a-z]Response)Data\b/, "");
  yield* withAndWithoutVersion(text);
  const header = findRequestHeader(text);
  const call = header?.text === text ? header.name : withoutDetails(text);
  // A setting has only small letters and dots. Java's own TimeoutException isn't Kafka's.
  const hasPackage = /[A-Z_/]/.test(call) && !/^javax?\./.test(call);
  const paths = hasPackage ? dropPackages(call) : [call];
  const isCode = /[a-z][A-Z]|[^a-zA-Z -]|re(?:quest|sponse)$/.test(text);
  const readings = paths.flatMap(withAndWithoutVersion).flatMap((reading) => listCores({ ...reading, isCode }));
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
    .replace(/(?<=^|[ =])-(?=\d)/g, "minus")
    .replace(/(?<=\d)[ ._/:-](?=\d)/g, ",")
    .replace(/(?<!request|response)\[\d{0,9}\]|[ ._/:=$#*&()-]/g, "");
}

function withAndWithoutVersion(text: string): NameReading[] {
  const match = VERSION.exec(text);
  // 9.9 isn't version 9 of API key 9.
  if (!match || /^\d+\./.test(text)) return [{ name: text }];
  const version = /\d/.test(match[1]!) ? Number(match[1]) : "latest";
  return [{ name: text }, { name: text.replace(match[0], "").trim(), version }];
}

/** Drops what follows in brackets, apart from a version: `Fetch (1)`, `Fetch(key: 1, version: 11)`, `FetchRequest (v11, 99 bytes)`. */
function withoutDetails(text: string): string {
  const [, name, details] = /^(?!kafka \()([^(]+?) ?\((.*)$/is.exec(text) ?? [];
  if (name === undefined) return text;
  // Wireshark has its own sentences.
  if (/^error: /i.test(name) && /^-?\d+\)$/.test(details!)) return `error ${Number.parseInt(details!, 10)}`;
  const version = /(?:^v|(?:^|, )version(?:: ?|=| ))(\d+)/i.exec(details!)?.[1];
  const isProse = /\) +\w/.test(details!) && !/\) +versions /i.test(details!);
  if (isProse) return text;
  return version === undefined ? name : `${name} v${version}`;
}

/** Lists the names that remain without any number of the words around them. */
function listCores({ name, version, isCode }: NameReading): NameReading[] {
  const key = simplify(name);
  const cores = AFFIXES.flatMap(({ kinds, before, after }) =>
    peel(key, (rest) => before.flatMap((word) => (rest.startsWith(word) ? rest.slice(word.length) : [])))
      .flatMap((start) =>
        peel(start, (rest) => after.flatMap((word) => (rest.endsWith(word) ? rest.slice(0, -word.length) : []))),
      )
      .filter((core) => /[a-z]/.test(core))
      .map((core): NameReading => {
        const affixes = key.replace(core, " ");
        const direction = (["response", "request"] as const).find((word) => affixes.includes(word));
        return { name: core, kinds, isCode, version, direction };
      }),
  );
  // KAFKA_STORAGE_ERROR is Java's KafkaStorageException.
  const otherEndings = cores
    .filter((core) => core.kinds!.includes("error") && isCode)
    .flatMap((core) => ["error", "exception"].map((ending) => ({ ...core, name: core.name + ending, isCode: false })));
  const field = name.replace(/(?<=^|[.#])[gs]et(?=[A-Z])/, "");
  return [...cores, ...otherEndings, { name: field, kinds: ["field"], version }];
}

function dropPackages(path: string): string[] {
  return peel(path, (rest) => (PACKAGE.test(rest) ? [rest.replace(PACKAGE, "")] : []));
}

/** Lists a text, and the first texts that you get by shortening it again and again. */
function peel(text: string, shorten: (rest: string) => string[]): string[] {
  const found = new Set([text]);
  for (const rest of found) if (found.size < MAX_PEELED) for (const shorter of shorten(rest)) found.add(shorter);
  return [...found];
}

function splitWords(text: string): string[] {
  return text.split(" ");
}
