import { setTimeout as sleep } from "node:timers/promises";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import type { UseCheck } from "../../../src/conformance/broker/uses/uses.ts";
import { errorCodes, requests } from "../../../src/core/messages/index.ts";
import type { DecodedFrame } from "../../../src/core/protocol/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { playRealUse, type RealClient, type RealOutcome } from "../../../test/e2e/clients/uses/real-clients.ts";
import { startWatchingProxy } from "../../../test/e2e/clients/uses/watching-proxy.ts";
import { Cluster } from "../../../test/e2e/kafka/cluster.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";
import { ResponsiveClock } from "./responsive-clock.ts";

/** A library hangs if it takes this much responsive time. The slowest unchanged use takes about 10 seconds. */
const LIMIT_MS = 45_000;
/** The responsive time between two starts. It keeps the recorder at about one core. */
const START_SPACING_MS = 600;
/** After this many requests of one API, each further one waits a step longer. */
const LOOP = { freeRequests: 50, stepMs: 25, maxDelayMs: 1000 };
const RUNS_PER_CLEANUP = 10;

/** Plays uses on a Kafka of its own, each through its own proxy. */
export class UseRunner implements AsyncDisposable {
  readonly #kafka: Cluster;
  readonly #links: Links;
  readonly #clock: ResponsiveClock;
  #nextStart = Promise.resolve();
  readonly #usedTopics: string[] = [];
  readonly #usedGroups: string[] = [];

  static async start(release: string): Promise<UseRunner> {
    const kafka = new Cluster({ KAFKA_VERSION: release, KAFKA_HEAP: "1g" });
    // Kafka would outlive a recorder that is interrupted.
    process.once("exit", () => void kafka.kill(1));
    await kafka.start(1);
    const links = new Links(targetOf({ to: kafka.address(), write: true }));
    await links.start();
    return new UseRunner(kafka, links);
  }

  private constructor(kafka: Cluster, links: Links) {
    this.#kafka = kafka;
    this.#links = links;
    this.#clock = new ResponsiveClock(kafka.address());
  }

  /** Waits for its turn, and plays a use. `name` must be new. */
  async play(
    client: RealClient,
    check: UseCheck,
    name: string,
    edit: (response: DecodedFrame) => void,
  ): Promise<RealOutcome & { responsiveMs: number }> {
    const turn = this.#nextStart;
    this.#nextStart = turn.then(() => this.#clock.wait(START_SPACING_MS));
    await turn;
    const slowDown = slowDownLoops();
    using proxy = await startWatchingProxy(this.#kafka.address(), edit, async (request) => {
      await slowDown(request);
      // A broker would accept its own empty cluster ID, but Kafka has another one.
      return request.api.name === "ApiVersions" && request.body.clusterId === ""
        ? { clusterId: null, nodeId: -1 }
        : undefined;
    });
    const now = (): number => this.#clock.nowMs;
    const start = now();
    const options = { links: this.#links, limitMs: LIMIT_MS, now, bootstrap: proxy.to, name };
    const outcome = { ...(await playRealUse(client, check, options)), responsiveMs: now() - start };
    if (this.#usedTopics.length >= RUNS_PER_CLEANUP) await this.#deleteUsed();
    this.#usedTopics.push(name);
    this.#usedGroups.push(name, `${name}-reader`);
    return outcome;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#clock.stop();
    this.#links.close();
    await this.#kafka[Symbol.asyncDispose]();
  }

  async #deleteUsed(): Promise<void> {
    const to = this.#kafka.address();
    await ask(to, requests.DeleteTopics(5), { topicNames: this.#usedTopics.splice(0), timeoutMs: LIMIT_MS });
    const { results } = await ask(to, requests.DeleteGroups(2), { groupsNames: this.#usedGroups.splice(0) });
    // A member that was ended stays in its group until its session expires.
    for (const { groupId, errorCode } of results)
      if (errorCode === errorCodes.NON_EMPTY_GROUP) this.#usedGroups.push(groupId);
  }
}

/** A library that repeats a request without a pause would take the CPU from the other runs. */
function slowDownLoops(): (request: DecodedFrame) => Promise<void> {
  const counts = new Map<string, number>();
  return async ({ api }) => {
    const count = (counts.get(api.name) ?? 0) + 1;
    counts.set(api.name, count);
    if (count > LOOP.freeRequests) await sleep(Math.min((count - LOOP.freeRequests) * LOOP.stepMs, LOOP.maxDelayMs));
  };
}
