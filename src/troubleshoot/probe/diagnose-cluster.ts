import { checkKeys, KwireError } from "../../core/error/index.ts";
import type { BrokerOptions } from "../../live/client/index.ts";
import { type Diagnosis, toDiagnosis } from "../diagnosis/index.ts";
import { probeCluster } from "./probe-cluster.ts";

/** How to reach a cluster, and what to look at. */
export interface ClusterOptions extends Omit<BrokerOptions, "write" | "clientId"> {
  /** Without topics and groups, all that the user may see is checked. */
  topics?: readonly string[] | undefined;
  groups?: readonly string[] | undefined;
  /** How long to watch groups. 15,000 by default. With 0, there is one sample. */
  watchMs?: number | undefined;
  /** Ends it early. The result then has what is known. */
  signal?: AbortSignal | undefined;
}

const MAX_WATCH_MS = 86_400_000;

/**
 * Asks a cluster what is wrong: with the connection, the user's rights, the groups and the brokers. It changes nothing there.
 *
 *     const { findings } = await diagnoseCluster({ configFile: "client.properties", groups: ["billing"] });
 *
 * @throws KwireError if an option or a file is wrong. A connection that fails is a finding.
 */
export async function diagnoseCluster(options: ClusterOptions): Promise<Diagnosis> {
  // A misspelled `tls` would send the password in plaintext.
  checkKeys(options, [
    "to",
    "configFile",
    "profile",
    "configSection",
    "jaasFile",
    "tls",
    "sasl",
    "timeoutMs",
    "topics",
    "groups",
    "watchMs",
    "signal",
  ]);
  const { topics = [], groups = [], watchMs, signal, ...broker } = options;
  if (watchMs !== undefined && !(watchMs >= 0 && watchMs <= MAX_WATCH_MS))
    throw new KwireError(`expected 0 to ${MAX_WATCH_MS}, got ${watchMs}`, {
      code: "invalid-value",
      location: "watchMs",
    });
  for (const [location, names] of Object.entries({ topics, groups }))
    if (!Array.isArray(names) || names.some((name) => typeof name !== "string"))
      throw new KwireError("expected a list of names", { code: "invalid-value", location });
  return toDiagnosis(await probeCluster({ broker, topics, groups, seconds: watchMs && watchMs / 1000, signal }));
}
