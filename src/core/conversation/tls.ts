import { decodeUtf8 } from "../wire/index.ts";

/** Names the message in a TLS record. */
export function tlsMessage(bytes: Uint8Array): string {
  switch (bytes[0]) {
    case 0x14:
      return "a TLS ChangeCipherSpec message";
    case 0x15:
      return "a TLS alert";
    case 0x17:
      return "TLS application data";
    default:
      return bytes[5] === 2 ? "a TLS ServerHello" : "a TLS ClientHello";
  }
}

/** Says which side speaks TLS, and what to change. Only clients send a ClientHello, and it is the first message. */
export function tlsAdvice(bytes: Uint8Array): string {
  if (bytes[0] === 0x16 && bytes[5] !== 2)
    return "The client speaks TLS, but this port doesn't. Connect to a TLS listener, or set the client's security.protocol to PLAINTEXT or SASL_PLAINTEXT.";
  return "The server speaks TLS, but the client doesn't. Set the client's security.protocol to SSL or SASL_SSL, or connect to a plaintext listener.";
}

const ALERTS: Readonly<Record<number, string>> = {
  0: "close_notify",
  10: "unexpected_message",
  20: "bad_record_mac",
  40: "handshake_failure",
  42: "bad_certificate",
  45: "certificate_expired",
  46: "certificate_unknown",
  48: "unknown_ca",
  70: "protocol_version",
  80: "internal_error",
  112: "unrecognized_name",
  116: "certificate_required",
};

/** Describes a TLS record: type, version and length, and the alert or the server name. */
export function tlsDetails(bytes: Uint8Array): string {
  const version = bytes[2] === 0 ? "SSL 3.0" : `TLS 1.${bytes[2]! - 1}`;
  const head = `record type ${bytes[0]}, version ${bytes[1]}.${bytes[2]} (${version})`;
  const length = bytes.length >= 5 ? `, ${(bytes[3]! << 8) | bytes[4]!} bytes` : "";
  if (bytes[0] === 0x15 && bytes.length >= 7)
    return `${head}${length}; ${bytes[5] === 2 ? "fatal" : "warning"}: ${ALERTS[bytes[6]!] ?? bytes[6]}`;
  const name = bytes[0] === 0x16 ? serverName(bytes) : undefined;
  return `${head}${length}${name ? `; it asks for ${name}` : ""}`;
}

/** Returns the server name of a ClientHello, unless it has other characters than names have. */
function serverName(bytes: Uint8Array): string | undefined {
  if (bytes[5] !== 1) return undefined;
  const int16 = (at: number): number => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0);
  let at = 5 + 4 + 2 + 32;
  at += 1 + (bytes[at] ?? 0);
  at += 2 + int16(at);
  at += 1 + (bytes[at] ?? 0);
  const end = Math.min(bytes.length, at + 2 + int16(at));
  for (at += 2; at + 4 <= end; at += 4 + int16(at + 2)) {
    if (int16(at) !== 0) continue;
    const size = int16(at + 7);
    const { text } = decodeUtf8(bytes.subarray(at + 9, at + 9 + size));
    return /^[\w.-]{1,255}$/.test(text) && at + 9 + size <= bytes.length ? text : undefined;
  }
  return undefined;
}
