import { KwireError } from "../../core/error/index.ts";
import { ConfigFile, tlsOfSection } from "../client/index.ts";
import { secureOptionsOf } from "../net/index.ts";
import { loginIn, PREFIX, type RegistryLogin, RegistrySettings, splitUrls } from "./registry-settings.ts";

/** Where a registry is, and how to log in. It is plain data. */
export interface RegistryTarget {
  /** Without a login, and with a slash at its end. */
  url: string;
  headers: Record<string, string>;
  /** Options for Node's `https`. */
  tls: object;
  anyHost: boolean;
}

/**
 * Reads the addresses of a registry's servers, and their logins. The login in an address comes first, then that of the
 * file, then that of the environment.
 * @param addresses one URL, or several with commas
 * @param config the path of a client's settings
 * @throws KwireError `usage` or `file`
 */
export function registryTargetsOf(
  addresses: string,
  config: string | undefined,
  given: RegistryLogin,
): RegistryTarget[] {
  const urls = splitUrls(addresses).map(urlOf);
  const file = config === undefined ? undefined : new ConfigFile(config);
  return urls.map((url) => targetOf(url, file && new RegistrySettings(file, url.origin), given));
}

function urlOf(address: string): URL {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  // The address isn't quoted, because it may have a password.
  if (url?.search !== "" || url.hash !== "" || url.pathname.includes("@")) {
    const hint = address.includes("@") ? "in a password, write / as %2F, ? as %3F and # as %23" : undefined;
    throw new KwireError("expected a URL such as http://localhost:8081", {
      code: "usage",
      location: "--registry",
      hint,
    });
  }
  return url;
}

function targetOf(url: URL, settings: RegistrySettings | undefined, given: RegistryLogin): RegistryTarget {
  const headers = {
    Accept: "application/vnd.schemaregistry.v1+json, application/json",
    Authorization:
      authorizationOf({ login: loginIn(url), token: undefined }) ??
      (settings && authorizationOf(settings.login)) ??
      authorizationOf(given),
    "target-sr-cluster": settings?.get("bearer.auth.logical.cluster"),
    "Confluent-Identity-Pool-Id": settings?.get("bearer.auth.identity.pool.id"),
  };
  const tls = settings && url.protocol === "https:" ? tlsOfSection(settings.section, PREFIX) : undefined;
  return {
    url: `${url.origin}${url.pathname.replace(/\/$/, "")}/`,
    headers: Object.fromEntries(Object.entries(headers).filter((entry): entry is [string, string] => !!entry[1])),
    tls: tls ? { ...secureOptionsOf(tls), rejectUnauthorized: !tls.insecure } : {},
    anyHost: tls?.anyHost ?? false,
  };
}

function authorizationOf({ login, token }: RegistryLogin): string | undefined {
  if (token) return `Bearer ${token.trim()}`;
  return login ? `Basic ${Buffer.from(login).toString("base64")}` : undefined;
}
