import { listed, times } from "../../../../core/text/index.ts";
import type { Rejection } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";

/** Alerts about the other side's certificate. */
const ABOUT_CERTIFICATE = /certificate|unknown_ca/;

/** A TLS handshake ends with an alert. */
export const tlsRejected: Check<Rejection & { address: string }> = {
  id: "tls-rejected",
  *find({ brokers }) {
    for (const { address, rejections } of brokers.all.values())
      for (const rejection of rejections.values()) yield { ...rejection, address };
  },
  describe([{ address, by, alert, attempts, hosts }]) {
    const client = hosts.size === 1 ? `client at ${[...hosts][0]}` : "client";
    return {
      // A client that can't connect tries again. A single attempt may be a scan or a test.
      isNote: attempts.count === 1,
      allows: "unproven",
      subjects: [address, ...hosts],
      summary:
        by === "client"
          ? `A ${client} rejects the TLS handshake of ${address}`
          : `${address} rejects the TLS handshake of a ${client}`,
      details: [
        `The ${by} sent the alert ${alert} ${times(attempts.count)}.`,
        hosts.size > 1 && `The clients are at ${listed([...hosts])}.`,
      ],
      fix: fixOf(by, alert),
      evidence: [],
      picture: countPicture("Failed handshakes", address, attempts),
    };
  },
};

function fixOf(by: Rejection["by"], alert: string): string {
  const isInvalid = alert === "certificate_expired" || alert === "certificate_revoked";
  if (isInvalid) return `Replace the ${by === "client" ? "broker" : "client"}'s certificate.`;
  if (!ABOUT_CERTIFICATE.test(alert))
    return `Check that both sides share a TLS version and a cipher, and have the certificates that they need. The ${by}'s log has the reason.`;
  return by === "client"
    ? "Add the CA of the broker's certificate to the client's trust store. Check that the certificate has the host name that the client uses."
    : "Give the client a certificate from a CA in the broker's trust store.";
}
