import type { Api } from "../../core/catalog/index.ts";
import type { StructLayout, StructValue } from "../../core/layout/index.ts";
import type { TopicNames } from "../../traffic/dissect/index.ts";

/** A request that rules look at. */
export interface Target {
  api: Api;
  version: number;
  struct: StructLayout;
  responseStruct: StructLayout;
  body: StructValue;
  names: TopicNames;
}

/** What happens to one request and its response. */
export interface FaultPlan {
  /** The rule behind it. For Fetch and Metadata, `edit` may be the first to know. */
  rule?: string;
  /** A body for the broker instead of the client's. With null, the broker gets nothing. */
  forward?: StructValue | null;
  /** Returns the response to send, or undefined to keep the broker's. Without a forwarded request, it gets an empty one. */
  edit?: (response: StructValue) => StructValue | undefined;
  /** Gets the ID of a new fetch session. */
  onSession?: (sessionId: number) => void;
  /** A fault of the connection. */
  transport?: {
    kind: "delay" | "throttle" | "disconnect" | "silence" | "truncate";
    when: "before" | "after";
    ms: number;
  };
}
