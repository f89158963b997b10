import { readText, type Target, targetOf } from "../../../live/client/index.ts";
import { tlsSettingsOf } from "../tls-flags.ts";
import type { BrokerFlags } from "./broker-flags.ts";

/** Reads the files that the flags name, and the secrets in the environment. */
export function targetOfFlags(to: string | undefined, flags: BrokerFlags): Target {
  const tls = tlsSettingsOf(flags);
  const sasl = {
    mechanism: flags.sasl,
    username: flags.user,
    password: flags.passwordFile && readText(flags.passwordFile),
    token: flags.tokenFile && readText(flags.tokenFile).trim(),
  };
  const isGiven = (settings: object): boolean => Object.values(settings).some((value) => value !== undefined);
  const options = {
    to,
    configFile: flags.config,
    tls: flags.tls || isGiven(tls) ? tls : undefined,
    sasl: isGiven(sasl) ? sasl : undefined,
    write: flags.write,
    clientId: flags.clientId,
    timeoutMs: flags.timeout && Math.round(flags.timeout * 1000),
  };
  return targetOf(options, { password: process.env.KWIRE_PASSWORD, token: process.env.KWIRE_OAUTH_TOKEN });
}
