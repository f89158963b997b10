import { frameworkIn } from "../advice/index.ts";
import { type Area, type Program, situationAreas } from "../situations/index.ts";
import { ownerOf } from "./code-owners.ts";
import type { Entry } from "./entry.ts";
import { isBrokerLog, libraryIn, mentionsBroker, mentionsKafka } from "./facts.ts";
import { statementsIn } from "./known-messages.ts";
import { GO_FRAME } from "./line-roles.ts";

/** The program that wrote an entry, and the part of it, as far as they show. */
export interface EntryOrigin {
  program: Program | undefined;
  area: Area | undefined;
}

/** The areas by the names of classes, loggers and source files. The first that fits wins. */
const PARTS: readonly (readonly [area: string, RegExp])[] = [
  ["connect", /kafka\.connect\.|^o\.a\.k\.connect|^connect\//],
  ["streams", /kafka\.streams\.|^o\.a\.k\.s(?:treams)?\.|^stream-thread|^streams\//],
  ["login", /sasl|kerberos|oauth|oidc|scram|jaas|gssapi|authenticat|Login/i],
  ["tls", /Ssl[A-Z]|[./_|]ssl[./|]|_cert\.c|\|SSL\|/],
  ["access", /Authorizer/],
  ["transactions", /transaction|txn|eosManager/i],
  ["formats", /[sS]erializ|compress/],
  ["clients", /Config\b|[/_]conf(?:ig)?\.|^config\.go|CONFWARN/],
  ["topics", /(?:^|[./[])admin|Admin/],
  ["groups", /coordinator|cgrp|heartbeat|membership|assign|group|offset_?manager|balanc|commit|SESSTMOUT|MAXPOLL/i],
  ["producers", /producer|Sender|RecordAccumulator|sink\.go|writer\.go|rdkafka_msg\.|idempot|produce_set|GETPID/i],
  ["consumers", /consumer|fetch|reader\.go|source\.go|rdkafka_(?:offset|partition)|\[Runner\]/i],
  ["wire", /protocol|decoder|encoder|_re(?:quest|sponse)\.go|msgset|PROTO/],
  [
    "network",
    /network|selector|conn|transport|broker(?:pool)?\b|dialer|metadata|cluster|\bnet\b|client\.(?:go|py)|FAIL/i,
  ],
];
/** A broker's code has only these parts of its own. */
const BROKER_PARTS: readonly string[] = ["login", "tls", "access", "transactions"];
const BROKER_START =
  /Kafka(?:Config|\$|\.scala|\.main)|^kafka\.Kafka$|MetaProperties|Formatter|StorageTool|\.startup\b|QuorumConfig/;

/** The method in a frame of Java or .NET, or the file in one of Python or JavaScript. */
const FRAME =
  /^\s{0,40}(?:File "([^"]{1,300})"|at (?:[^(\n]{0,200} \()?(?:\S{1,60}\/(?=[a-z]{2,20}\.[\w$.<>]{1,300}\())?([^\s(]{1,300}))/;
const CLASS = /(?<![\w./])(?:[a-zA-Z]\w{0,60}\.){2,12}[\w$]{1,80}(?:Exception|Error)\b/;
/** Loggers, librdkafka's facilities and kafkajs's namespaces. */
const LOGGER =
  /(?<![\w./])(?:org\.apache\.kafka|o\.a\.k|(?:aio)?kafka)\.[\w.$]{1,200}|(?<=%\d\|[\d.]{1,20})\|[A-Z]{1,20}\||\[(?:Connection|BrokerPool|Cluster|Consumer(?:Group)?|Runner|Producer|Admin|SASL\w{1,30})\]|\b[A-Z]\w{0,40}(?:Coordinator|NetworkClient|Fetcher|RequestManager)\b|\bNetworkClient\b|\bstream-thread\b/g;
/** The kind of client, which says less than a logger. */
const TAG =
  /\[(?:Producer|Consumer|Admin)(?=(?:Client)? (?:clientId|instanceId)=)|#(?:producer|consumer)-\d|\bKafka(?:Producer|Consumer)\b/g;
/** Python's frames don't show librdkafka, so such a call in the last one may have failed there. */
const NATIVE_CALL =
  /\.(?:produce|poll|consume|commit|flush|subscribe|assign|seek|error|\w{1,30}_(?:transactions?|topics|offsets|configs|acls|consumer_groups))\(|(?:Producer|Consumer|AdminClient)\(|confluent_kafka/;

/** The parts of Kafka that never call an application's code: a client's connections, the broker, its tools, and Connect's start. */
const CALLS_LIBRARIES =
  /\.common\.(?:network|security|utils|config)\.|[/\\](?:conn|client)\.py$|[/\\]net[/\\]|^kafka\.(?:Kafka|server|log|network|zk|admin|tools|utils)\b|apache\.kafka\.(?:raft|metadata|controller|storage|server|tools)\.|\.connect\.runtime\.(?:rest|isolation)\./;

/** Returns the program and the part that an entry's frames, statement or logger show. */
export function originOf(entry: Entry): EntryOrigin {
  const { text } = entry;
  const found = statementsIn(entry).sort((a, b) => b.depth - a.depth || b.message.wordCount - a.message.wordCount);
  const statement = found[0]?.message;
  const frames = framePlaces(entry).filter((place) => ownerOf(place) === "kafka");
  const loggers = text.match(LOGGER)?.filter((name) => !/(?:Exception|Error)\b/.test(name)) ?? [];
  const places = [...frames, statement?.file ?? "", ...loggers, ...(text.match(TAG) ?? []), kafkaClassIn(entry)];
  const isBroker = isBrokerLog(text) || statement?.program === "broker";
  const library = libraryIn(text) ?? libraryIn(frames.join("\n")) ?? statement?.program;
  const part = places.map((place) => PARTS.find(([, sign]) => sign.test(place))?.[0]).find(Boolean);
  const { framework } = frameworkIn(text);
  if (isBroker && !framework) return { program: "broker", area: areaNamed(brokerPart(part, places)) };
  const isOwnPart = part === undefined || part === "connect" || part === "streams";
  if (framework && isOwnPart) return { program: framework, area: areaNamed(framework.toLowerCase()) };
  return { program: part === "connect" ? "Connect" : library, area: areaNamed(part) };
}

/** Returns the method, file or class that threw an entry's root exception, if that code isn't Kafka's. */
export function foreignPlaceOf(entry: Entry): string | undefined {
  const exception = entry.root?.text ?? entry.head.text;
  const thrown = CLASS.exec(exception)?.[0] ?? "";
  // An application can throw an error of Kafka's again, with its class or only with its text.
  const isAboutKafka = entry.root ? mentionsKafka(exception) : mentionsBroker(exception);
  // Go's frames show who called `panic`, and not where its error comes from.
  const isPassedOn = /^panic: (?!runtime error)/.test(exception);
  if (ownerOf(thrown) === "kafka" || isAboutKafka || isPassedOn) return undefined;
  const places = framePlaces(entry).filter((own) => ownerOf(own) !== "runtime");
  const place = places[0] ?? thrown;
  if (place === "" || ownerOf(place) !== "other") return undefined;
  // A client can be shaded or bundled. And its connections call libraries for TLS, logins and sockets.
  const isCopy = /kafka/i.test(entry.rootFrames.find((frame) => frame.includes(place)) ?? "");
  if (isCopy || CALLS_LIBRARIES.test(places.find((own) => ownerOf(own) === "kafka") ?? "")) return undefined;
  const isPython = entry.rootFrames.some((frame) => frame.includes('File "'));
  return isPython && NATIVE_CALL.test(entry.rootFrames[0]!) ? undefined : place;
}

/** Whether a root exception may come from a connector, a processor or a listener, and no frame shows the client instead. */
export function isBelowFramework(entry: Entry): boolean {
  if (!/kafka\.(?:connect|streams|listener)\.[\w.]{0,80}Exception\b/.test(entry.text)) return false;
  const place = framePlaces(entry).find((own) => ownerOf(own) !== "runtime") ?? "";
  return !/apache\.kafka\.(?:clients|common)\./.test(place);
}

/** The name of Kafka's exception can show a part too, as `SerializationException` does. */
function kafkaClassIn({ root, head }: Entry): string {
  const thrown = CLASS.exec((root ?? head).text)?.[0] ?? "";
  return ownerOf(thrown) === "kafka" ? thrown : "";
}

/** The innermost one first. */
function framePlaces({ rootFrames }: Entry): string[] {
  return rootFrames.flatMap((frame) => {
    const [, file, method] = FRAME.exec(frame) ?? GO_FRAME.exec(frame) ?? [];
    return (file ?? method)?.replace(/(?::\d{1,9}){1,2}\)?$/, "") ?? [];
  });
}

function brokerPart(part: string | undefined, places: readonly string[]): string {
  if (places.some((place) => BROKER_START.test(place))) return "start";
  if (part !== undefined && BROKER_PARTS.includes(part)) return part;
  return /coordinator[./]group|Group(?:Coordinator|Metadata)/.test(places.find(Boolean) ?? "") ? "groups" : "brokers";
}

function areaNamed(id: string | undefined): Area | undefined {
  return situationAreas().find((area) => area.id === id);
}
