import type { LoginParts } from "../login.ts";
import type { ConfigFile } from "./config-file.ts";
import { listUnappliedSettings } from "./other-sources.ts";
import type { UnusedSetting } from "./unused.ts";

/** Why kwire doesn't send a file's login. */
export interface WithheldLogin {
  reason: "tls" | "mechanism" | "replaced";
  /** The key, variable or file that kwire didn't apply. */
  source: string;
}

/** The login that kwire would send. */
interface PlannedLogin {
  parts: LoginParts;
  /** The parts that the user gave apart from the file. */
  given: LoginParts;
  /** What turns TLS on. */
  tlsFrom: "file" | "options" | undefined;
}

/** What to do about each reason. */
export const WITHHELD_HINTS: Readonly<Record<WithheldLogin["reason"], string>> = {
  tls: "Add --tls. To log in without TLS anyway, use flags instead of --config: --to, --sasl, --user and --password-file. If that setting is for another profile, name yours with --profile.",
  mechanism: "Add --sasl with the mechanism that your application uses.",
  replaced: "To choose the login yourself, add --user and --password-file, or --token-file.",
};

/** Says in one sentence why kwire doesn't log in. */
export function describeWithheldLogin({ reason, source }: WithheldLogin): string {
  return {
    tls: `kwire doesn't log in without TLS, because ${source} could turn TLS on`,
    mechanism: `kwire doesn't log in with PLAIN, because ${source} could choose another mechanism`,
    replaced: `kwire doesn't send the file's login, because ${source} could replace it`,
  }[reason];
}

/** Finds a setting with which the file's application could protect the login better, or send another one. */
export function findWithheldLogin(
  file: ConfigFile,
  { parts, given, tlsFrom }: PlannedLogin,
): WithheldLogin | undefined {
  const settings = listUnappliedSettings(file);
  const find = (
    reason: WithheldLogin["reason"],
    counts: (setting: UnusedSetting) => unknown,
  ): WithheldLogin | undefined => {
    const setting = settings.find(counts);
    return setting && { reason, source: setting.name };
  };
  const hasFilesPlain = !given.mechanism && parts.mechanism?.toUpperCase() === "PLAIN";
  const hasFilesSecret = !given.password && !given.token;
  const isFollowed = ({ tls, explains, avoidsPlain }: UnusedSetting): boolean =>
    tlsFrom === "options" && tls === "switch" && explains === "security" && !avoidsPlain;
  return (
    find("tls", ({ tls }) => !tlsFrom && (tls === "switch" || (tls === "option" && !file.statesProtocol))) ??
    find("replaced", (setting) => hasFilesSecret && setting.replacesLogin && !isFollowed(setting)) ??
    find("mechanism", ({ avoidsPlain }) => hasFilesPlain && avoidsPlain)
  );
}
