import type { Catalog } from "../../catalog/index.ts";
import type { DecodeOptions, FieldPlace } from "../../codec/index.ts";
import { COMPRESSION_TYPES } from "../../compression/index.ts";
import { KwireError } from "../../error/index.ts";
import { createNode, type Node, type NodeBudget, notesOf, shiftNodes } from "../../trace/index.ts";
import { ADDRESS, EMBEDDED_VERSION, METRICS } from "../parts.ts";
import { misfit, notOpened, readEmbedded, readInt16, unread } from "./embedded-message.ts";
import { openGroupMember } from "./group-member.ts";
import { readSaslToken } from "./sasl-tokens.ts";

/** Decodes a request without its size. Invalid bytes either throw an error or return one. */
export type ReadRequest = (bytes: Uint8Array, budget: NodeBudget) => { root: Node; error: KwireError | undefined };

/**
 * Returns a function that decodes the content of a message's bytes fields: subscriptions, assignments, SASL tokens and
 * the request in an envelope. Invalid content isn't decoded. If the content can only be of one kind, a finding says
 * what is wrong.
 * @param readRequest decodes the request in an envelope; without it, the request isn't decoded, as inside another
 * envelope
 */
export function bytesOpener(
  catalog: Catalog,
  messageName: string,
  readRequest?: ReadRequest,
): NonNullable<DecodeOptions["openBytes"]> {
  return (place) => {
    switch (messageName) {
      case "SaslAuthenticateRequest":
      case "SaslAuthenticateResponse":
        return place.field.name === "AuthBytes" ? readSaslToken(place)?.nodes : undefined;
      case "EnvelopeRequest":
        return envelopeField(catalog, place, readRequest);
      case "PushTelemetryRequest":
        return place.field.name === "Metrics" ? metrics(place) : undefined;
      default:
        return openGroupMember(catalog, messageName, place);
    }
  };
}

function envelopeField(catalog: Catalog, place: FieldPlace, readRequest: ReadRequest | undefined): Node[] | undefined {
  switch (place.field.name) {
    case "RequestData":
      return readRequest ? request(place, readRequest) : unread(place, [], { code: "nested-envelope" });
    case "RequestPrincipal":
      return principal(catalog, place);
    case "ClientHostAddress":
      return address(place);
    default:
      return undefined;
  }
}

function request(place: FieldPlace, readRequest: ReadRequest): Node[] {
  const { bytes, start, end, budget } = place;
  const before = budget.left;
  let fault: KwireError;
  try {
    const { root, error } = readRequest(bytes.subarray(start, end), budget);
    if (!error) {
      shiftNodes(root, start);
      return [root];
    }
    fault = error;
  } catch (error) {
    // The API or version isn't in the catalogue.
    if (!(error instanceof KwireError)) throw error;
    fault = error;
  }
  budget.left = before;
  return notOpened(place, [], "request", { kind: "error", error: fault });
}

/**
 * Decodes a principal: version int16, then the message. Clusters can define their own format, so it only counts if all
 * bytes fit.
 * @source Kafka 4.4.0, `DefaultKafkaPrincipalBuilder`
 */
function principal(catalog: Catalog, place: FieldPlace): Node[] | undefined {
  const name = "DefaultPrincipalData";
  const version = readInt16(place, place.start, EMBEDDED_VERSION);
  if (!version || !catalog.messages.get(name)?.validVersions.contains(version.value)) return undefined;
  const before = place.budget.left;
  const read = readEmbedded(catalog.layout(name, version.value), { ...place, start: version.end });
  if (!misfit(read, place)) return [version, read.node];
  place.budget.left = before;
  return undefined;
}

function address({ bytes, start, end }: FieldPlace): Node[] | undefined {
  const content = bytes.subarray(start, end);
  const text = formatAddress(content);
  if (text === undefined) return undefined;
  const node = createNode(ADDRESS, start, end, content);
  notesOf(node).symbol = text;
  return [node];
}

/** Decodes OpenTelemetry's MetricsData in protobuf. The field before it has the compression type. */
function metrics({ bytes, start, end, structs }: FieldPlace): Node[] {
  const type = Number(structs.at(-1)?.compressionType);
  const node = createNode(METRICS, start, end, bytes.subarray(start, end));
  notesOf(node).symbol = COMPRESSION_TYPES[type] ?? `compression type ${type}`;
  return [node];
}
/** Returns an IP address as text: IPv4 with dots, IPv6 shortened (RFC 5952); undefined for other lengths. */
function formatAddress(bytes: Uint8Array): string | undefined {
  if (bytes.length === 4) return bytes.join(".");
  if (bytes.length !== 16) return undefined;
  const groups = Array.from({ length: 8 }, (_, i) => ((bytes[2 * i]! << 8) | bytes[2 * i + 1]!).toString(16));
  const text = groups.join(":");
  // The first of the longest runs of two or more zero groups is left out.
  const runs = text.match(/\b0(?::0)+\b/g) ?? [];
  const longest = runs.reduce((best, run) => (run.length > best.length ? run : best), "");
  if (longest === "") return text;
  const at = text.search(new RegExp(`\\b${longest}\\b`));
  return `${text.slice(0, Math.max(at - 1, 0))}::${text.slice(at + longest.length + 1)}`;
}
