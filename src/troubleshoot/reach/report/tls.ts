import type { X509Certificate } from "node:crypto";
import { capital, listed, named, quoted } from "../../../core/text/index.ts";
import {
  describeWeakness,
  describeWeaknessFix,
  distinguishedName,
  isAcceptedByJava,
  type Weakness,
  weaknessesOf,
} from "../../../live/net/index.ts";
import { hostsOf, isOutdated, lacksIssuer, trustedBy } from "../certificates.ts";
import type { TlsObstacle } from "../obstacle.ts";
import { type DialScene, dateOf, type ObstacleAccount } from "./account.ts";
import { CERTIFICATE_LINES, TRUST_LINES } from "./lines.ts";

/** Describes a failure of TLS. */
export function tlsAccount(obstacle: TlsObstacle, scene: DialScene): ObstacleAccount {
  const { place, setup } = scene;
  const hasFlags = setup.dialect === "flags";
  switch (obstacle.kind) {
    case "tls-missing":
      return {
        id: "tls-mismatch",
        summary: `The listener at ${place} needs TLS, but your settings don't enable it`,
        details: ["The listener doesn't respond to a plaintext request, but speaks TLS."],
        fix: hasFlags ? "Add `--tls`." : "Turn TLS on.",
      };
    case "tls-unexpected":
      return {
        id: "tls-mismatch",
        summary: `The listener at ${place} doesn't use TLS, but your settings do`,
        details: ["The TLS handshake failed, and a plaintext ApiVersions request worked."],
        fix: `Use the port of a TLS listener. If records${setup.mechanism ? " and credentials" : ""} may travel unencrypted, ${hasFlags ? "leave out the `--tls` flags" : "turn TLS off"} instead.`,
      };
    case "untrusted":
      return untrusted(obstacle.chain, obstacle.problem, scene);
    case "wrong-name":
      return wrongName(obstacle.certificate, scene);
    case "expired":
      return {
        id: "expired-certificate",
        summary: `A certificate of ${place} ${hasExpired(obstacle.certificate) ? "has expired" : "isn't valid yet"}`,
        details: [validityOf(obstacle.certificate), `This host's clock says ${dateOf(Date.now())}.`],
        fix: "If this clock is right, replace that certificate, and let the broker load it.",
      };
    case "weak":
      return weak(obstacle.weaknesses, scene);
    case "client-certificate":
      return clientCertificate(obstacle.alert, scene);
    case "handshake":
      return {
        id: "tls-no-agreement",
        summary: `The server at ${place} ends the TLS handshake with the alert ${quoted(obstacle.alert)}`,
        details: [
          "kwire offers TLS 1.2 and 1.3. The server may support neither version, share no cipher with kwire, or have no key for this host name.",
          obstacle.alert === "handshake_failure" &&
            !setup.certificate &&
            "A listener that requires a client certificate can send this alert too.",
        ],
        fix: "Read the reason in the broker's log. Check that its key store has a private key, and check `ssl.enabled.protocols`.",
      };
  }
}

function untrusted(chain: X509Certificate[], problem: string | undefined, scene: DialScene): ObstacleAccount {
  const { dormantTls: tls, dialect } = scene.setup;
  const id = "untrusted-certificate";
  const summary = `The certificate of ${scene.place} isn't trusted`;
  const [own, top] = [chain[0]!, chain.at(-1)!];
  const signed =
    own.issuer === own.subject
      ? `The certificate is self-signed, as ${nameOf(own.subject)}.`
      : `Its issuer is ${nameOf(own.issuer)}${top.issuer === own.issuer ? "" : `, whose chain leads to ${nameOf(top.issuer)}`}.`;
  if (problem)
    return {
      id,
      summary,
      details: [signed, `OpenSSL refuses the certificate with ${quoted(problem)}.`],
      fix: /CRL/.test(problem) ? "Update the lists in `ssl.crl.location`." : "Give the broker a new certificate.",
    };
  const needed = `the certificate of ${nameOf(top.issuer)}`;
  const trusted = trustedBy(tls);
  if (!trusted)
    return {
      id,
      summary,
      details: [
        signed,
        "Your settings name no CA, so kwire used Node's public CAs. Your client's system may trust more.",
      ],
      fix: `Get ${needed} from the cluster's operator, and ${dialect === "flags" ? "add `--tls-ca ca.pem`" : "save it as `ca.pem`"}.`,
      settings: TRUST_LINES[dialect],
    };
  const lacksRoot = !lacksIssuer(chain, tls);
  const hasNamesake = !lacksRoot && trusted.some(({ subject }) => subject === top.issuer);
  const store = { java: "your trust store", kcat: "the file in `ssl.ca.location`", flags: "the CAs that you trust" };
  return {
    id,
    summary,
    details: [
      signed,
      `You trust ${listed(trusted.map(({ subject }) => nameOf(subject)))}.`,
      hasNamesake && "One of these CAs has the issuer's name, but another key. The CA was probably created again.",
      chain.length === 1 &&
        own.issuer !== own.subject &&
        !lacksRoot &&
        !hasNamesake &&
        "The broker sends no other certificate. If its issuer is an intermediate CA, add that CA to the broker's chain instead.",
      lacksRoot && tls.needsRoot && "librdkafka needs the whole chain, up to its root.",
    ],
    fix: `Get ${needed} from the cluster's operator, and add it to ${store[dialect]}.`,
  };
}

