import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";

/** A `consumer_byte_rate`. */
export interface FetchQuota {
  /** A user, a client ID, or both. A name of null is the default. */
  entity: readonly { entityType: string; entityName: string | null }[];
  bytesPerSecond: number;
}

const MAX_QUOTAS = 20_000;

/** Returns the quotas for consumers, if the exchange describes quotas. */
export function readFetchQuotas(exchange: Exchange): FetchQuota[] | undefined {
  const entries = bodiesOf(exchange, "DescribeClientQuotas").response?.entries?.slice(0, MAX_QUOTAS);
  return entries?.flatMap(({ entity, values }) =>
    values.filter(({ key }) => key === "consumer_byte_rate").map(({ value }) => ({ entity, bytesPerSecond: value })),
  );
}
