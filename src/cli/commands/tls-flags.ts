import { type BrokerOptions, readPem, readTrust } from "../../live/client/index.ts";

/** The flags for TLS to a broker. */
export interface TlsFlags {
  tls?: boolean;
  tlsCa?: string;
  tlsCert?: string;
  tlsKey?: string;
  tlsServerName?: string;
  tlsInsecure?: boolean;
}

/** Reads the certificates and the key that the flags name. Returns undefined if no flag asks for TLS. */
export function tlsSettingsOf(flags: TlsFlags): BrokerOptions["tls"] {
  const settings = {
    ca: flags.tlsCa && readTrust(flags.tlsCa),
    cert: flags.tlsCert && readPem(flags.tlsCert, "certificate"),
    key: flags.tlsKey && readPem(flags.tlsKey, "private key"),
    serverName: flags.tlsServerName,
    insecure: flags.tlsInsecure,
  };
  return flags.tls || Object.values(settings).some((value) => value !== undefined) ? settings : undefined;
}
