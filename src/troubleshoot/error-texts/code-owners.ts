import type { LineWords } from "./words.ts";

/** Whose code a class, a package or a file is. `runtime` is the language, or a library that Kafka itself calls. */
export type Owner = "kafka" | "runtime" | "other";

/** Clients, the broker, and the programs that only exist around them. An application's own package can have "kafka" too. */
const KAFKA =
  /apache\.kafka\.|^o\.a\.k\b|^(?:aio)?kafka\.|springframework\.kafka\.|^o\.s\.k\b|\bconfluent[._]kafka|confluentinc|^cimpl\.|rdkafka|kafkajs|(?:packages|python[\d.]{0,5}|\.zip|\.egg|\.pyz|^\/var\/task)[/\\](?:aio)?kafka[/\\]|^(?:aio)?kafka\/|\/sarama\b|\/kafka-go\b|\/franz-go\b|kafkashaded|platformatic/i;
const RUNTIME =
  /^(?:java|javax|jdk|sun|com\.sun|scala|kotlin|System|Microsoft\.Extensions)\.|^node:|^(?:runtime|panic|sync|net|io|bufio|reflect|bytes|crypto|encoding)\b|^internal\/|^(?:net|events|dns|timers|_\w{1,30})\.js|^<|[/\\]lib(?:64)?[/\\](?:python[\d.]{1,5}[/\\])?(?!python|\w{4}-packages)\w{1,40}(?:[/\\]\w{1,40})?\.py|^org\.(?:xerial|rocksdb|slf4j|jose4j|ietf|I0Itec|springframework\.util|apache\.(?:zookeeper|log4j|logging))\.|^(?:net\.jpountz|com\.google\.common|joptsimple|net\.sourceforge\.argparse4j|com\.github\.luben|com\.yammer)\./i;
/** Loggers abbreviate packages, and people leave out their start. */
const MAYBE_KAFKA = /kaf|^(?:\w|common|clients|connect|streams|protocol)\./i;
const MAX_QUALIFIER_WORDS = 12;

/** Tells whose code a qualified name or a path is. */
export function ownerOf(place: string): Owner {
  return KAFKA.test(place) ? "kafka" : RUNTIME.test(place) ? "runtime" : "other";
}

/** Whether a word is the name of an exception. Its case doesn't count. */
export function isClassName(word: string): boolean {
  return /[a-z](?:exception|error)$/i.test(word);
}

/** Whether a word is the name of an exception in a package that has nothing to do with Kafka. */
export function isForeignClass(words: LineWords, at: number): boolean {
  let first = at;
  while (first > at - MAX_QUALIFIER_WORDS && words.followsDot(first)) first--;
  // `errors.Name` is an import in the reader's own code.
  if (at - first < 2 || !isClassName(words.at(at))) return false;
  const name = Array.from({ length: at - first + 1 }, (_, i) => words.at(first + i)).join(".");
  return ownerOf(name) === "other" && !MAYBE_KAFKA.test(name);
}
