import type { Cluster } from "../../kafka/cluster.ts";
import type { TlsBroker } from "./tls-broker.ts";
import type { Trial } from "./trials.ts";

/** A trial as a program in clients/ gets it. */
export interface Job extends Pick<Trial, "role" | "values"> {
  address: string;
  /** Whether the client must get a response from the broker, even if its library can check settings without one. */
  connects: boolean;
}

/** Replaces the placeholders in a trial's values with an account, an address and files that exist. */
export function jobOf({ role, listener, values }: Trial, cluster: Cluster, tlsBroker?: TlsBroker): Job {
  const connects = listener === "privateCa" || listener === "mutual";
  const address = connects ? tlsBroker!.address(listener) : cluster.address(listener);
  const filled = JSON.stringify(values)
    .replaceAll("USER", "alice")
    .replaceAll("PASSWORD", "alice-secret")
    .replaceAll("HOST:PORT", address)
    .replace(/\b(?:ca|client|trusted)\.(?:pem|key|p12)\b/g, (file) => `${tlsBroker!.directory}/${file}`);
  return { role, address, connects, values: JSON.parse(filled) };
}
