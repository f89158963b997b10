import { decodeUtf8, toHex } from "../wire/index.ts";
import { tlsAdvice, tlsDetails, tlsMessage } from "./tls.ts";

/** Bytes of another protocol. */
export interface Foreign {
  /** Description: `a TLS ClientHello`. */
  what: string;
  /** Evidence for it. */
  why: string;
  /** Advice if they came to a Kafka port. */
  advice: string;
  isTls?: boolean | undefined;
}

/** Start of another protocol, as hex or as text. */
interface Signature {
  begins: { hex: RegExp } | { text: RegExp };
  what: string | ((bytes: Uint8Array) => string);
  why?: string | ((bytes: Uint8Array) => string);
  advice: string | ((bytes: Uint8Array) => string);
  isTls?: boolean;
}

/** No signature needs more bytes. */
const SIGNATURE_BYTES = 21;
/** The most bytes that a description quotes. */
export const FOREIGN_BYTES = 80;

/** Brokers before Kafka 4 accept this as the start of a connection. */
export const KERBEROS_TOKEN = "a Kerberos token (GSSAPI)";

const OTHER_PORT = "Check the host and port of this connection: the other side doesn't use the Kafka protocol.";
const NO_PROXY_HEADER = "Turn off the PROXY protocol in the load balancer: brokers can't read it.";

/**
 * Protocols that people meet on Kafka ports. Most are known by their first four bytes, which Kafka reads as the size of a
 * frame, so that logs have them as a number.
 */
const SIGNATURES: readonly Signature[] = [
  {
    begins: { hex: /^1[4-7]030[0-4]/ },
    what: tlsMessage,
    why: tlsDetails,
    advice: tlsAdvice,
    isTls: true,
  },
  {
    begins: { text: /^(?:GET |HEAD|POST|PUT |DELE|OPTI|PATC|CONN|TRAC|PRI )/ },
    what: "an HTTP request",
    advice: "Check the port of the browser, health check or metrics scraper that connects to Kafka.",
  },
  {
    begins: { text: /^HTTP/ },
    what: "an HTTP response",
    advice: "Check the host and port that your Kafka client connects to: a web server or an HTTP proxy listens there.",
  },
  { begins: { text: /^PROX/ }, what: "a PROXY protocol header, version 1", advice: NO_PROXY_HEADER },
  {
    begins: { hex: /^0d0a0d0a/ },
    what: "a PROXY protocol header, version 2",
    why: "it begins with 0d 0a 0d 0a",
    advice: NO_PROXY_HEADER,
  },
  {
    begins: { hex: /^fff4fffd/ },
    what: "a telnet interrupt",
    why: "telnet sends ff f4 ff fd for Ctrl-C",
    advice: "Somebody tested the port with telnet. You can ignore this.",
  },
  { begins: { text: /^SSH-/ }, what: "an SSH banner", advice: OTHER_PORT },
  { begins: { text: /^\*\d+\r/ }, what: "a Redis command", advice: OTHER_PORT },
  {
    begins: { hex: /^0000000804d2162f/ },
    what: "a PostgreSQL SSLRequest",
    why: "a size of 8 and the code 80877103",
    advice: OTHER_PORT,
  },
  {
    // An ASN.1 tag and length, then the identifier of Kerberos or SPNEGO.
    begins: { hex: /^(?:.{8})?60(?:..){1,5}06(?:092a864886f712010202|062b0601050502)/ },
    what: KERBEROS_TOKEN,
    why: "it has the object identifier of Kerberos or SPNEGO",
    advice: "Send the token inside a SaslAuthenticate request, or without a header after SaslHandshake v0.",
  },
];

/** Recognizes another protocol by its first bytes, 3 at least. Returns undefined for any other bytes. */
export function recognizeForeign(bytes: Uint8Array): Foreign | undefined {
  const start = bytes.subarray(0, SIGNATURE_BYTES);
  const hex = toHex(start);
  // This runs for many packets of a capture, and decoding invalid UTF-8 is slow.
  const text: string = Reflect.apply(String.fromCharCode, undefined, start);
  const found = SIGNATURES.find(({ begins }) => ("hex" in begins ? begins.hex.test(hex) : begins.text.test(text)));
  if (!found) return undefined;
  const { what, why = firstLine, advice, isTls } = found;
  return {
    what: typeof what === "string" ? what : what(bytes),
    why: typeof why === "string" ? why : why(bytes),
    advice: typeof advice === "string" ? advice : advice(bytes),
    isTls,
  };
}

function firstLine(bytes: Uint8Array): string {
  const [line = ""] = decodeUtf8(bytes.subarray(0, FOREIGN_BYTES)).text.split(/[\r\n]/, 1);
  return `it begins with ${JSON.stringify(line)}`;
}
