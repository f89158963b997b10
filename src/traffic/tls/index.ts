/** Decrypts TLS connections with a key log. Knows nothing about Kafka. @module */

export { loadCiphers } from "./ciphers.ts";
export { KeyLog, MAX_KEY_LOG_BYTES } from "./key-log.ts";
export { type TlsOutcome, TlsReader } from "./tls-reader.ts";
