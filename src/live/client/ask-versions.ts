import { type Api, type Catalog, defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type Message, requests, responses } from "../../core/messages/index.ts";
import { type Channel, ChannelError } from "./channel.ts";
import { isFallback } from "./outgoing.ts";

/** The body of an ApiVersions response. Before v3, it has no features. */
export type ApiVersionsBody = Message<"ApiVersionsResponse", 0> & Partial<Message<"ApiVersionsResponse", 4>>;

/** Gets an ApiVersions response before it is decoded. */
type VersionsListener = (version: number, bytes: Uint8Array) => void;

/** v4 is the first with all features. */
const VERSIONS = [4, 3, 0] as const;

/** Brokers reject an ApiVersions request without these. */
export const SOFTWARE: { clientSoftwareName: string; clientSoftwareVersion: string } = {
  clientSoftwareName: "kwire",
  clientSoftwareVersion: "0",
};

/**
 * Asks a broker for its versions and features.
 * @returns the response, also as bytes
 */
export async function askVersions(
  channel: Channel,
  versions: readonly (0 | 3 | 4)[] = VERSIONS,
  onResponse?: VersionsListener,
): Promise<{ body: ApiVersionsBody; bytes: Uint8Array }> {
  for (const version of versions) {
    const header = channel.nextHeader();
    await channel.write(requests.ApiVersions(version).encodeFrame(header, version === 0 ? {} : SOFTWARE));
    const bytes = await channel.readSmall("an ApiVersions response");
    if (isFallback(bytes)) continue;
    onResponse?.(version, channel.withUnreadBytes(bytes));
    const body: ApiVersionsBody = channel.decode(responses.ApiVersions(version), header.correlationId, bytes);
    if (body.errorCode === 0) return { body, bytes };
    throw brokerError(channel, "ApiVersions failed", body);
  }
  throw new KwireError("the broker rejects every version of ApiVersions", {
    code: "unknown-version",
    location: channel.address,
  });
}

/**
 * Connects and asks for the versions. Some services close the connection at v4, so a second one begins with v3.
 * @throws KwireError
 */
export async function openWithVersions(
  open: () => Promise<Channel>,
  onResponse?: VersionsListener,
): Promise<{ channel: Channel; body: ApiVersionsBody; bytes: Uint8Array }> {
  const ask = async (channel: Channel, versions: readonly (0 | 3 | 4)[]) => {
    try {
      return { channel, ...(await askVersions(channel, versions, onResponse)) };
    } catch (error) {
      channel.close();
      throw error;
    }
  };
  return ask(await open(), VERSIONS).catch((error) => {
    if (!(error instanceof ChannelError) || error.kind !== "closed" || error.isTlsAlert) throw error;
    return open()
      .then((channel) => ask(channel, VERSIONS.slice(1)))
      .catch((later) => Promise.reject(later instanceof ChannelError ? error : later));
  });
}

/** Returns the versions of an API that kwire and a broker have, from the lowest to the highest. */
export function commonVersions(api: Api, { apiKeys }: ApiVersionsBody, catalog: Catalog = defaultCatalog()): number[] {
  const range = apiKeys.find(({ apiKey }) => apiKey === api.apiKey);
  const known = catalog.versions(api.request.name);
  return range ? known.filter((version) => version >= range.minVersion && version <= range.maxVersion) : [];
}

/** Shortens a broker's text, and keeps it from adding a line to an error. */
export function inOneLine(text: string): string {
  return text.slice(0, 300).replace(/[\s\p{Cc}]+/gu, " ");
}

/** Returns the error for a response with an error code. */
export function brokerError(
  { address }: Channel,
  what: string,
  { errorCode, errorMessage }: { errorCode: number; errorMessage?: string | null },
): KwireError {
  const name = defaultCatalog().findError(errorCode)?.name ?? `error ${errorCode}`;
  const details = errorMessage ? ` (${inOneLine(errorMessage)})` : "";
  return new KwireError(`${what}: ${name}${details}`, { code: "invalid-value", location: address });
}
