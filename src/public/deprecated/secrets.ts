import type { Span } from "./span.ts";
import { walk } from "./walk.ts";

const SECRET_FIELDS: Readonly<Record<string, readonly string[]>> = {
  SaslAuthenticateRequest: ["AuthBytes"],
  SaslAuthenticateResponse: ["AuthBytes"],
  CreateDelegationTokenResponse: ["Hmac"],
  RenewDelegationTokenRequest: ["Hmac"],
  ExpireDelegationTokenRequest: ["Hmac"],
  DescribeDelegationTokenResponse: ["Tokens.Hmac"],
  DelegationTokenRecord: ["TokenId"],
  AlterUserScramCredentialsRequest: ["Upsertions.Salt", "Upsertions.SaltedPassword"],
  UserScramCredentialRecord: ["Salt", "StoredKey", "ServerKey"],
};
const CONFIG_VALUE = /(?:^|\.)(?:Configs|Configuration|Configurations)\.Value$|^Value$/;
const SECRET_CONFIG = /password|secret|jaas|ssl\.keystore\.key|credential|token/i;

/** @deprecated Internal, with no replacement. */
export type Secret = { start: number; end: number; what: string };

/**
 * @param data whether keys and values of records count too
 * @deprecated Use the workbench to hide data. This function only finds known secrets.
 */
export function secretsIn(root: Span, data: boolean): Secret[] {
  const found: Secret[] = [];
  const above: Span[] = [];
  let message = "";
  walk(root, (span, what, depth) => {
    above[depth] = span;
    if (span.kind === "body") message = span.name;
    const parent = above[depth - 1];
    if (!isSecret(message, span, parent) && !(data && isData(span, parent))) return;
    const start = span.children.find(({ kind }) => kind === "length")?.end ?? span.start + (span.prefix?.size ?? 0);
    if (start < span.end && start >= (found.at(-1)?.end ?? 0)) found.push({ start, end: span.end, what });
  });
  return found;
}

function isSecret(message: string, { secret, schemaPath = "", value }: Span, parent: Span | undefined): boolean {
  if (secret || SECRET_FIELDS[message]?.includes(schemaPath)) return true;
  const isConfig = message.includes("Config") && CONFIG_VALUE.test(schemaPath) && typeof value === "string";
  return isConfig && SECRET_CONFIG.test(String(parent?.children.find(({ name }) => name === "Name")?.value));
}

function isData({ inner, name, type }: Span, parent: Span | undefined): boolean {
  const isInRecord = parent?.kind === "record" || parent?.type === "Message" || parent?.type === "Header";
  return inner !== undefined || (isInRecord && type === "bytes" && (name === "key" || name === "value"));
}

/** @deprecated Internal, with no replacement. */
export function blanked(bytes: Uint8Array, secrets: readonly Secret[]): Uint8Array {
  const copy = new Uint8Array(bytes);
  for (const { start, end } of secrets) copy.fill(0x78, start, end);
  return copy;
}
