import { type ConfigFile, createExpander, saslUserOf } from "../client/index.ts";

/** A login from a file or the environment. */
export interface RegistryLogin {
  /** `USER:PASSWORD`. */
  login: string | undefined;
  token: string | undefined;
}

/** Start of the keys for a registry. */
export const PREFIX = "schema.registry.";
/** Only a whole user, password or token counts. A real password can have these characters too. */
const PLACEHOLDER = /(?:^|:)\$\{[\w.-]+(?::[^}]*)?\}(?::|$)/;
const REGISTRY_KEY = /^(|.*?\.)(?:schema\.registry\.|basic\.auth\.|bearer\.auth\.)/;

/** The settings for one registry in a client's file. */
export class RegistrySettings {
  /** The file, without what Connect or Spring put before its keys. */
  readonly section: ConfigFile;
  readonly #whole: ConfigFile;
  readonly #origin: string;

  /** A file can have keys behind several prefixes. Those with the registry's URL come first, then plain ones, then the value's. */
  constructor(file: ConfigFile, origin: string) {
    const keys = file.keys.filter((key) => !key.endsWith(`${PREFIX}url`));
    const prefixes = [...new Set(keys.flatMap((key) => REGISTRY_KEY.exec(key)?.[1] ?? []))];
    const prefix =
      prefixes.find((own) => urlIn(file, own, origin)) ??
      prefixes.find((own) => own === "") ??
      prefixes.find((own) => own.includes("value")) ??
      prefixes[0];
    this.section = prefix ? file.section(prefix) : file;
    this.#whole = file;
    this.#origin = origin;
  }

  /** Returns a setting that may begin with `schema.registry.`. Placeholders come from the environment. */
  get(name: string): string | undefined {
    const key = this.section.get(PREFIX + name) ? PREFIX + name : name;
    const written = this.section.get(key);
    if (!written || !PLACEHOLDER.test(written)) return written || undefined;
    const { value, failures } = createExpander([], "spring")({ key, value: written, line: 0 });
    if (failures?.[0]) throw this.section.error(key, failures[0].reason);
    return value;
  }

  /**
   * The login that the file chooses.
   * @source Confluent's `RestService.configure` and its `BasicAuthCredentialProvider`s
   */
  get login(): RegistryLogin {
    const source = this.get("basic.auth.credentials.source")?.toUpperCase();
    const userInfo = (): string | undefined => this.get("basic.auth.user.info");
    if (source === "SASL_INHERIT")
      return { login: saslUserOf(this.section) ?? saslUserOf(this.#whole), token: undefined };
    if (source === "USER_INFO" && userInfo()) return { login: userInfo(), token: undefined };
    const url = source === "URL" ? urlIn(this.section, "", this.#origin) : undefined;
    if (url?.username) return { login: loginIn(url), token: undefined };
    return { login: userInfo(), token: this.get("bearer.auth.token") };
  }
}

/** Splits a list of URLs. A password can have a comma too. */
export function splitUrls(list: string): string[] {
  return list.split(/,(?=\s*https?:\/\/)/i).map((url) => url.trim());
}

/** Returns the `USER:PASSWORD` of a URL. */
export function loginIn({ username, password }: URL): string | undefined {
  return username === "" ? undefined : `${decoded(username)}:${decoded(password)}`;
}

/** Finds a server in `schema.registry.url`. That may have a variable without a value, which isn't an error here. */
function urlIn(file: ConfigFile, prefix: string, origin: string): URL | undefined {
  return splitUrls(file.resolve(`${prefix}${PREFIX}url`)?.text ?? "")
    .flatMap((text) => (URL.canParse(text) ? new URL(text) : []))
    .find((url) => url.origin === origin);
}

/** People leave a lone percent sign in a password as it is. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