function wrongName(certificate: X509Certificate, scene: DialScene): ObstacleAccount {
  const { tries, setup, place, isAdvertised } = scene;
  const hosts = hostsOf(certificate);
  const used = named(
    "name",
    tries.map(({ endpoint }) => setup.dormantTls.serverName ?? endpoint.address),
  );
  const usable = hosts.find((host) => /^[\w-]+(?:\.[\w-]+)*$/.test(host));
  const isOnlyAddress = !isAdvertised && setup.hasFileAddresses && setup.bootstrap.length === 1;
  return {
    id: "wrong-certificate-name",
    summary: `The certificate of ${place} is for another name`,
    details: [
      hosts.length > 0
        ? `${tries.length > 1 ? "The first certificate" : "The certificate"} is for ${listed(hosts.map(quoted))}, and lacks the ${used}.`
        : "The certificate lists no host.",
    ],
    fix: isAdvertised
      ? `Give the broker a certificate with the ${used}, or advertise a name that its certificate has.`
      : `Connect with a name from the certificate, if that name leads to the broker. Or give the broker a certificate with the ${used}.`,
    settings: usable && isOnlyAddress ? [`bootstrap.servers=${usable}:${tries[0].endpoint.port}`] : [],
  };
}

function weak(weaknesses: readonly Weakness[], { place }: DialScene): ObstacleAccount {
  return {
    id: "weak-certificate",
    summary: `A certificate of ${place} is too weak for Node, which runs kwire`,
    details: [
      ...weaknesses.map(sentenceOf),
      isAcceptedByJava(weaknesses) &&
        "Java 25 allows that by default, so your application may work. Clients that use OpenSSL, such as librdkafka, can refuse it too.",
    ],
    fix: `${describeWeaknessFix(weaknesses)}.`,
  };
}

function clientCertificate(alert: string, { place, setup }: DialScene): ObstacleAccount {
  const { certificate, dialect } = setup;
  const id = "client-certificate-rejected";
  const seen = `The broker ended the TLS handshake with the alert ${quoted(alert)}.`;
  if (!certificate)
    return {
      id,
      summary: `The listener at ${place} needs a client certificate, and your settings have none`,
      details: [seen],
      fix: `Get a certificate from a CA that the broker trusts${dialect === "flags" ? ", and add `--tls-cert` and `--tls-key`" : ""}.`,
      settings: CERTIFICATE_LINES[dialect],
    };
  const summary = `The listener at ${place} refuses your client certificate`;
  if (isOutdated(certificate))
    return { id, summary, details: [seen, validityOf(certificate)], fix: "Replace your client certificate." };
  const weaknesses = weaknessesOf([certificate]);
  if (!isAcceptedByJava(weaknesses))
    return { id, summary, details: [seen, ...weaknesses.map(sentenceOf)], fix: `${describeWeaknessFix(weaknesses)}.` };
  return {
    id,
    summary,
    details: [seen, `Your certificate is for ${nameOf(certificate.subject)}, from ${nameOf(certificate.issuer)}.`],
    fix: "Check that the broker's trust store has that CA, and that you send any intermediate certificates. The broker's log has the reason.",
  };
}

function sentenceOf(weakness: Weakness): string {
  return `${capital(describeWeakness(weakness))}.`;
}

function validityOf(certificate: X509Certificate): string {
  const { subject, validFrom, validTo } = certificate;
  const when = hasExpired(certificate) ? `expired on ${dateOf(validTo)}` : `is valid from ${dateOf(validFrom)}`;
  return `The certificate for ${nameOf(subject)} ${when}.`;
}

function hasExpired({ validTo }: X509Certificate): boolean {
  return Date.parse(validTo) < Date.now();
}

function nameOf(name: string): string {
  return quoted(distinguishedName(name));
}
