import { KwireError } from "../../../core/error/index.ts";
import { readPem } from "../../../live/client/index.ts";
import type { TapOptions } from "../../../live/index.ts";
import type { Filter } from "../../../traffic/analysis/index.ts";
import { type TlsFlags, tlsSettingsOf } from "../tls-flags.ts";

/** The flags of `kwire tap`. */
export interface TapFlags extends Filter, TlsFlags {
  to: string;
  listen: string;
  advertise?: string;
  brokerPort?: string[];
  dial?: string[];
  fault?: string[];
  control?: number;
  listenCert?: string;
  listenKey?: string;
  quiet?: boolean;
  ndjson?: boolean;
  ui?: number | true;
  open: boolean;
  write?: string;
  showSecrets?: boolean;
}

/** Reads the files and pairs that the flags name. */
export function tapOptionsOf(flags: TapFlags): TapOptions {
  const tls = tlsSettingsOf(flags);
  const [cert = "", key = ""] = [flags.listenCert, flags.listenKey].map((path) => path && readPem(path, "identity"));
  const ports = pairsOf(flags.brokerPort, /^(\d+)=(\d+)$/, "--broker-port", "NODE_ID=PORT");
  return {
    to: flags.to,
    listen: flags.listen,
    advertise: flags.advertise,
    brokerPorts: Object.fromEntries(ports.map(([id, port]) => [Number(id), Number(port)])),
    dial: Object.fromEntries(pairsOf(flags.dial, /^([^=]+)=([^=]+)$/, "--dial", "HOST:PORT=HOST:PORT")),
    tls: flags.tls || Object.values(tls).some(Boolean) ? tls : undefined,
    listenTls: cert || key ? { cert, key } : undefined,
    faults: flags.fault,
  };
}

function pairsOf(texts: string[] | undefined, pattern: RegExp, location: string, form: string): [string, string][] {
  return (texts ?? []).map((text) => {
    const [, key, value] = pattern.exec(text) ?? [];
    if (key && value) return [key, value];
    throw new KwireError(`expected ${form}, got ${JSON.stringify(text)}`, { code: "usage", location });
  });
}
