import type { Catalog, VersionReleases } from "../../core/catalog/index.ts";

type FirstReleases = Readonly<Record<number, string>>;

const CONSUMER_PROTOCOL: FirstReleases = { 0: "0.9.0", 1: "2.4" };
const SUBSCRIPTION_INFO: FirstReleases = { 1: "0.10.0", 2: "0.10.1", 3: "2.0", 4: "2.1", 5: "2.4", 6: "2.5" };
const TRANSACTIONS: FirstReleases = { 0: "0.11.0" };

/**
 * The first release of each version that is older than its message's schema file. APIs are in `early-releases.json`.
 * @source The version constants of `OffsetManager`, `GroupMetadataManager`, `ConsumerProtocol`, `SubscriptionInfo`,
 * `TransactionLog`, `TransactionIndex`, `ProducerStateManager`, `EndTransactionMarker` and `ControlRecordType`
 */
const FIRST_RELEASES: Readonly<Record<string, FirstReleases>> = {
  AbortedTxn: TRANSACTIONS,
  ConsumerProtocolAssignment: CONSUMER_PROTOCOL,
  ConsumerProtocolSubscription: CONSUMER_PROTOCOL,
  ControlRecordTypeSchema: TRANSACTIONS,
  EndTxnMarker: TRANSACTIONS,
  GroupMetadataKey: { 2: "0.9.0" },
  GroupMetadataValue: { 0: "0.9.0", 1: "0.10.1", 2: "2.1", 3: "2.3" },
  LegacyOffsetCommitKey: { 0: "0.8.2" },
  LegacyOffsetCommitValue: { 0: "0.8.2" },
  OffsetCommitKey: { 0: "0.8.2", 1: "0.9.0" },
  OffsetCommitValue: { 0: "0.8.2", 1: "0.9.0", 2: "2.1", 3: "2.1" },
  ProducerSnapshot: { 1: "0.11.0" },
  RequestHeader: { 0: "0.8.0", 1: "0.8.0" },
  ResponseHeader: { 0: "0.8.0" },
  SubscriptionInfo: SUBSCRIPTION_INFO,
  SubscriptionInfoData: SUBSCRIPTION_INFO,
  TransactionLogKey: TRANSACTIONS,
  TransactionLogValue: TRANSACTIONS,
};

/** Returns the releases that use a version of a message, including those that had no schema file for it yet. */
export function findReleases(catalog: Catalog, messageName: string, version: number): VersionReleases | undefined {
  const releases = catalog.releasesOf(messageName, version);
  const first = FIRST_RELEASES[messageName]?.[version];
  return releases && first ? { ...releases, first, stableFrom: first } : releases;
}
