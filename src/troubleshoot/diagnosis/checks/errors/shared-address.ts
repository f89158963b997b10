import { hasTrait } from "../../../../core/error-traits/index.ts";
import { METADATA_TOPIC } from "../../../../core/protocol/index.ts";
import { listed, quoted } from "../../../../core/text/index.ts";
import { serverSetting } from "../../../advice/index.ts";
import type { ClientFailure } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText } from "../../words.ts";
import { spanOf } from "./failure-span.ts";

/** Several brokers advertise one address, so requests reach the wrong broker. */
export const sharedAddress: Cause<ClientFailure> = {
  id: "shared-address",
  fits: ({ code, api, topic }, { cluster }) =>
    cluster.shared !== undefined && hasTrait(code, "wrongBroker") && api !== "Metadata" && topic !== METADATA_TOPIC,
  keyOf: () => "all",
  describe(failures, ledger) {
    const { cluster } = ledger;
    const { address, nodes, exchange } = cluster.shared!;
    return {
      subjects: [address],
      affects: [
        address,
        ...failures.flatMap(({ broker, client, topic, group }) => [broker, client.name, topic, group]),
      ],
      during: spanOf(failures, ledger),
      summary: `Brokers ${listed(nodes)} ${nodes.length === 2 ? "both" : "all"} advertise ${quoted(address)}, so requests reach the wrong broker`,
      details: [
        "A client must be able to choose the broker that it connects to. A load balancer only works for the first connection.",
        failureText(failures),
      ],
      fix: `Set ${serverSetting("advertised.listeners")} on each broker to a host or a port that leads only to that broker.`,
      evidence: [exchange, ...failures[0].responses.evidence],
      fields: ["host", "errorCode"],
      picture: failurePicture(failures),
    };
  },
};
