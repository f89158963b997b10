import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../../core/error/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import { type Channel, ChannelError, type Outgoing, outgoingOf } from "../../../live/client/index.ts";
import { ConnectError, parseHostAndPort } from "../../../live/net/index.ts";
import { readReply, writeRequests } from "../connections/exchange.ts";
import type { Links } from "../connections/links.ts";
import type { BrokerHang, HangSuspicion } from "../connections/response-history.ts";
import type { Body } from "../model/check.ts";
import { requestFrame } from "../model/request-frame.ts";
import { HANG_ATTEMPTS } from "../results/hang.ts";
import { createTraces, type Traces } from "./clean-up.ts";

/** What the probes share with their run. */
interface ProbeOptions {
  /** Starts the names of their topics. */
  prefix: string;
  signal?: AbortSignal | undefined;
  allTraces: Traces[];
}

/**
 * After a missing response, it repeats plain requests that have worked, to find out whether the broker hangs.
 * These are Metadata, CreateTopics, FindCoordinator, and the API on which an imitated client has timed out. The broker
 * hangs if one of them gets no response in any attempt, each on a new connection.
 * It never repeats JoinGroup and SyncGroup, because a correct broker may delay them until the other members are ready.
 */
export class HangWatch {
  hang: BrokerHang | undefined;
  readonly #links: Links;
  readonly #options: ProbeOptions;
  #inspection: Promise<void> | undefined;
  #topicCount = 0;

  constructor(links: Links, options: ProbeOptions) {
    this.#links = links;
    this.#options = options;
  }

  /**
   * Sets `hang` if the broker hangs. It sends nothing if each request since the last call got its response.
   * @param during the ID of the checks that have just run. A clean-up has none.
   */
  async inspect(during: string | undefined): Promise<void> {
    this.#inspection ??= this.#findHang(during).finally(() => {
      this.#inspection = undefined;
    });
    await this.#inspection;
  }

  async #findHang(during: string | undefined): Promise<void> {
    for (const suspicion of this.#links.history.takeSuspicions()) {
      // A topic that is created after the clean-up would stay.
      const mayProbe = during !== undefined || suspicion.probe.frame!.api.name !== "CreateTopics";
      if (this.hang || this.#options.signal?.aborted) return;
      if (mayProbe && (await this.#isIgnored(suspicion))) this.hang = { ...suspicion, during };
    }
  }

  /** Each attempt waits until the last one ends, because a late response shows that the broker is only slow. */
  async #isIgnored({ address, probe }: HangSuspicion): Promise<boolean> {
    const { timeoutMs } = this.#links.target;
    const channels: Channel[] = [];
    const ending = new AbortController();
    const attempts: Promise<boolean>[] = [];
    try {
      for (let remaining = HANG_ATTEMPTS; remaining > 0; remaining--) {
        const channel = await this.#links.open(parseHostAndPort(address, address)).catch(ignoreTimeout);
        if (channel) channels.push(channel);
        if (channel) attempts.push(this.#getsReaction(channel, probe, remaining * timeoutMs));
        const nextAttempt = sleep(channel ? timeoutMs : 0, false, { signal: ending.signal });
        const hasReacted = await Promise.race([...attempts, nextAttempt]);
        if (hasReacted || this.#options.signal?.aborted) return false;
      }
      return true;
    } catch (error) {
      // A broker that refuses a connection doesn't hang. The checks report that.
      if (!(error instanceof KwireError)) throw error;
      return false;
    } finally {
      ending.abort();
      for (const channel of channels) channel.close();
    }
  }

  async #getsReaction(channel: Channel, probe: Outgoing, waitMs: number): Promise<boolean> {
    const { api, version, body } = probe.frame!;
    const newBody = api.name === "CreateTopics" ? this.#renameTopic(body) : body;
    const requests = [outgoingOf(requestFrame(api.name as ApiName, version, this.#links.nextHeader(), newBody))];
    await writeRequests(channel, requests);
    const { missing } = await readReply(channel, requests, waitMs);
    return missing?.kind !== "silent";
  }

  #renameTopic(request: Body): Body {
    const name = `${this.#options.prefix}-probe${++this.#topicCount}`;
    const traces = createTraces(name);
    traces.apis.add("CreateTopics");
    this.#options.allTraces.push(traces);
    return { ...request, topics: [{ ...request.topics[0], name }] };
  }
}

/** A broker that hangs may not finish a TLS handshake or a login either. */
function ignoreTimeout(error: unknown): undefined {
  const isSilent = error instanceof ChannelError && error.kind === "silent";
  if (!isSilent && !(error instanceof ConnectError && error.failure === "timeout")) throw error;
}
