import { readPem } from "../../live/client/index.ts";
import type { TapOptions } from "../../live/index.ts";

/** The flags for TLS to a broker. */
export interface TlsFlags {
  tls?: boolean;
  tlsCa?: string;
  tlsCert?: string;
  tlsKey?: string;
  tlsServerName?: string;
  tlsInsecure?: boolean;
}

/** Reads the certificates and the key that the flags name. */
export function tlsSettingsOf(flags: TlsFlags): Extract<TapOptions["tls"], object> {
  return {
    ca: flags.tlsCa && readPem(flags.tlsCa, "trust"),
    cert: flags.tlsCert && readPem(flags.tlsCert, "identity"),
    key: flags.tlsKey && readPem(flags.tlsKey, "identity"),
    serverName: flags.tlsServerName,
    insecure: flags.tlsInsecure,
  };
}
