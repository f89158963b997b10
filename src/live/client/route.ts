import type { TlsSettings } from "../net/index.ts";
import { ConfigFile } from "./config/config-file.ts";
import { serversOf } from "./config/config-servers.ts";
import { tlsOfConfig } from "./config/config-tls.ts";

/** Where a cluster is, and the TLS to it. */
export interface Route {
  /** `HOST:PORT`, or several with commas. */
  to: string | undefined;
  tls: TlsSettings | undefined;
}

/**
 * Fills in a route from a file of settings. The file's login isn't read.
 * @param config the file, or its path
 * @throws KwireError `file`
 */
export function routeOf(given: Route, config: ConfigFile | string | undefined): Route {
  const file = typeof config === "string" ? new ConfigFile(config) : config;
  return file ? { to: given.to ?? serversOf(file), tls: tlsOfConfig(file, given.tls) } : given;
}
