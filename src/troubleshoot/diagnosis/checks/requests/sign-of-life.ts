import { mayBe } from "../../../../traffic/analysis/index.ts";
import type { Broker, Ledger } from "../../../ledger/index.ts";

/** Responses that were on their way have arrived by then. */
const SETTLED_SECONDS = 3;
/** A dead broker stays in Metadata this long. It's a little more than the default of `broker.session.timeout.ms`. */
const FENCING_SECONDS = 12;

/** Says how the capture shows that a broker was up after a time. */
export function signOfLife({ address, lastResponse }: Broker, time: number, { brokers }: Ledger): string | undefined {
  if (lastResponse > time + SETTLED_SECONDS) return "The broker still responds on other connections.";
  const isListed = [...brokers.all.values()].some(
    ({ metadata }) =>
      metadata && metadata.time > time + FENCING_SECONDS && metadata.addresses.some((own) => mayBe(own, address)),
  );
  return isListed ? "The other brokers still list this broker in Metadata." : undefined;
}

/** Whether a broker is known to have responded between two times. The ledger keeps only a sample of its responses. */
export function respondedBetween({ slowest }: Broker, from: number, to: number): boolean {
  return slowest.points.some(([time]) => time > from && time < to);
}
