import { defaultCatalog } from "../../core/catalog/index.ts";
import type { BrokerOptions, LoginParts } from "../../live/client/index.ts";
import { Dissector, TopicNames } from "../../traffic/dissect/index.ts";
import { ClusterDirectory, Ledger, probeClientId } from "../ledger/index.ts";
import { Dialer } from "../reach/index.ts";
import { describeGroups, listGroups } from "./ask-groups.ts";
import { askMetadata } from "./ask-partitions.ts";
import { ClusterConnections } from "./cluster-connections.ts";

/**
 * Asks a cluster for the names of its topic IDs and the members of its groups. If it can't be reached, the result says why.
 * @param secrets used if the login lacks them
 * @throws KwireError if the options or their files are wrong
 */
export async function askDirectory(
  broker: BrokerOptions,
  secrets: LoginParts,
): Promise<ClusterDirectory | { failure: string }> {
  const dialer = new Dialer(broker, secrets, undefined);
  const bootstrap = await dialer.bootstrap(probeClientId());
  if (!bootstrap) {
    const { found, status } = await dialer.result();
    return { failure: found[0]?.summary ?? status.text };
  }
  const names = new TopicNames();
  const ledger = new Ledger(defaultCatalog(), names);
  const dissector = new Dissector({ catalog: ledger.catalog, names, onEvent: (event) => ledger.add(event) });
  using connections = new ClusterConnections(bootstrap, dialer, dissector, ledger);
  await askMetadata(connections.any, null);
  if (ledger.probe.brokers.advertised.size === 0) return { failure: `${bootstrap.endpoint.text} sent no Metadata` };
  // Metadata shows an address that leads to another cluster.
  await connections.dial((connection) => askMetadata(connection, []));
  await connections.settle();
  await Promise.all(connections.brokers.map((connection) => listGroups(connection, [])));
  await describeGroups(connections, [...ledger.probe.groups.all.values()]);
  return new ClusterDirectory(ledger.probe);
}
