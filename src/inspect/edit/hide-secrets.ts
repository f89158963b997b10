import type { Catalog, Direction } from "../../core/catalog/index.ts";
import { canHaveCredential, canHaveSecret, METADATA_TOPIC, METADATA_TOPIC_ID } from "../../core/protocol/index.ts";
import { keyOf, type Node } from "../../core/trace/index.ts";
import { type Doc, openDoc } from "./doc.ts";
import { FILLER } from "./hidden-records.ts";
import { messageName } from "./new-doc.ts";
import { blankSecrets } from "./secrets.ts";

const METADATA_ID_HEX = "1".padStart(32, "0");

/** What is known about a message besides its bytes. */
interface Provenance {
  /** For a response, its request. An error message can quote a secret from it. */
  request?: Doc | undefined;
  /** Whether its records are from the metadata log, which has passwords. */
  isMetadata?: boolean | undefined;
}

/**
 * Overwrites the values that may be secrets in a frame or a batch from a capture, a segment or a tap. Users' records stay.
 * So does a damaged message, unless its API has a field for a secret.
 * @returns undefined if nothing has to be hidden
 */
export function hideSecrets(catalog: Catalog, doc: Doc, { request, isMetadata }: Provenance): Uint8Array | undefined {
  const requestHasSecret = request && hideSecrets(catalog, request, {}) !== undefined;
  const layout = layoutOf(catalog, doc);
  if (!isMetadata && !requestHasSecret && !(layout && canHaveSecret(catalog, layout.struct))) return undefined;
  return changedBytes(blankSecrets(catalog, openDoc(catalog, doc), { requestHasSecret, isMetadata }));
}

/** Overwrites a frame after its correlation ID, if kwire only knows other versions of its API, and those can have a secret. */
export function hideUnknownVersion(
  catalog: Catalog,
  api: string,
  direction: Direction,
  frame: Uint8Array,
): Uint8Array | undefined {
  const { request, response } = catalog.api(api);
  const canHaveOne = ({ name }: { name: string }): boolean =>
    catalog.versions(name).some((version) => canHaveSecret(catalog, catalog.layout(name, version).struct));
  // A Fetch response names its first topic after a few fixed fields.
  const isMetadata =
    api === "FetchSnapshot" || (api === "Fetch" && frame.subarray(0, 64).toHex().includes(METADATA_ID_HEX));
  const isSecret = canHaveOne(request) || (direction === "response" && (canHaveOne(response) || isMetadata));
  return isSecret ? new Uint8Array(frame).fill(FILLER, direction === "request" ? 12 : 8) : undefined;
}

/**
 * Like {@link hideSecrets}, for the response to a request that the user has sent. It keeps what the user asked for, such as
 * settings and principals. Only credentials are hidden, and the secrets in the metadata log.
 */
export function hideCredentials(catalog: Catalog, doc: Doc, request: Doc | undefined): Uint8Array | undefined {
  if (isMetadataResponse(catalog, doc, request)) return hideSecrets(catalog, doc, { isMetadata: true });
  const requestHasSecret = request !== undefined && hideCredentials(catalog, request, undefined) !== undefined;
  const { struct } = layoutOf(catalog, doc)!;
  if (!requestHasSecret && !canHaveSecret(catalog, struct)) return undefined;
  const view = openDoc(catalog, doc);
  // In a damaged message, any field can have the bytes of a credential.
  const onlyCredentials = !view.error || !(requestHasSecret || canHaveCredential(struct));
  return changedBytes(blankSecrets(catalog, view, { requestHasSecret, onlyCredentials }));
}

/** Whether a response has a part of the metadata log. A damaged one may not say so itself. */
export function isMetadataResponse(catalog: Catalog, response: Doc, request: Doc | undefined): boolean {
  const { subject } = response;
  if (subject.kind !== "frame" || subject.direction !== "response") return false;
  if (subject.api !== "Fetch") return subject.api === "FetchSnapshot";
  return [request ?? [], response].flat().some((doc) => namesMetadataLog(openDoc(catalog, doc).root));
}

function namesMetadataLog(node: Node): boolean {
  const key = keyOf(node);
  if (key === "topic" || key === "topicId") return node.value === METADATA_TOPIC || node.value === METADATA_TOPIC_ID;
  return key !== "partitions" && node.children.some(namesMetadataLog);
}

function layoutOf(catalog: Catalog, { subject }: Doc): ReturnType<Catalog["layout"]> | undefined {
  return subject.kind === "records" ? undefined : catalog.layout(messageName(catalog, subject), subject.version);
}

function changedBytes({ doc, blanked }: ReturnType<typeof blankSecrets>): Uint8Array | undefined {
  return blanked.length > 0 ? doc.bytes : undefined;
}
