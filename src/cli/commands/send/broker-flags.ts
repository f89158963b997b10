import { type Command, InvalidArgumentError } from "commander";
import type { ConfigChoice } from "../../../live/client/index.ts";
import { parseDuration } from "../../../traffic/analysis/index.ts";
import { CONNECTION_GROUP } from "../../help.ts";
import type { TlsFlags } from "../tls-flags.ts";

/** The flags that say how to reach a broker. */
export interface BrokerFlags extends TlsFlags, ConfigChoice {
  config?: string;
  sasl?: string;
  user?: string;
  passwordFile?: string;
  tokenFile?: string;
  clientId?: string;
  timeout?: number;
  allowChanges?: boolean;
}

const FLAGS = [
  ["--config <file>", "a Java, kcat, Spring or .env file; flags replace its settings"],
  ["--profile <names>", "Spring's active profiles"],
  ["--config-section <name>", "which client of the file to use"],
  ["--jaas-file <file>", "a JAAS file with the login"],
  ["--tls", "use TLS; each --tls-… implies it"],
  ["--tls-ca <pem>", "the certificates to trust"],
  ["--tls-cert <pem>", "your client certificate"],
  ["--tls-key <pem>", "its private key"],
  ["--tls-server-name <name>", "the name to send and verify"],
  ["--tls-insecure", "accept any certificate"],
  ["--sasl <mechanism>", "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER"],
  ["--user <name>", "the user name"],
  ["--password-file <file>", "a file with the password; or set KWIRE_PASSWORD"],
  ["--token-file <file>", "a file with the OAUTHBEARER token; or set KWIRE_OAUTH_TOKEN"],
  ["--client-id <id>", "kwire by default"],
] as const;

/** Adds the flags for TLS, the login and the timeout. */
export function addBrokerFlags(command: Command): Command {
  command.optionsGroup(CONNECTION_GROUP);
  // In `diagnose`, --client-id is a filter.
  const isNew = (flags: string): boolean => !command.options.some(({ long }) => long === flags.split(" ")[0]);
  for (const [flags, description] of FLAGS) if (isNew(flags)) command.option(flags, description);
  return command
    .option("--timeout <seconds>", "how long to wait for each response; 10 by default", parseSeconds)
    .optionsGroup("Options:");
}

/** Returns the connection flags that a command got, as arguments. None of them is a secret. */
export function givenBrokerFlags(command: Command): string[] {
  return command.options.flatMap((option) => {
    const value =
      option.helpGroupHeading === CONNECTION_GROUP ? command.getOptionValue(option.attributeName()) : undefined;
    if (value === undefined) return [];
    return value === true ? [option.long!] : [option.long!, String(value)];
  });
}

/** Reads the value of `--timeout`. */
export function parseSeconds(text: string): number {
  const seconds = (parseDuration(text, "s") ?? 0) / 1000;
  if (seconds >= 0.001 && seconds <= 86_400) return seconds;
  throw new InvalidArgumentError("expected seconds, such as 30 or 0.5, or a time such as 500ms");
}
