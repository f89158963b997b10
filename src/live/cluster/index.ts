/** Reads a cluster with typed, read-only requests. It reconnects, renews logins and respects quotas. @module */

export { BrokerClient } from "./broker-client.ts";
export { type BrokerAccess, ClusterClient } from "./cluster-client.ts";
export { type FetchedPartition, pickVersion, type RequestFields, type ResponseFields } from "./safe-requests.ts";
export { type BrokerSession, openSession } from "./session.ts";
export { MAX_METADATA_MIB, type Reached, surveyBrokers } from "./survey.ts";
