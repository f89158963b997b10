import { KwireError } from "../../../core/error/index.ts";
import {
  type BrokerOptions,
  type BrokerTarget,
  type LoginParts,
  readText,
  targetOf,
} from "../../../live/client/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { tlsSettingsOf } from "../tls-flags.ts";
import type { BrokerFlags } from "./broker-flags.ts";

/** Reads the files that the flags name, and the secrets in the environment. */
export function targetOfFlags(to: string | undefined, flags: BrokerFlags, terminal: Terminal): BrokerTarget {
  const { broker, secrets } = optionsOfFlags(to, flags);
  return targetOf(broker, secrets, (line) => terminal.note(line));
}

/** Like {@link targetOfFlags}, but the file of `--config` isn't read yet. */
export function optionsOfFlags(
  to: string | undefined,
  flags: BrokerFlags,
): { broker: BrokerOptions; secrets: LoginParts } {
  const sasl = {
    mechanism: flags.sasl,
    username: flags.user,
    password: flags.passwordFile && readPassword(flags.passwordFile),
    token: flags.tokenFile && readToken(flags.tokenFile),
  };
  const broker = {
    to,
    configFile: flags.config,
    profile: flags.profile,
    configSection: flags.configSection,
    jaasFile: flags.jaasFile,
    tls: tlsSettingsOf(flags),
    sasl: Object.values(sasl).some((value) => value !== undefined) ? sasl : undefined,
    write: flags.allowChanges,
    clientId: flags.clientId,
    timeoutMs: flags.timeout && Math.round(flags.timeout * 1000),
  };
  return { broker, secrets: { password: process.env.KWIRE_PASSWORD, token: process.env.KWIRE_OAUTH_TOKEN?.trim() } };
}

/** Drops the line ends around a password. Spaces can be part of it. */
function readPassword(path: string): string {
  return readText(path).replace(/^[\r\n]+|(?<![\r\n])[\r\n]+$/g, "");
}

function readToken(location: string): string {
  const token = readText(location).trim();
  if (token) return token;
  throw new KwireError("expected a token, got an empty file", { code: "usage", location });
}
