import { type FormatPart, formatPart } from "../trace/index.ts";

type Parts<Name extends string> = Readonly<Record<Name, FormatPart>>;

/** The framing of a request or response. */
export const FRAME: FormatPart = formatPart("frame", "Frame", "");
/** The int32 size of a request or response. */
export const FRAME_SIZE: FormatPart = formatPart("size", "size", "int32", { key: "size", derived: true });

/** The numbers before a message in a log. They identify the message. */
export const PREFIX: FormatPart = formatPart("prefix", "Prefix", "");
/** The parts of a {@link PREFIX}. */
export const PREFIX_FIELDS: Parts<"frameVersion" | "apiKey" | "recordVersion" | "keyType" | "version"> = {
  /** Parts for metadata records. */
  frameVersion: formatPart("value", "frame_version", "uvarint"),
  apiKey: formatPart("value", "api_key", "uvarint"),
  recordVersion: formatPart("value", "version", "uvarint"),
  /** Parts for the keys and values of a coordinator's records. */
  keyType: formatPart("value", "type", "int16"),
  version: formatPart("value", "version", "int16"),
};

/** The version before a message in a bytes field, key or value. */
export const EMBEDDED_VERSION: FormatPart = formatPart("value", "version", "int16", { key: "version" });
/** The version at the start of a control record's key. */
export const CONTROL_KEY_VERSION: FormatPart = formatPart("value", "version", "int16", { key: "version" });
/** The type of a coordinator's record. */
export const KEY_TYPE: FormatPart = formatPart("value", "type", "int16", { key: "type" });
/** The type of a control record. */
export const CONTROL_TYPE: FormatPart = formatPart("value", "type", "int16", { key: "type" });

/** An IP address. */
export const ADDRESS: FormatPart = formatPart("value", "address", "bytes");
/** OpenTelemetry's MetricsData in protobuf. */
export const METRICS: FormatPart = formatPart("value", "content", "bytes");
/** A token of SASL/GSSAPI in ASN.1. */
export const GSSAPI_TOKEN: FormatPart = formatPart("value", "content", "bytes", { secret: true });

type SaslPart =
  | "authzid"
  | "authcid"
  | "password"
  | "gs2Header"
  | "pair"
  | "bearer"
  | "gs2Flag"
  | "username"
  | "nonce"
  | "channelBinding"
  | "salt"
  | "iterations"
  | "proof"
  | "verifier"
  | "error"
  | "extension";

/** The parts of SASL tokens. */
export const SASL: Parts<SaslPart> = {
  authzid: token("authzid"),
  authcid: token("authcid"),
  password: token("password", true),
  gs2Header: token("gs2_header"),
  pair: token("pair"),
  /** The key and value with the bearer token. */
  bearer: token("pair", true),
  gs2Flag: token("gs2_flag"),
  username: token("username"),
  nonce: token("nonce"),
  channelBinding: token("channel_binding"),
  salt: token("salt", true),
  iterations: token("iterations"),
  proof: token("proof", true),
  verifier: token("verifier", true),
  error: token("error"),
  extension: token("extension"),
};

function token(name: string, secret = false): FormatPart {
  return formatPart("value", name, "string", { key: name, secret });
}

/** The root of bytes that contain only record batches. */
export const RECORDS: FormatPart = formatPart("bytes", "Records", "records");

/** The root of a request with an unknown API or version. */
export const UNKNOWN_REQUEST: FormatPart = formatPart("bytes", "Request", "message");
