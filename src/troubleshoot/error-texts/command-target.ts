import type { CommandTarget, Library } from "../advice/index.ts";
import { type AdviceTarget, CLIENT_FILE, type Situation } from "../situations/index.ts";
import { addressSourceIn, bootstrapIn, isBrokerLog, isSecuredIn, libraryIn, namedBrokerIn, targetIn } from "./facts.ts";

/** What the entries of a log show together. One entry rarely has all that a command needs. */
export interface LogFacts extends Pick<CommandTarget, "broker" | "isSecured" | "topic" | "group"> {
  library?: Library | undefined;
}

const OWN_ENTRY = /bootstrap[._]servers|Rebootstrapping/;
const PROGRESS = /\b(?:INFO|DEBUG|TRACE)\b/;
/** Java goes on without a bootstrap address that doesn't resolve. */
const DROPPED_ADDRESS = /from bootstrap\.servers/;
/** Such an error is about a group, also if it doesn't name the group. */
const GROUP_DENIED = /group.?authorization|access (?:this |a particular )?group/i;

/** Collects the facts of some entries. A log can have several clients, so a name only counts if no entry has another. */
export function logFactsOf(texts: readonly string[]): LogFacts {
  const libraries = texts.map(libraryIn);
  // Other systems have topics and bootstrap addresses too.
  const kafkaTexts = texts.filter((text, i) => libraries[i] !== undefined || OWN_ENTRY.test(text));
  const targets = kafkaTexts.map(targetIn);
  const securities = texts.map(isSecuredIn);
  return {
    library: libraries.find(Boolean),
    broker: agreed(kafkaTexts.filter((text) => !DROPPED_ADDRESS.test(text) && !isBrokerLog(text)).map(bootstrapIn)),
    isSecured: securities.includes(true) || agreed(securities),
    // An application can read one topic and write another. Its INFO lines don't show which topic fails.
    topic: agreed(targets.filter((_, i) => !PROGRESS.test(kafkaTexts[i]!)).map(({ topic }) => topic)),
    group: agreed(targets.map(({ group }) => group)),
  };
}

/** Returns what the commands for an entry are about. Its address is one at which a new client can start. */
export function commandTargetOf(text: string, situation: Situation | undefined, log: LogFacts): AdviceTarget {
  const named = targetIn(text);
  // Metadata can list several topics, each with its own error.
  const listed = situation?.errors?.map((name) => new RegExp(`([\\w.-]{1,249})=${name}\\b`).exec(text)?.[1]);
  const topic = named.topic && (listed?.find((name) => name && name !== "code") ?? named.topic);
  const nearby = { topic: log.topic, group: log.group ?? (GROUP_DENIED.test(text) ? "GROUP" : undefined) };
  const area = situation?.area ?? "network";
  // An advertised address that fails says nothing about the cluster. A broker's own log has its controllers, peers and clients.
  const hasResponded = area !== "network" && addressSourceIn(text)?.from !== "bootstrap";
  // Another bootstrap address may work, so only the failing one can be tried alone.
  const ofLog = situation?.check === "address" ? undefined : log.broker;
  const broker = isBrokerLog(text)
    ? undefined
    : (bootstrapIn(text) ?? ofLog ?? (hasResponded ? namedBrokerIn(text) : undefined));
  const isSecured = isSecuredIn(text) ?? log.isSecured ?? (["tls", "login", "access"].includes(area) || undefined);
  return { broker, topic, group: named.group, nearby, isSecured, config: isSecured ? CLIENT_FILE : undefined };
}

function agreed<Value>(values: readonly (Value | undefined)[]): Value | undefined {
  const distinct = [...new Set(values)].filter((value) => value !== undefined);
  return distinct.length === 1 ? distinct[0] : undefined;
}
