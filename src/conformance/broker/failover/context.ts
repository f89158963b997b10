import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../../core/error/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import type { BrokerTarget } from "../../../live/client/index.ts";
import type { Endpoint } from "../../../traffic/capture/index.ts";
import { Links } from "../connections/links.ts";
import { PAUSE_MS } from "../imitation/clock.ts";
import { ClusterGuard } from "../imitation/cluster-guard.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { UseStage } from "../imitation/stage.ts";
import { listSharedVersions } from "../imitation/versions.ts";
import { type FailoverClient, LOAD_PROFILE } from "./client.ts";
import type { Telling } from "./history.ts";
import type { ManagedNodes } from "./nodes.ts";

/** An imitated client waits half as long again. It must give up on a paused node soon, or kwire would measure its own wait. */
const REQUEST_SHARE = 0.2;
/** How long a difference must last, in multiples of `--timeout`. A node that was away may be out of date for a moment. */
export const LASTING_TIMEOUTS = 2;

/** What the user has chosen for the load. */
export interface FailoverSettings {
  /** Its `bootstrap` has the address of each node. */
  target: BrokerTarget;
  proxy: Endpoint | undefined;
  replicas: number;
  acks: 1 | -1;
  topicConfigs: Readonly<Record<string, string>>;
  /** How long clients may be stopped. */
  limitMs: number;
}

/** What the faults of a run share. */
export class FailoverContext {
  readonly settings: FailoverSettings;
  readonly nodes: ManagedNodes;
  readonly signal: AbortSignal;
  /** Only opens connections. */
  readonly links: Links;
  readonly guard: ClusterGuard;

  constructor(settings: FailoverSettings, nodes: ManagedNodes, signal: AbortSignal) {
    this.settings = settings;
    this.nodes = nodes;
    this.signal = signal;
    const { target, proxy } = settings;
    this.links = new Links({ ...target, endpoint: proxy ?? target.endpoint, bootstrap: [] });
    this.guard = new ClusterGuard(this.links);
  }

  /** Makes the stage for clients that end with a signal. They begin at the proxy, or at any node that is up. */
  makeStage(signal: AbortSignal, lastingMs: number = REQUEST_SHARE * this.settings.target.timeoutMs): UseStage {
    const { links, guard, nodes, settings } = this;
    // The limit is far longer than a request's wait, so a busy machine needs no other allowance.
    const clock = { deadline: Infinity, lastingMs, pulse: { responsiveMs: Infinity }, signal };
    return { links, guard, clock, findBootstrap: () => settings.proxy ?? nodes.pickAddress() };
  }

  /** Returns the first of these APIs that the load can't use. */
  findMissing(apis: readonly ApiName[]): ApiName | undefined {
    return apis.find((api) => listSharedVersions(LOAD_PROFILE, this.links.advertised, api).length === 0);
  }

  /** Says that an address has just told a client something. */
  tell(endpoint: Endpoint): Telling {
    const node = this.nodes.find(endpoint);
    const by = this.settings.proxy ? "the proxy" : node ? `node ${node.number}` : endpoint.text;
    return { by, time: Date.now() };
  }

  /** @throws KwireError after Ctrl-C */
  async wait(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.signal }).catch(() => {});
    if (this.signal.aborted) throw new KwireError("interrupted", { code: "invalid-value" });
  }

  /**
   * Repeats a client's step after any problem, up to the limit.
   * @throws UseProblem of the last attempt
   */
  async persist<Result>(
    client: FailoverClient,
    step: () => Promise<Result>,
    limitMs: number = this.settings.limitMs,
  ): Promise<Result> {
    for (const deadline = Date.now() + limitMs; ; await this.wait(PAUSE_MS)) {
      try {
        return await step();
      } catch (error) {
        if (!(error instanceof UseProblem) || error.cell === "skipped" || Date.now() > deadline) throw error;
        client.forgetRoutes();
      }
    }
  }
}
