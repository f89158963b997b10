/** Reads a cluster with typed requests that change nothing. It outlasts closes, expired logins and quotas. @module */

export { BrokerClient } from "./broker-client.ts";
export { type ClusterAccess, ClusterClient } from "./cluster-client.ts";
export { type FetchedPartition, pickVersion, type ReadRequest, type ReadResponse } from "./safe-requests.ts";
export { openSession, type Session } from "./session.ts";
export { MAX_METADATA_MIB, type Reached, surveyBrokers } from "./survey.ts";
