import { amount, amountOf, capital } from "../../../../core/text/index.ts";
import type { StrayBytes } from "../../../../traffic/dissect/index.ts";
import type { Broker, Ledger, Strays } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theBroker, theClient } from "../../words.ts";

type Violation = Strays & { broker: Broker };

const BEFORE =
  "Check the size of the message before these bytes too. If that size is too small, the rest of that message looks like stray bytes.";
/** What the sender has to change. */
const FIXES: Readonly<Record<StrayBytes["kind"], string>> = {
  "response-to-acks-0": "send no response to a Produce request with acks=0",
  "second-response": "send one response for each request",
  "unrequested-response": "send only responses to requests, each with the correlation ID of its request",
  "wrong-size": "begin each message with the number of bytes that follow, as a big-endian int32",
  "wrong-header": "use the header version that belongs to this API and version",
};

/** A side sends bytes that aren't a message, although the capture has every byte before them. */
export const strayBytes: Check<Violation> = {
  id: "stray-bytes",
  *find({ brokers }) {
    // Any server can be in a capture, and only Kafka's protocol is known.
    for (const broker of brokers.all.values())
      for (const strays of broker.strays.values())
        if (strays.first.isKafka || (strays.by === "client" && broker.lastResponse > 0)) yield { ...strays, broker };
  },
  describe([violation], ledger) {
    const { by, first, byteCount, broker } = violation;
    const isAtBoundary = first.kind.endsWith("response") || first.byteOffset === 0;
    const place = by === "client" ? "In the client" : "In the broker, or in a proxy in front of it";
    return {
      ...factsOf(violation),
      // A health check or a port scan sends anything.
      isNote: !first.isKafka,
      summary: `${capital(senderOf(violation, ledger))} sent ${amountOf(byteCount, "byte")} that ${by === "client" ? theBroker(broker.address, ledger) : "its client"} can't read`,
      details: [
        `At byte ${amount(first.byteOffset)} of a connection, where a message should begin, the ${by} sent ${first.text}.`,
        `No earlier packet is missing.${spreadOf(violation)}`,
      ],
      fix: first.isKafka
        ? `${place}, ${FIXES[first.kind]}.${isAtBoundary ? "" : ` ${BEFORE}`}`
        : "Find the program on that host. If it isn't a Kafka client, point it to another port.",
    };
  },
};

/** The broker responds to Produce requests with acks=0. */
export const responseToAcks0: Cause<Violation> = {
  id: "response-to-acks-0",
  fits: ({ first }) => first.kind === "response-to-acks-0",
  describe([violation], ledger) {
    const { client, first, byteCount } = violation;
    const producer = client ? theClient(client) : "the producer";
    return {
      ...factsOf(violation),
      summary: `${capital(senderOf(violation, ledger))} responds to Produce requests with acks=0`,
      details: [
        `The broker sent ${first.text}. Kafka sends no response with acks=0, so ${producer} doesn't wait for one.`,
        `The broker sent ${amountOf(byteCount, "byte")} that no request asked for.${spreadOf(violation)}`,
        "A client that mistakes these bytes for the response to its next request fails, and closes the connection.",
      ],
      fix: `In the broker, or in a proxy in front of it, ${FIXES[first.kind]}. Until then, use acks=1 or acks=all.`,
      fields: ["acks"],
    };
  },
};

function senderOf({ by, client, host, broker }: Violation, ledger: Ledger): string {
  if (by === "broker") return theBroker(broker.address, ledger);
  return client ? theClient(client) : `a client at ${host}`;
}

function spreadOf({ connections }: Violation): string {
  return connections.count > 1 ? ` This happens on ${amount(connections.count)} connections.` : "";
}

function factsOf({ client, host, broker, connections }: Violation): Omit<Description, "summary" | "details" | "fix"> {
  return {
    subjects: [broker.address, client?.name ?? host],
    during: [connections.first, connections.last],
    evidence: connections.evidence,
    picture: countPicture("Connections with such bytes", broker.address, connections),
  };
}
