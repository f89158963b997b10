import { requests } from "../../src/core/messages/index.ts";
import { Cluster, until } from "../../test/e2e/kafka/cluster.ts";
import { ask } from "../../test/troubleshoot/tap/sockets.ts";

const DEFAULT_TRANSACTION_VERSION = 2;
const SAFE_DOWNGRADE = 2;

/** One cluster for each `transaction.version`, so that rows can run side by side. Node 3 of each is down. */
export class Clusters implements AsyncDisposable {
  readonly #started = new Map<number, Promise<Cluster>>();
  readonly #cleanup = new AsyncDisposableStack();

  /** Starts the cluster at its first use. */
  get(transactionVersion: number = DEFAULT_TRANSACTION_VERSION): Promise<Cluster> {
    const cluster = this.#started.get(transactionVersion) ?? this.#start(transactionVersion);
    this.#started.set(transactionVersion, cluster);
    return cluster;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#cleanup.disposeAsync();
  }

  async #start(transactionVersion: number): Promise<Cluster> {
    const cluster = this.#cleanup.use(new Cluster());
    // `moveLeader` moves two partitions.
    await cluster.startThree(["offsets.topic.num.partitions=2"]);
    await cluster.kill(3);
    await until("node 3 to leave", async () => {
      const { brokers } = await ask(cluster.address(), requests.Metadata(12), {});
      return brokers.length === 2;
    });
    if (transactionVersion < DEFAULT_TRANSACTION_VERSION) await lowerTransactionVersion(cluster, transactionVersion);
    return cluster;
  }
}

async function lowerTransactionVersion(cluster: Cluster, level: number): Promise<void> {
  const feature = "transaction.version";
  const featureUpdates = [{ feature, maxVersionLevel: level, upgradeType: SAFE_DOWNGRADE }];
  await ask(cluster.address(), requests.UpdateFeatures(1), { featureUpdates });
  const software = { clientSoftwareName: "kwire", clientSoftwareVersion: "1" };
  for (const node of [1, 2])
    await until(`${feature} ${level}`, async () => {
      const { finalizedFeatures } = await ask(cluster.address("plain", node), requests.ApiVersions(4), software);
      return finalizedFeatures.some(({ name, maxVersionLevel }) => name === feature && maxVersionLevel === level);
    });
}
