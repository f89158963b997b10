import { groupsOf, type Some } from "../../../../core/collections/index.ts";
import { amountOf, capital, named } from "../../../../core/text/index.ts";
import type { Call } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { theClient } from "../../words.ts";

/** A client writes one topic to several clusters. A consumer only sees the records of one. */
export const twoClusters: Check<Some<Call>[]> = {
  id: "two-clusters",
  find({ calls, cluster, brokers }) {
    const clusterOf = ({ broker }: Call): string | undefined => brokers.all.get(broker)?.metadata?.clusterId;
    const writes = [...calls.all.values()].filter(
      (call) => call.api === "Produce" && cluster.topics.get(call.topic ?? "")?.isShared && clusterOf(call),
    );
    return groupsOf(writes, ({ client, topic }) => `${topic} ${client.key}`)
      .map((own) => groupsOf(own, clusterOf))
      .filter((clusters) => clusters.length > 1);
  },
  describe([clusters], { brokers }) {
    const calls = clusters.slice(0, 4).map(([call]) => call);
    const { client, topic } = calls[0]!;
    const metadata = calls.map(({ broker }) => brokers.all.get(broker)!.metadata!);
    return {
      // In a migration, an application may write to both on purpose.
      isNote: true,
      subjects: [topic, client.name, ...calls.map(({ broker }) => broker)],
      summary: `${capital(theClient(client))} writes ${named("topic", topic!)} to ${clusters.length} clusters`,
      details: calls.map(
        ({ broker, requests }, i) =>
          `Broker ${broker} is in ${named("cluster", metadata[i]!.clusterId!)}, and got ${amountOf(requests.count, "request")}.`,
      ),
      fix: "If that isn't intended, list only brokers of one cluster as the client's bootstrap servers.",
      evidence: metadata.map(({ exchange }) => exchange),
      fields: ["clusterId"],
      picture: {
        title: "Produce requests",
        unit: "count",
        lines: calls.map(({ broker, requests }) => ({ label: broker, points: requests.series.points, fields: [] })),
      },
    };
  },
};
