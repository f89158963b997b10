import { encodeUtf8, Reader } from "../../core/wire/index.ts";
import type { GotchaEntry, GotchaExample } from "./gotcha.ts";

const nowhere = (): boolean => false;

/** Returns the first four bytes of another protocol as a number, because Kafka reads them as the size of a frame. */
function sizeOf(what: string, bytes: Uint8Array | string): GotchaExample {
  return { what, code: String(new Reader(typeof bytes === "string" ? encodeUtf8(bytes) : bytes).int32()) };
}

/** Gotchas about huge sizes in logs, which are the first bytes of other protocols. */
export const FOREIGN_GOTCHAS: readonly GotchaEntry[] = [
  {
    id: "size-http",
    title: "A size of 1195725856 is “GET ”",
    text: "Something sends HTTP to a Kafka port, and the broker reads the first four letters as an int32. It logs “Invalid receive (size = 1195725856 larger than 104857600)” and closes the connection. Look for a health check, a browser, or a proxy with the wrong port. If a client reads 1213486160, it got an HTTP response.",
    rule: "types/int32/",
    pages: [],
    reach: "page",
    applies: nowhere,
    examples: () => ["GET ", "POST", "PUT ", "HEAD", "HTTP"].map((text) => sizeOf(`“${text}”`, text)),
  },
  {
    id: "size-tls",
    title: "A size of about 369295617 is a TLS handshake",
    text: "A client with TLS connects to a port without TLS: a handshake starts with `16 03 01`. The fourth byte is the high byte of the handshake's own length, so the number is 369295616 or a little more. The client isn't sending 369 MB. Use the same security protocol for the client and the listener.",
    rule: "types/int32/",
    pages: [],
    reach: "page",
    applies: nowhere,
    examples: () => [
      sizeOf("16 03 01 00, a handshake of less than 256 bytes", Uint8Array.of(0x16, 3, 1, 0)),
      sizeOf("16 03 01 01, less than 512", Uint8Array.of(0x16, 3, 1, 1)),
      sizeOf("16 03 01 02, less than 768", Uint8Array.of(0x16, 3, 1, 2)),
      sizeOf("16 03 01 05, less than 1536", Uint8Array.of(0x16, 3, 1, 5)),
    ],
  },
  {
    id: "size-tls-alert",
    title: "If a client reads a size of 352518912, it got a TLS alert",
    text: "A client without TLS connects to a port with TLS: an alert starts with `15 03 03 00`. Kafka's client has no limit for the size of a response, so it tries to allocate that much memory. If a client runs out of memory (OutOfMemoryError) right after it starts, this is often the reason.",
    rule: "types/int32/",
    pages: [],
    reach: "page",
    applies: nowhere,
    examples: () => [
      sizeOf("15 03 03 00, an alert of TLS 1.2 or 1.3", Uint8Array.of(0x15, 3, 3, 0)),
      sizeOf("15 03 01 00, an alert of TLS 1.0", Uint8Array.of(0x15, 3, 1, 0)),
    ],
  },
  {
    id: "size-other",
    title: "Other huge sizes are often text too",
    text: "If a size is far too large, it may be the first four bytes of another protocol. Write the number in hex and read it as letters. You also see this if a load balancer sends the PROXY protocol to a broker that doesn't expect it.",
    rule: "types/int32/",
    pages: [],
    reach: "page",
    applies: nowhere,
    examples: () => [
      sizeOf("“SSH-”", "SSH-"),
      sizeOf("“PROX”, the PROXY protocol v1", "PROX"),
      sizeOf("0d 0a 0d 0a, the PROXY protocol v2", Uint8Array.of(0x0d, 0x0a, 0x0d, 0x0a)),
      sizeOf("“AMQP”", "AMQP"),
    ],
  },
];
