import { KwireError } from "../../../core/error/index.ts";
import { readPem } from "../../../live/client/index.ts";
import type { TapOptions } from "../../../live/index.ts";
import type { Filter } from "../../../traffic/analysis/index.ts";

/** The flags of `kwire tap`. */
export interface TapFlags extends Filter {
  to: string;
  listen: string;
  advertise?: string;
  brokerPort?: string[];
  dial?: string[];
  fault?: string[];
  control?: number;
  tls?: boolean;
  tlsCa?: string;
  tlsCert?: string;
  tlsKey?: string;
  tlsServerName?: string;
  tlsInsecure?: boolean;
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
  const identity = (path: string | undefined): string | undefined => path && readPem(path, "identity");
  const tls = {
    ca: flags.tlsCa && readPem(flags.tlsCa, "trust"),
    cert: identity(flags.tlsCert),
    key: identity(flags.tlsKey),
    serverName: flags.tlsServerName,
    insecure: flags.tlsInsecure,
  };
  const [cert = "", key = ""] = [identity(flags.listenCert), identity(flags.listenKey)];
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
