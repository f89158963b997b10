import { X509Certificate } from "node:crypto";
import { KwireError } from "../../core/error/index.ts";

/** What PEM text is read for. */
export type PemKind = "certificate" | "private key" | "revocation list";

const KINDS: Readonly<Record<PemKind, RegExp>> = {
  certificate: /^(?:X509 |TRUSTED )?CERTIFICATE$/,
  "private key": /PRIVATE KEY$/,
  "revocation list": /^X509 CRL$/,
};
const BEGIN = /-----BEGIN ([A-Z\d ]{1,40})-----/g;
/** OpenSSL's older format for encrypted keys has these before the Base64. */
const HEADERS = /^\s*(Proc-Type: 4,ENCRYPTED)\s+(DEK-Info: [\w-]+,[\dA-F]+)/;

/**
 * Returns the blocks of one kind as OpenSSL needs them, however their lines were indented, joined or ended.
 * @throws KwireError `invalid-value` if the text has no such block, or a block is broken
 */
export function cleanPem(text: string, kind: PemKind): string {
  const blocks: string[] = [];
  const fail = (reason: string): KwireError => new KwireError(reason, { code: "invalid-value" });
  for (const { 0: begin, 1: label, index } of text.matchAll(BEGIN)) {
    if (!KINDS[kind].test(label!)) continue;
    const name = `${kind} ${blocks.length + 1}`;
    const start = index + begin.length;
    const end = `-----END ${label}-----`;
    const stop = text.indexOf("-----", start);
    if (stop < 0 || !text.startsWith(end, stop)) throw fail(`${name} is truncated: expected ${end}`);
    const block = [begin, ...linesOf(text.slice(start, stop)), end, ""].join("\n");
    if (kind === "certificate" && !isCertificate(block)) throw fail(`${name} is damaged`);
    blocks.push(block);
  }
  if (blocks.length === 0) throw fail(`expected a ${kind} in PEM format`);
  return blocks.join("");
}

function linesOf(body: string): string[] {
  // Text from JSON or an environment file has its line ends as escapes.
  const text = body.replace(/\\[rn]/g, "\n");
  const [headers = "", type, cipher] = HEADERS.exec(text) ?? [];
  const base64 = text.slice(headers.length).replace(/\s/g, "");
  const lines = base64.match(/.{1,64}/g) ?? [];
  return headers ? [type!, cipher!, "", ...lines] : lines;
}

function isCertificate(block: string): boolean {
  try {
    return new X509Certificate(block).raw.length > 0;
  } catch {
    return false;
  }
}
