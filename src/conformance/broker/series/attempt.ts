import type { Outgoing } from "../../../live/client/index.ts";
import type { Endpoint } from "../../../traffic/capture/index.ts";
import type { BrokerReply } from "../connections/exchange.ts";
import type { Body, CheckSeries, CheckStep, SeriesState } from "../model/check.ts";
import type { EarlierStep } from "../results/judge.ts";
import type { HarmlessDifference } from "./harmless.ts";

/** The requests of a check, and what came back. */
export interface CheckAttempt {
  id: string;
  series: CheckSeries;
  state: SeriesState;
  step: CheckStep;
  version: number;
  body: Body;
  requests: readonly Outgoing[];
  endpoint: Endpoint;
  reply: BrokerReply;
  earlierSteps: readonly EarlierStep[];
  /** What the step's own request seemed to show, if this is the second request that decides it. */
  confirms?: HarmlessDifference;
}
