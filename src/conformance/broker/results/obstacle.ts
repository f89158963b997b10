import type { ApplicationStep } from "./application-steps.ts";

/** What the broker did to a use, as data. The result has the API and version of the request that is to blame. */
export type UseSymptom =
  /** The broker doesn't advertise the API, or none of the client's versions. */
  | { kind: "missing-api" }
  /** Nothing listens at an advertised address, or another cluster does. */
  | { kind: "unreachable" }
  /** The broker stopped while the uses ran side by side. Any request that got no response may have done that. */
  | { kind: "crash"; suspects: string[] }
  /** A second connection gets no response while the first is open. */
  | { kind: "one-connection" }
  | { kind: "closed" | "silent" }
  | { kind: "unreadable"; fault: "order" | "layout" | "content" }
  /** `error` is the name of the error code. */
  | { kind: "error"; error: string }
  /** `field` is the last part of the field's path, such as `records` or `nodeId`. */
  | { kind: "value"; field: string; losesData?: boolean };

/** One request of an imitated client, with its response. */
export interface UseExchange {
  address: string;
  request: Uint8Array;
  response: Uint8Array | undefined;
}

/** Why a use didn't pass. */
export interface UseObstacle {
  symptom: UseSymptom;
  /** The request that shows it. A missing API has none. */
  exchange: UseExchange | undefined;
  /** The step that has failed, if real applications take it with the same library. */
  step?: ApplicationStep;
}
