import type { WrittenFinding } from "../../../../../src/troubleshoot/diagnosis/index.ts";

/** The result of a row, or of an expectation. */
export type Result = "passed" | "failed" | "unknown";

/** A verdict as the tap sends it to the page. Code in its sentences is in backticks. */
export interface ShownVerdict {
  title: string;
  verdict: Result | "untested";
  /** Whether the plan says anything about the result. */
  hasAssertion: boolean;
  /** Whether the tap has tried to read the log for it. */
  isFinal: boolean;
  basis: "log" | "wire";
  /** They go right under the title, also after a pass. */
  warnings: string[];
  reasons: string[];
  rows: { kind: "topic" | "group"; name: string; verdict: Result; detail: string }[];
  checked: string[];
  /** What it hasn't checked. */
  limits: string[];
  expectations: { expectation: string; verdict: Result; detail: string }[];
  faults: { rule: string; hits: number; clients: { clientId: string; hits: number }[]; removed?: true }[];
  /** Only those that the diagnosis doesn't have. */
  findings: WrittenFinding[];
}

/** The tap's newest verdict, and what has happened since. */
export interface VerdictNews {
  /** 0 if the current test has no verdict yet. */
  number: number;
  laterExchanges: number;
  /** Whether the rules or their hits have changed. */
  hasOtherFaults: boolean;
  /** Missing if the page has it. */
  shown?: ShownVerdict;
}
