// Why a broker closes a connection instead of responding.

import { API_KEYS } from "../../../../core/catalog/index.ts";
import { amount, duration } from "../../../../core/text/index.ts";
import { adjustServer, command } from "../../../advice/index.ts";
import { CLOSED, type ClientFailure, type Ledger } from "../../../ledger/index.ts";
import type { Description } from "../../check.ts";
import { callsOfClient } from "../../lookups.ts";
import { theClient } from "../../words.ts";

/** What the rest of the capture shows about an error. */
export interface Reason extends Pick<Description, "commands" | "situationId"> {
  /** Missing if the capture doesn't tell the candidates apart. */
  text?: string;
  /** Without it, the fix is the catalogue's. */
  fix?: string;
  /** Whether it leaves the cause open, so that the reader still needs the likely ones. */
  isOpen?: boolean;
}

/** A version of a request that a broker doesn't take. */
interface RefusedVersion {
  /** The versions that it takes. Undefined if it lacks the API. */
  range: { lowest: number; highest: number } | undefined;
  /** Whether the broker has told its versions. If not, the range is that of the newest Kafka. */
  isCertain: boolean;
}

const MIN_REPEATS = 3;

/** Whether a broker keeps closing the connection as soon as it has read the size of a request. */
export function isTooLarge({ name, isInterrupted, responses }: ClientFailure): boolean {
  return name === CLOSED && isInterrupted && responses.count >= MIN_REPEATS;
}

/** Returns undefined unless the broker closed the connection after a version that it doesn't take, or may not take. */
export function refusedVersionOf(failure: ClientFailure, ledger: Ledger): RefusedVersion | undefined {
  const { name, api, apiKey, apiVersion, broker, client, responses } = failure;
  // A broker responds to any version of ApiVersions (KIP-511).
  if (name !== CLOSED || apiKey === API_KEYS.ApiVersions) return undefined;
  const current = ledger.catalog.findApi(api)?.request.validVersions;
  const versions = ledger.brokers.all.get(broker)?.versions ?? [];
  if (versions.length === 0) {
    const hasWorked = callsOfClient(client, ledger).some((own) => own.api === api && own.lastHeard > 0);
    const mayBeRemoved = current && apiVersion < current.lowest && (!hasWorked || responses.count >= MIN_REPEATS);
    return mayBeRemoved ? { range: current, isCertain: false } : undefined;
  }
  const offered = versions.find((own) => own.apiKey === apiKey);
  if (!offered) return { range: undefined, isCertain: true };
  // Kafka 4 still offers Produce from v0 on, and rejects it below v3 (KAFKA-18659). Its Fetch begins at v4.
  const hidesRemoval = api === "Produce" && versions.some((own) => own.apiKey === API_KEYS.Fetch && own.minVersion > 0);
  const lowest = Math.max(offered.minVersion, hidesRemoval ? (current?.lowest ?? 0) : 0);
  const isTaken = apiVersion >= lowest && apiVersion <= offered.maxVersion;
  return isTaken ? undefined : { range: { lowest, highest: offered.maxVersion }, isCertain: true };
}

/** Explains a closed connection, or lists the candidates. */
export function closingOf(failure: ClientFailure, ledger: Ledger): Reason {
  const { client, api, broker, requestBytes, requestTopic, expiredSeconds, hasAcks0 } = failure;
  const refused = refusedVersionOf(failure, ledger);
  if (isTooLarge(failure))
    return {
      text: `The broker closed the connection while a request of ${amount(requestBytes)} bytes was still arriving.`,
      fix: `Send smaller requests, or ${adjustServer("raise", "socket.request.max.bytes")}. A proxy may have a limit too.`,
    };
  if (expiredSeconds !== undefined && !refused?.isCertain)
    return {
      text: `The login was valid for ${duration(expiredSeconds)}, and the client didn't renew it.`,
      fix: `Use a library that re-authenticates (KIP-368) in ${theClient(client)}, or let the client open a new connection before the login expires.`,
    };
  if (refused) return versionReason(failure, refused);
  if (hasAcks0)
    return {
      text: "The requests have acks=0. With that setting, a broker reports any error by closing the connection.",
      fix: `Use acks=1 or acks=all in ${theClient(client)} to see the error. A record may be too large or invalid, or the user may lack an ACL.`,
      commands: [requestTopic && command("diagnoseTopic", { topic: ledger.partitions.nameOf(requestTopic) })],
    };
  const call = callsOfClient(client, ledger).find((own) => own.api === api && own.broker === broker);
  if (call?.malformed?.request)
    return {
      text: "The request doesn't fit the version in its header.",
      fix: `Open the evidence to see the field where decoding stops. Then correct or upgrade the library of ${theClient(client)}.`,
    };
  const servesOthers = (ledger.brokers.all.get(broker)?.lastResponse ?? 0) > failure.responses.last;
  if (api === "ApiVersions" && servesOthers && client.broker === undefined)
    return {
      text: "The broker closes each new connection before sending a first response, but still responds on other connections.",
      fix: `Read the broker's log. If the host has too many connections, ${adjustServer("raise", "max.connections.per.ip")}. A proxy may have a limit too.`,
    };
  const login = client.isSecured ? "" : "the listener needs a login, or if ";
  return {
    fix: `Read the broker's log. A broker closes a connection if ${login}a request is malformed or too large. If the log has nothing, a proxy closed the connection. This command tests the listener and the login.`,
    commands: [command("diagnoseCluster", {})],
  };
}

function versionReason({ client, api, apiVersion, broker }: ClientFailure, refused: RefusedVersion): Reason {
  const { range, isCertain } = refused;
  const sent = `The client sends ${api} v${apiVersion}.`;
  const situationId = "no-common-version";
  if (!range)
    return {
      text: `${sent} The broker doesn't offer that API.`,
      fix: `The broker may be too old or another product, or the port may be a controller's. This command lists the broker's APIs. If the port is right, turn off the feature that needs this API in ${theClient(client)}.`,
      commands: [command("checkAddresses", { broker })],
      situationId,
    };
  if (apiVersion > range.highest)
    return {
      text: `${sent} The broker only supports up to v${range.highest}.`,
      fix: `Upgrade the broker, or lower the Kafka version in the settings of ${theClient(client)}.`,
      situationId,
    };
  const upgrade = `the library of ${theClient(client)}, or raise the Kafka version in its settings.`;
  if (isCertain)
    return { text: `${sent} The broker needs v${range.lowest} or later.`, fix: `Upgrade ${upgrade}`, situationId };
  return {
    text: `${sent} The broker may not support that version: current brokers need v${range.lowest} or later.`,
    fix: `List the broker's versions with this command. If the broker lacks the client's version, upgrade ${upgrade}`,
    commands: [command("checkAddresses", { broker })],
    situationId,
  };
}
