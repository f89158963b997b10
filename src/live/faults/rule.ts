import type { Api } from "../../core/catalog/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import type { Filter, RequestRow } from "../../traffic/analysis/index.ts";
import type { BodyPlan, Cut, Moment, Pause, RuledRequest } from "./fault-plan.ts";
import type { TimeTest } from "./rule-time.ts";
import type { SequenceGuard } from "./sequence-guard.ts";

/** Which requests fail, how, and how often. */
export interface Rule<Kind = FaultKind> {
  text: string;
  /** Undefined means all APIs. */
  apis: readonly Api[] | undefined;
  filter: Filter;
  matches: (row: RequestRow) => boolean;
  isInTime: TimeTest;
  /** Node IDs. */
  brokers: readonly number[] | undefined;
  partitions: readonly number[] | undefined;
  kind: Kind;
  /** The error code, or milliseconds. */
  amount: number;
  /** Each hit gets a random amount up to this one. */
  maxAmount: number;
  when: Moment | undefined;
  level: "top" | "entry" | undefined;
  skip: number;
  times: number;
  every: number;
  /** From 0 to 1. */
  chance: number;
  /** The most hits for each client. If it is set, `skip` and `every` count for each client too. */
  perClient: number | undefined;
  /** A client's first hit comes at this match at the latest. */
  within: number | undefined;
  /** Whether it waits until a consumer has got records. */
  needsWork: boolean;
  /** Whether it only matches writes that continue the sequences of an idempotent producer. */
  needsSequence: boolean;
  /** Whether a ShareFetch or ShareAcknowledge request only matches if it accepts or rejects records. */
  needsAcknowledgement: boolean;
  /** Only members of groups with these protocols match. */
  protocols: readonly string[] | undefined;
  /** Whether a verdict can pass although the rule never hit. */
  isOptional: boolean;
}

/** What a word of a rule does. Each form has an effect, so a kind that does nothing doesn't compile. */
export type FaultKind = BodyKind | LinkKind | OutageKind | StopKind;

/** A kind that `Link` carries out. */
export type LinkKind = PauseKind | CutKind;

/** What the parser needs to know about a kind of fault. */
export interface AnyKind {
  /** The only other words that its rule can have. */
  onlyWith?: readonly string[];
  /** What follows the word and its `=`. */
  value: "none" | "duration" | "error";
  /** Returns why a rule of this kind can't do what it says. */
  objection?(rule: Rule<unknown>): string | undefined;
}

interface TapKind extends AnyKind {
  help: string;
  isOutage?: true;
  stopsProgram?: true;
}

/** Changes the body of a request or response. */
export interface BodyKind extends TapKind {
  link?: undefined;
  /** Returns undefined if the request has no place for the fault. Tells the guard of batches that the broker won't write. */
  plan(rule: Rule, target: RuledRequest, guard: SequenceGuard): BodyPlan | undefined;
  /** Returns the function that changes a Fetch or Metadata response, or undefined if the response doesn't match. */
  planRead(rule: Rule, target: RuledRequest, response: StructValue): (() => StructValue | undefined) | undefined;
}

/** Hits connections, not requests. The tap's server carries it out. */
interface OutageKind extends TapKind {
  value: "none";
  isOutage: true;
  link?: undefined;
  plan?: undefined;
  planRead?: undefined;
}

/** Hits the program, and lets the request pass. It only matches while the program has unfinished input. */
interface StopKind extends TapKind {
  value: "none";
  stopsProgram: true;
  link?: undefined;
  plan?: undefined;
  planRead?: undefined;
}

interface PauseKind extends TapKind {
  value: "duration";
  link: Pause;
  /** Applies if the rule has neither `before` nor `after`. */
  when: Moment;
  /** The field of the response that gets the duration. Responses without it aren't hit. */
  reportsIn?: "throttleTimeMs";
}

interface CutKind extends TapKind {
  value: "none" | "duration";
  link: Cut;
  /** Applies if the rule has neither `before` nor `after`. */
  when: Moment;
  reportsIn?: undefined;
}
