import type { Summary } from "../../traffic/analysis/index.ts";
import type { Diagnosis } from "../diagnosis/index.ts";

/** Whether the records that passed a tap have survived its faults. It is plain data. */
export interface TapReport extends Required<Pick<Diagnosis, "findings" | "notChecked" | "flows">> {
  /**
   * `failed` if records were lost, given up, written twice or reordered. Also if an expectation failed, a group stopped at
   * a fault, or a rule never hit.
   * `unknown` if the tap can't tell, or had nothing to check.
   */
  verdict: "passed" | "failed" | "unknown";
  /** Why it hasn't passed. Empty if it has. */
  reasons: string[];
  /** Warns when an expectation would fail if we counted the records that bypassed the tap. Only set when that happens. */
  warnings?: string[];
  /** `log` if the tap has read the log. With `wire`, the verdict rests on requests and responses alone. */
  basis: "log" | "wire";
  /** A sentence for each thing that the verdict covers. */
  checked: string[];
  /** The result of each expectation, with the numbers that the log shows. */
  expectations: {
    expectation: string;
    verdict: TapReport["verdict"];
    detail: string;
    /** How many committed records reached its outputs during the test, but not through the tap. Absent if it found none. */
    bypassed?: number;
  }[];
  /** A record counts once, however often it was sent. */
  records: {
    /** All that reached the tap. */
    sent: number;
    stored: number;
    /** The producer counts them as written, but the log lacks them. */
    lost: number;
    /** They failed, and haven't been sent again. */
    givenUp: number;
    writtenTwice: number;
    /** They are stored after a record that their producer sent later. */
    reordered: number;
    /** They are stored, but the producer doesn't know. That does no harm by itself. */
    unconfirmed: number;
  };
  /** The rules that weren't removed, with their hits by client. */
  faults: { id: number; rule: string; hits: number; clients: { clientId: string; hits: number }[] }[];
  /** The seed of `chance=` and of random delays. */
  seed: number;
  /** The totals of all exchanges, as in `kwire capture --summary --json`. */
  summary: Summary;
}
