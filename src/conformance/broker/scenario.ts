import type { ApiName } from "../../core/messages/index.ts";

// biome-ignore lint/suspicious/noExplicitAny: a step covers many versions, and the encoder checks its fields
type AnyValue = any;

/** The values of a request or response, in any version. */
export type Body = Record<string, AnyValue>;

/** The values of a response as text, by their paths. Values that vary are masked. */
export type Rows = Record<string, string>;

/** What the steps of a scenario share. */
export interface ScenarioState {
  /** The name of its topic, group and transactional ID. */
  readonly name: string;
  /** A topic and a group that don't exist. */
  readonly missing: string;
  /** Returns another name for a topic. It is removed afterwards. */
  named(suffix: string): string;
  /** The timestamp of the first record. */
  readonly time: number;
  readonly mayWrite: boolean;
  topicId: string;
  memberId: string;
  secondMemberId: string;
  /** The generation, or the member's epoch. */
  generation: number;
  producerId: bigint;
  producerEpoch: number;
  /** Partition 0, as Metadata describes it. */
  partition?: Body;
  /** Whether a broker that isn't its group's coordinator has accepted a commit. */
  isServedAnywhere?: boolean;
  /** The ID of its fetch session. */
  sessionId?: number;
  /** The time that the broker gave its batch. */
  appendTime?: number;
  /** When an earlier step got its response, by `performance.now`. */
  lastResponseTime?: number;
}

/** Writes a request with its own correlation ID. By default, it is the step's. */
export type MakeFrame = (change?: { api?: ApiName; version?: number; body?: Body; header?: Body }) => Uint8Array;

/** One check: a request, whose response is compared with Kafka's. */
export interface CheckStep {
  name: string;
  api: ApiName;
  /** Has the fields of all versions. Those that a version lacks are dropped. */
  body(state: ScenarioState, version: number): Body;
  /** The first and last version that the step makes sense in. */
  versions?: readonly [first: number, last?: number];
  /** Sends these frames on a new connection instead. The last response is compared. */
  frames?(make: MakeFrame): Uint8Array[];
  /** Sends pieces of this size. */
  split?: number;
  /** Whether the frames change nothing, although kwire doesn't know all their bytes. */
  isProbe?: boolean;
  /** Whether later steps make no sense if this one fails. */
  vital?: boolean;
  /** Whether the step only starts something. It doesn't wait for the response, and isn't a check. */
  background?: boolean;
  /** Repeats the request for a while until this is true, because Kafka does some work after it has responded. */
  until?(response: Body, state: ScenarioState): boolean;
  /** Whether it goes to a broker that isn't the leader or coordinator. A cluster of one broker lacks this check. */
  isMisdirected?: boolean;
  /** Whether Kafka returns an error that elsewhere means that a leader or coordinator is still starting. */
  isRefused?: boolean;
  /** Returns what later steps need. */
  keep?(response: Body): Partial<ScenarioState>;
  /** Reduces the response before it is compared. */
  select?(response: Body, state: ScenarioState): Body;
  /** Returns facts to compare besides the fields. */
  facts?(response: Body, state: ScenarioState): Rows;
  /** Compares only the fields whose paths match. */
  only?: RegExp;
  /** Ends the check before it starts. */
  outcome?: { result: "absent" | "skipped"; reason: string; isIntended?: boolean };
  /** Returns why the check is absent, if earlier steps show that the broker lacks an optional feature. */
  findLack?(state: ScenarioState): string | undefined;
  /** Returns why the check is absent, if the response is legal but doesn't show the behaviour. */
  findExemption?(response: Body, state: ScenarioState): string | undefined;
  /** Whether it also runs if the scenario's topic can't be created. */
  needsNoTopic?: boolean;
  /** The same check with other APIs, for a broker that lacks this one. The first one that it has runs. */
  alternatives?: readonly CheckStep[];
  /** The check and version whose recorded response is right here. Kafka has every API, so no alternative is recorded. */
  recordedAs?: readonly [id: string, version: number];
}

/** Steps that run in order. */
export interface Scenario {
  /** The start of the ID of each check. */
  id: string;
  steps: readonly CheckStep[];
  /** Whether it needs a topic with a partition 0. With `wanted`, it also runs without one. */
  topic?: "needed" | "wanted";
  /** The settings of that topic, apart from the cluster's defaults. */
  settings?: Readonly<Record<string, string>>;
  /** The first suite with this scenario; 1 by default. A released suite gets no new checks. */
  suite?: number;
  /** Whether it takes the lowest version of each API, not the highest. */
  oldest?: boolean;
  /** A feature that must have at least this level. */
  feature?: readonly [name: string, level: number];
  /** Whether Kafka can turn it off, and then returns UNSUPPORTED_VERSION. */
  optional?: boolean;
}

/** Returns a step. */
export function step(name: string, api: ApiName, body: CheckStep["body"], more: Partial<CheckStep> = {}): CheckStep {
  return { name, api, body, ...more };
}
