import { named } from "../../../core/text/index.ts";
import { isLoopback, isWildcard } from "../../../live/net/index.ts";
import { cited } from "../../diagnosis/index.ts";
import type { DialStep, NetworkObstacle } from "../obstacle.ts";
import type { DialScene, ObstacleAccount } from "./account.ts";

/** The fix for an address from Metadata that leads nowhere. */
const ADVERTISE = "Set `advertised.listeners` on the broker to a host and port that this host can reach.";

/** Describes an address that leads to no broker. */
export function networkAccount(obstacle: NetworkObstacle, scene: DialScene): ObstacleAccount {
  const { place, isAdvertised } = scene;
  const correct = isAdvertised ? ADVERTISE : `Correct the host and port in ${addressSetting(scene)}.`;
  switch (obstacle.kind) {
    case "invalid-address":
      return {
        id: isAdvertised ? "advertised-address" : "bootstrap-refused",
        summary: `The host or the port of ${place} isn't valid`,
        details: [],
        fix: correct,
      };
    case "unresolved":
      return unresolved(obstacle.isUnknown, scene);
    case "refused":
      return refused(scene);
    case "unroutable":
      return {
        id: isAdvertised ? "advertised-address" : "bootstrap-silent",
        summary: `This host can't connect to ${place}`,
        details: [`The system says: ${cited(obstacle.problem)}`],
        fix: `Check the route, the VPN and the firewall. If the address is for another network: ${lowered(correct)}`,
      };
    case "silent":
      return silent(obstacle.step, scene);
    case "closed":
      return closed(obstacle.step, obstacle.problem, scene);
    case "foreign":
      return {
        id: "other-protocol",
        summary: `The server at ${place} isn't a Kafka broker`,
        details: [
          `The server responded with ${obstacle.what}${obstacle.hasTls ? ", over TLS" : ""}.`,
          obstacle.what.includes("HTTP") &&
            "It can be a REST proxy, a schema registry, Connect, a web UI, or a load balancer in HTTP mode.",
        ],
        fix: correct,
      };
    case "controller":
      return {
        id: "controller-port",
        summary: `The port of ${place} belongs to a KRaft controller`,
        details: ["The server offers the Vote API, but not ListOffsets. Clients can't use a controller's listener."],
        fix: `Use the port of a broker's listener in ${isAdvertised ? "`advertised.listeners`" : addressSetting(scene)}.`,
      };
  }
}

/** Names where the user wrote the bootstrap addresses. */
export function addressSetting({ setup }: DialScene): string {
  return setup.hasFileAddresses ? "`bootstrap.servers`" : "`--to`";
}

function unresolved(isUnknown: boolean, scene: DialScene): ObstacleAccount {
  const { tries, place, isAdvertised } = scene;
  const hosts = named(
    "host",
    tries.map(({ endpoint }) => endpoint.address),
  );
  return {
    id: isAdvertised ? "advertised-unresolved" : "bootstrap-unresolved",
    summary: `The name of ${place} doesn't resolve`,
    details: [
      isUnknown ? `DNS doesn't know ${hosts}.` : `The DNS server failed or didn't respond for ${hosts}.`,
      isAdvertised
        ? "The bootstrap address works. Clients then use the names that the brokers advertise."
        : "The name may have a typo, or exist only in another network, such as Docker's, Kubernetes' or a VPN.",
    ],
    fix: isAdvertised
      ? "Set `advertised.listeners` on the broker to a name that this host can resolve, or add the name to its DNS."
      : `Correct the name in ${addressSetting(scene)}, or connect from the network in which the name resolves.`,
  };
}

function refused(scene: DialScene): ObstacleAccount {
  const { tries, place, isAdvertised, setup } = scene;
  const isLocal = tries.every(({ endpoint }) => isLoopback(endpoint.address) || isWildcard(endpoint.address));
  const summary = `The connection to ${place} is refused`;
  if (!isAdvertised)
    return {
      id: "bootstrap-refused",
      summary,
      details: [
        "Nothing listens at that port, or a firewall rejects the connection.",
        isLocal && "The address refers to this host. In a container, it refers to the container itself.",
      ],
      fix: `Check that the broker runs, and that ${addressSetting(scene)} has the port of its listener.`,
    };
  if (isLocal && !setup.bootstrap.some(({ address }) => isLoopback(address)))
    return {
      id: "advertised-address",
      summary,
      details: ["The cluster is on another host, but the advertised address leads each client to its own host."],
      fix: ADVERTISE,
    };
  return {
    id: "advertised-address",
    summary,
    details: [
      "The bootstrap address works. Clients then use the addresses that the brokers advertise.",
      "The broker advertises an address that isn't open to this host, or it has just stopped.",
    ],
    fix: `If the broker runs: ${lowered(ADVERTISE)}`,
  };
}

function silent(step: DialStep, scene: DialScene): ObstacleAccount {
  const { place, isAdvertised, setup } = scene;
  const id = isAdvertised ? "advertised-address" : "bootstrap-silent";
  const wait = `${setup.timeoutMs / 1000} s`;
  if (step === "tcp")
    return {
      id,
      summary: `The connection to ${place} times out`,
      details: [
        `TCP got neither a connection nor a refusal within ${wait}.`,
        "A firewall drops the packets, the address is private to another network, or the host is down.",
      ],
      fix: `Open the firewall or the route to this address, or correct ${isAdvertised ? "`advertised.listeners`" : addressSetting(scene)}.`,
    };
  return {
    id,
    summary: `The server at ${place} accepts the connection, but doesn't respond`,
    details: [
      `No response to ${requestOf(step, scene)} came within ${wait}.`,
      step === "login"
        ? "The server responded to ApiVersions, so it is a broker. It may be overloaded or still starting."
        : "The broker may be frozen or still starting. Or the port belongs to another program, or to a proxy whose broker is down.",
    ],
    fix: "Check which program listens at that port, and read its log.",
  };
}

function closed(step: DialStep, problem: string, scene: DialScene): ObstacleAccount {
  const { place, tries } = scene;
  const mayNeedCertificate = step === "versions" && tries[0].tlsVersion !== undefined;
  return {
    id: "closed-at-start",
    summary: `The connection to ${place} ends at ${requestOf(step, scene)}`,
    details: [
      `The error is ${cited(problem)}.`,
      step === "login"
        ? "The server responded to ApiVersions, so it speaks Kafka."
        : "Docker or a proxy may accept connections for a broker that is down. A broker also closes connections beyond `max.connections.per.ip`.",
      mayNeedCertificate &&
        "The TLS handshake worked, but the server can still refuse a client certificate after the handshake.",
    ],
    fix: "Read the log of the broker, and of any proxy in front of it.",
  };
}

function requestOf(step: DialStep, { setup }: DialScene): string {
  if (step === "login") return setup.mechanism === undefined ? "Metadata" : "SaslHandshake";
  return step === "versions" ? "ApiVersions" : `the ${step.toUpperCase()} handshake`;
}

function lowered(sentence: string): string {
  return sentence.charAt(0).toLowerCase() + sentence.slice(1);
}
