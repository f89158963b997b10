import { readFileSync, statSync } from "node:fs";
import { KwireError } from "../../../core/error/index.ts";
import type { TapOptions } from "../../../live/index.ts";
import type { Filter } from "../../../traffic/analysis/index.ts";

const MAX_PEM_BYTES = 4 << 20;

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
  const tls = {
    ca: readPem(flags.tlsCa),
    cert: readPem(flags.tlsCert),
    key: readPem(flags.tlsKey),
    serverName: flags.tlsServerName,
    insecure: flags.tlsInsecure,
  };
  const [cert = "", key = ""] = [readPem(flags.listenCert), readPem(flags.listenKey)];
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

function readPem(path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  let text = "";
  try {
    const stats = statSync(path);
    if (stats.size <= MAX_PEM_BYTES && !stats.isCharacterDevice()) text = readFileSync(path, "utf8");
  } catch (cause) {
    throw new KwireError(`cannot read the file (${(cause as NodeJS.ErrnoException).code})`, {
      code: "file",
      location: path,
      cause,
    });
  }
  if (text.includes("-----BEGIN ")) return text;
  throw new KwireError("expected a certificate or key in PEM format", { code: "file", location: path });
}
