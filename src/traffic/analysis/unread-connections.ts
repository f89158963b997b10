// Decides which of the connections that couldn't be read may be Kafka's.
import { highest, sumOf } from "../../core/collections/index.ts";
import { counted, grouped } from "../../core/text/index.ts";
import type { Dissection, UnidentifiedConnection, UnreadTls } from "../dissect/index.ts";
import { type Blindspot, faultOf, noteOf } from "./blindspot.ts";
import type { KnownAddresses } from "./known-addresses.ts";
import { addressMatcher } from "./matchers.ts";

type Connection = Pick<UnreadTls, "endpoints">;

const HTTPS_PORT = 443;
const MAX_LISTED = 10;
const MAX_FLAGS = 5;

/**
 * Describes the connections that use TLS or show no request.
 * @param addresses those of the user's filter. Other connections can't hide a client that the user asked about.
 */
export function* describeUnreadConnections(
  dissection: Dissection,
  known: KnownAddresses,
  addresses: readonly string[] | undefined,
): Generator<Blindspot> {
  const isChosen = (connection: Connection): boolean => addresses?.some((own) => hasAddress(connection, own)) ?? true;
  yield* describeTls(dissection, known, isChosen);
  yield* describeUnidentified(dissection, known, isChosen);
}

function* describeTls(
  { counts, keys }: Dissection,
  known: KnownAddresses,
  isChosen: (connection: Connection) => boolean,
): Generator<Blindspot> {
  // With keys, the user expects all of it to be read.
  const describe = keys.isEmpty ? noteOf : faultOf;
  const { refusedTls, unreadTls, otherTls } = counts;
  if (refusedTls.count > 0) {
    const text = `${counted(refusedTls.count, "TLS handshake")} failed, so these connections have no Kafka traffic.`;
    yield describe("tls-refused", text, listReasons(refusedTls.first, refusedTls.count));
  }
  const chosen = unreadTls.first.filter(isChosen);
  const { https = [], kafka = [] } = Object.groupBy(chosen, (one) => (mayBeHttps(one, known) ? "https" : "kafka"));
  const kafkaCount = kafka.length + unreadTls.count - unreadTls.first.length;
  const advice = `from before the client connects, and ${keys.isEmpty ? "pass its keys with --keylog" : "check that the keys in --keylog are from the same run"}`;
  if (kafkaCount > 0) {
    const text = `Some TLS traffic wasn't read. Capture ${advice}.${adviseFilter(kafka, known)}`;
    yield describe("tls", text, listReasons(kafka, kafkaCount));
  }
  if (https.length > 0) {
    const text = `TLS on port ${HTTPS_PORT} wasn't read, and kwire takes it for HTTPS. If it's Kafka, capture ${advice}.`;
    yield describe("tls-on-443", text, listReasons(https));
  }
  const others = [...otherTls.first, ...unreadTls.first.filter((one) => !isChosen(one))];
  if (others.length > 0) {
    const text = "Some TLS traffic wasn't read. It carries another protocol, or your filter leaves it out.";
    yield describe("other-tls", text, listReasons(others, otherTls.count + unreadTls.first.length - chosen.length));
  }
}

function mayBeHttps({ endpoints, hasHandshake }: UnreadTls, known: KnownAddresses): boolean {
  return !hasHandshake && endpoints.some(({ port, text }) => port === HTTPS_PORT && !known.isBroker(text));
}

function* describeUnidentified(
  { counts }: Dissection,
  known: KnownAddresses,
  isChosen: (connection: Connection) => boolean,
): Generator<Blindspot> {
  const { first, count } = counts.unidentifiedConnections;
  // If the client has sent nothing, the bytes are responses to requests from before the capture.
  const hasUnreadRequests = ({ endpoints, hasSent }: UnidentifiedConnection): boolean =>
    endpoints.some(({ text }, side) => hasSent[1 - side] && known.mayBeBroker(text));
  const { atBroker = [], others = [] } = Object.groupBy(first, (one) =>
    isChosen(one) && hasUnreadRequests(one) ? "atBroker" : "others",
  );
  const brokerBytes = sumOf(atBroker.filter(isUnknown), ({ bytes }) => bytes);
  if (atBroker.length > 0)
    yield noteOf(
      "unidentified-at-broker",
      `${counted(atBroker.length, "connection")} to a broker had no request that kwire can read. Capture both directions, from before the client connects.${adviseFilter(atBroker, known)}`,
      describeLargest(atBroker),
    );
  if (count > first.length)
    yield noteOf(
      "limit",
      "Too many connections had no Kafka request, so kwire didn't check them all. Capture fewer hosts.",
    );
  if (counts.unidentified > brokerBytes)
    yield noteOf(
      "unidentified",
      `${grouped(counts.unidentified - brokerBytes)} bytes are on connections that were already open and show no Kafka request. They use another protocol, or the capture is too short.`,
      describeLargest(others.filter(isUnknown)),
    );
}

function isUnknown({ protocol }: UnidentifiedConnection): boolean {
  return protocol === undefined;
}

/** Names the filter that keeps all traffic that was read, and none of these connections. There may be none. */
function adviseFilter(unread: readonly Connection[], { brokers, hosts }: KnownAddresses): string {
  const ports = new Set(brokers.values().map((address) => address.slice(address.lastIndexOf(":"))));
  const addresses = [ports, brokers, hosts]
    .filter(({ size }) => size > 0 && size <= MAX_FLAGS)
    .find((own) => own.values().every((address) => !unread.some((connection) => hasAddress(connection, address))));
  if (!addresses) return "";
  // A shell would expand the brackets of IPv6.
  const flags = Array.from(addresses, (address) => `--address ${address.includes("[") ? `"${address}"` : address}`);
  return ` To leave that traffic out, add ${flags.join(" ")}.`;
}

function hasAddress({ endpoints }: Connection, address: string): boolean {
  const matches = addressMatcher(address);
  return endpoints.some(({ text }) => matches(text));
}

function listReasons(connections: readonly UnreadTls[], count = connections.length): string[] {
  const reasons = connections
    .slice(0, MAX_LISTED)
    .map(({ endpoints: [from, to], problem }) => `${from.text} > ${to.text}: ${problem}`);
  return count > reasons.length ? [...reasons, `and ${count - reasons.length} more`] : reasons;
}

function describeLargest(connections: readonly UnidentifiedConnection[]): string[] {
  const largest = highest(connections, ({ bytes }) => bytes);
  return largest
    ? [`${largest.endpoints[0].text} and ${largest.endpoints[1].text}: ${grouped(largest.bytes)} bytes`]
    : [];
}
