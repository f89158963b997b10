import { defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { errorCodes, requests } from "../../core/messages/index.ts";
import {
  type ApiVersionsBody,
  brokerError,
  ChannelError,
  commonVersions,
  inOneLine,
  offeredMechanisms,
  proposeMechanism,
} from "../../live/client/index.ts";
import { MAX_METADATA_MIB } from "../../live/cluster/index.ts";
import type { TlsSettings } from "../../live/net/index.ts";
import type { Greeted, Greeter } from "./greet.ts";
import type { Obstacle } from "./obstacle.ts";

/** Whether the APIs are those of a KRaft controller's listener. */
export function isController(versions: ApiVersionsBody): boolean {
  return offers(versions, "Vote") && !offers(versions, "ListOffsets");
}

/**
 * Checks that a listener has the client's mechanism, or needs no login if the client has none. It sends no credentials.
 * If it finds no obstacle, the connection is ready for the credentials or for requests.
 * @param tls those of the connection
 */
export async function checkListener(
  greeter: Greeter,
  greeted: Greeted,
  tls: TlsSettings | undefined,
  mechanism: string | undefined,
): Promise<Obstacle | undefined> {
  try {
    return await (mechanism === undefined ? checkOpen(greeter, greeted, tls) : checkMechanism(greeted, mechanism));
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    if (error instanceof ChannelError && error.kind === "silent") return { kind: "silent", step: "login" };
    return { kind: "closed", step: "login", problem: inOneLine(error.reason) };
  }
}

async function checkMechanism({ channel, versions }: Greeted, mechanism: string): Promise<Obstacle | undefined> {
  if (!offers(versions, "SaslHandshake")) return { kind: "login-unexpected" };
  const { errorCode, mechanisms } = await proposeMechanism(channel, mechanism);
  if (errorCode === errorCodes.ILLEGAL_SASL_STATE) return { kind: "login-unexpected" };
  if (errorCode === errorCodes.UNSUPPORTED_SASL_MECHANISM) return { kind: "wrong-mechanism", offered: mechanisms };
  if (errorCode !== 0) throw brokerError(channel, "SaslHandshake failed", { errorCode });
  return undefined;
}

/** Any listener responds to ApiVersions. One that needs a login closes the connection at the next request. */
async function checkOpen(
  greeter: Greeter,
  { channel, versions }: Greeted,
  tls: TlsSettings | undefined,
): Promise<Obstacle | undefined> {
  const version = commonVersions(defaultCatalog().api("Metadata"), versions).at(-1);
  if (version === undefined) return { kind: "foreign", what: "ApiVersions, but no Metadata", hasTls: Boolean(tls) };
  try {
    if (version === 0) channel.limitResponses(MAX_METADATA_MIB);
    await channel.ask(requests.Metadata(version as 0), { topics: [] }, MAX_METADATA_MIB);
    return undefined;
  } catch (error) {
    if (!(error instanceof ChannelError) || error.kind === "silent") throw error;
    const again = await greeter.greet(tls);
    const offered = (await (again.channel && offeredMechanisms(again.channel).catch(() => []))) ?? [];
    if (offered.length === 0) throw error;
    return { kind: "login-missing", offered };
  }
}

function offers({ apiKeys }: ApiVersionsBody, name: string): boolean {
  const { apiKey } = defaultCatalog().api(name);
  return apiKeys.some((api) => api.apiKey === apiKey);
}
