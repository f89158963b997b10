import type { Value } from "../../core/layout/index.ts";

const DIRECTORY_OF_NODE_2 = "oR1fV2WnQTmDyz4pJ7kB0g";

/** The features that a broker of Kafka 4.4.0 supports. */
const FEATURES: readonly (readonly [name: string, min: number, max: number])[] = [
  ["metadata.version", 7, 33],
  ["kraft.version", 0, 1],
  ["transaction.version", 0, 2],
  ["group.version", 0, 1],
  ["eligible.leader.replicas.version", 0, 1],
  ["share.version", 0, 2],
  ["streams.version", 0, 1],
];

const REQUIRED: readonly (readonly [place: RegExp, value: Value])[] = [
  // A candidate raises its epoch before it asks for votes.
  [/^VoteRequest\..*LastOffsetEpoch$/, 4],
  // Node 1 sends these to node 2, and doesn't name itself as its successor.
  [/^(?:Vote|BeginQuorumEpoch|EndQuorumEpoch)Request\..*(?:Voter|Candidate)DirectoryId$/, DIRECTORY_OF_NODE_2],
  [/^(?:Begin|End)QuorumEpochRequest\..*(?:Voter|Candidate)Id$/, 2],
  [/^EndQuorumEpochRequest\..*PreferredSuccessors$/, [2, 3]],
  // A voter looks the leader's address up by the name of the controller listener.
  [/^(?:Begin|End)QuorumEpochRequest\.LeaderEndpoints\.Name$/, "CONTROLLER"],
  // A node must support each feature at the cluster's level.
  [/^UpdateRaftVoterRequest\..*MaxSupportedVersion$/, 1],
  [
    /^BrokerRegistrationRequest\.Features$/,
    FEATURES.map(([name, min, max]) => ({ name, minSupportedVersion: min, maxSupportedVersion: max })),
  ],
  // A topic has at least one partition.
  [/^CreateTopicsRe\w+\.Topics\.NumPartitions$/, 6],
  // A request may change each user only once.
  [/^AlterUserScramCredentialsRequest\.Deletions\.Name$/, "bob"],
  // A member only sends its topology when it joins, and has each task in one role.
  [/^StreamsGroupHeartbeatRequest\.Topology$/, null],
  [/^StreamsGroupHeartbeatRequest\.(?:Standby|Warmup)Tasks$/, []],
  // A global store needs a processor node, and the sample's nodes are sources.
  [/^StreamsGroupTopologyDescriptionUpdateRequest\..*Stores$/, []],
  [/^StreamsGroupTopologyDescriptionUpdateRequest\..*SinkTopic$/, null],
  // An address is raw bytes.
  [/^EnvelopeRequest\.ClientHostAddress$/, Uint8Array.of(192, 0, 2, 17)],
];

/**
 * Returns the value of a realistic sample where the one that suits the field's name would break a rule of the protocol.
 * @param place a message's name and the path of a field in its schema
 */
export function findRequiredValue(place: string): Value | undefined {
  return structuredClone(REQUIRED.find(([pattern]) => pattern.test(place))?.[1]);
}
