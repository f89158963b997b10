import type { Api } from "../../core/catalog/index.ts";
import type { StructLayout, StructValue } from "../../core/layout/index.ts";
import type { TopicNames } from "../../traffic/dissect/index.ts";

/** A request that rules look at. */
export interface RuledRequest {
  api: Api;
  version: number;
  struct: StructLayout;
  responseStruct: StructLayout;
  body: StructValue;
  names: TopicNames;
  /** The protocol of its group, if a member sent it. */
  protocol?: string | undefined;
  /** The session of a ShareFetch or ShareAcknowledge request. */
  shareSession?: ShareSession;
}

/** The partitions of a fetch session, by the name or ID that the client uses. */
export type SessionTopics = Map<string, Set<number>>;

/** A share session as its client sees it, and how faults have made that differ from the broker's view. */
export interface ShareSession {
  readonly topics: SessionTopics;
  /** The error with which a rule has refused it. The broker would let the client go on, so the tap repeats the error. */
  refusal: number | undefined;
  /** Whether a rule has taken partitions out of the broker's session. From then on, each ShareFetch names them all. */
  isNarrowed: boolean;
}

/** What happens to one request and its response. */
export interface FaultPlan {
  /** The rule behind it. For Fetch and Metadata, `edit` may be the first to know. */
  rule?: string;
  /** The ID of the rule behind `transport`. Two rules can have the same text. */
  ruleId?: number;
  /** A body for the broker instead of the client's. With null, the broker gets nothing. */
  forward?: StructValue | null;
  /** Returns the response to send, or undefined to keep the broker's. Without a forwarded request, it gets an empty one. */
  edit?: (response: StructValue) => StructValue | undefined;
  /** Gets the ID of a new fetch session. */
  onSession?: (sessionId: number) => void;
  /** A fault of the connection. */
  transport?: (Pause | Cut) & { when: Moment; ms: number };
  /** Whether the program gets SIGTERM at this request. */
  stopsProgram?: true;
  /** For `stop after`. It gets the time of the response, and returns when to ask whether the program gets SIGTERM. */
  planStop?: (responseTime: number) => { ms: number; isDue(): boolean } | undefined;
}

/** A plan that changes the request, the response or both. */
export type BodyPlan = FaultPlan & (Required<Pick<FaultPlan, "forward">> | Required<Pick<FaultPlan, "edit">>);

/** `before` the broker acts, a fault hits the request. `after` it, the response. */
export type Moment = "before" | "after";

/** Makes traffic wait. */
export interface Pause {
  /** `message` is the one that the fault hits. `next-request` waits from the response on. */
  holds: "message" | "next-request";
  /** Whether a waiting request is lost when its client goes away. */
  needsClient?: true;
  sends?: undefined;
  ends?: undefined;
}

/** Ends the conversation. Later requests are dropped. */
export interface Cut {
  /** How much arrives of the message that the fault hits. */
  sends: "half" | "nothing";
  /** With `silence`, the connection stays open. `outage` also takes its broker down, and `kill` ends the program. */
  ends: "close" | "silence" | "outage" | "kill";
  holds?: undefined;
  needsClient?: undefined;
}
