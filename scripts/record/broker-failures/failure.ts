import type { Broker } from "./broker.ts";

/** One way to make a broker fail or warn. */
export interface BrokerFailure {
  id: string;
  /** What the log must have. Without it, the failure isn't recorded. */
  proof: RegExp;
  /** The entries of level INFO to keep, other than the proof. */
  info?: RegExp;
  /** Causes the failure, and returns the broker that logs it. */
  cause(): Promise<Broker>;
}
