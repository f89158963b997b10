import { capital, times } from "../../../../core/text/index.ts";
import { command, setting } from "../../../advice/index.ts";
import type { Broker, Occurrences, SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

interface TlsMismatchFacts {
  broker: Broker;
  attempts: Occurrences;
  who: string;
  /** Undefined if the client uses TLS, which hides its ID. */
  client: SeenClient | undefined;
}

/** One side of a connection uses TLS, and the other doesn't. */
export const tlsMismatch: Check<TlsMismatchFacts> = {
  id: "tls-mismatch",
  *find({ brokers, clients }) {
    for (const broker of brokers.all.values()) {
      const { "tls-client": tls, "plain-client": plain } = broker.mismatches;
      if (tls && !broker.speaksTls) yield { broker, ...tls, client: undefined };
      const client = plain && [...clients.all.values()].find(({ name }) => name === plain.who);
      if (client) yield { broker, ...plain, client };
    }
  },
  describe: ([
    {
      broker: { address, lastResponse },
      attempts,
      who: host,
      client,
    },
  ]) => ({
    subjects: [address, client?.name],
    summary: client
      ? `${capital(theClient(client))} sends plain text to ${address}, which expects TLS`
      : `A client uses TLS with ${address}, which ${lastResponse > 0 ? "expects" : "may expect"} plain text`,
    details: [
      client
        ? `${who(client)} got a TLS alert instead of a response ${times(attempts.count)}.`
        : `A client at ${host} sent a ClientHello ${times(attempts.count)}. The broker closed the connection without a reply.`,
    ],
    fix: `Turn TLS ${client ? "on" : "off"} in the client (${setting(client, "security.protocol")}), or use the port of a listener ${client ? "without" : "with"} TLS.${client || lastResponse > 0 ? "" : " A proxy that can't reach the broker, or a connection limit, looks the same. This command tries both TLS and plaintext."}`,
    commands: [!client && lastResponse === 0 && command("diagnoseCluster", {})],
    evidence: attempts.evidence,
    picture: countPicture("Failed connections", address, attempts),
  }),
};
