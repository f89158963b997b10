import { METADATA_TOPIC } from "../../../core/protocol/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";

const ELECTION_APIS = ["Vote", "BeginQuorumEpoch", "EndQuorumEpoch"] as const;

/** What the traffic shows of the controllers' elections. */
export class SeenQuorum {
  /** The APIs of the requests that belong to an election, and of the responses that name no leader. */
  readonly electionApis: Set<string> = new Set();
  /** The leader in the latest response that has that field, or -1. */
  leaderId: number | undefined;

  add(exchange: Exchange): void {
    const leaderId = quorumLeaderIn(exchange);
    this.leaderId = leaderId ?? this.leaderId;
    if (leaderId === -1 || ELECTION_APIS.some((api) => api === exchange.apiName))
      this.electionApis.add(exchange.apiName!);
  }
}

/**
 * Returns the leader that a controller's response names, or -1 if it knows none. Undefined if the response doesn't say.
 * DescribeQuorum doesn't count, because with an error its `LeaderId` is always 0.
 * @source Kafka 4.4.0, `KafkaRaftClient`, `DescribeQuorumResponse.singletonErrorResponse`
 */
export function quorumLeaderIn(exchange: Exchange): number | undefined {
  if (exchange.topics[0] !== METADATA_TOPIC || exchange.flaws.length > 0) return undefined;
  const electionApi = ELECTION_APIS.find((api) => api === exchange.apiName);
  const leader =
    bodiesOf(exchange, "Fetch").response?.responses[0]?.partitions[0]?.currentLeader ??
    bodiesOf(exchange, "FetchSnapshot").response?.topics[0]?.partitions[0]?.currentLeader ??
    (electionApi && bodiesOf(exchange, electionApi).response?.topics[0]?.partitions[0]);
  // A controller always has an epoch. Without one, the fields only have their defaults.
  return leader && leader.leaderEpoch >= 0 ? leader.leaderId : undefined;
}
