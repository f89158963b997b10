import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../core/error/index.ts";
import { errorCodes } from "../../core/messages/index.ts";
import { askVersions, Channel, proposeMechanism } from "../../live/client/index.ts";
import type { Upstream } from "./upstream.ts";

const SETTINGS = { clientId: "kwire-tap", timeoutMs: 5000 };
const RETRY_MS = 250;
const PROGRESS_MS = 10_000;

/** How long to wait for a broker that is still starting. */
export interface BrokerWait {
  ms: number;
  onProgress(line: string): void;
}

/**
 * Waits until a broker responds. An open port isn't enough: Docker opens it before the broker runs.
 * @throws KwireError `invalid-value` with the last failure
 */
export async function waitForBroker(upstream: Upstream, { ms, onProgress }: BrokerWait): Promise<void> {
  const deadline = AbortSignal.timeout(Math.ceil(ms));
  const end = performance.now() + ms;
  let problem = `${upstream.seeds[0]!.text} is silent`;
  let nextProgress = 0;
  while (!deadline.aborted) {
    try {
      // Some services close the connection at v4.
      return void (await askAny(upstream, deadline, (channel) => askVersions(channel, [3, 0])));
    } catch (error) {
      if (deadline.aborted) break;
      problem = (error as AggregateError).errors.map(({ message }) => message).join("; ");
    }
    if (performance.now() >= nextProgress) {
      onProgress(`Waiting up to ${Math.ceil((end - performance.now()) / 1000)} s for a broker: ${problem}`);
      nextProgress = performance.now() + PROGRESS_MS;
    }
    await sleep(RETRY_MS);
  }
  throw new KwireError(`no broker responded within ${ms / 1000} s: ${problem}`, { code: "invalid-value" });
}

/** Asks whether clients must log in, without sending credentials. Undefined if no broker says so. */
export async function needsLogin(upstream: Upstream, signal: AbortSignal): Promise<boolean | undefined> {
  const response = await askAny(upstream, signal, (channel) => proposeMechanism(channel, "PLAIN")).catch(() => {});
  if (response?.errorCode === errorCodes.ILLEGAL_SASL_STATE) return false;
  return response?.mechanisms.length ? true : undefined;
}

/** Returns the first result of all seeds, and closes every connection. */
async function askAny<Result>(
  upstream: Upstream,
  stop: AbortSignal,
  ask: (channel: Channel) => Promise<Result>,
): Promise<Result> {
  const done = new AbortController();
  const tries = upstream.seeds.map(async (seed) => {
    const signal = AbortSignal.any([stop, done.signal]);
    const channel = new Channel(await upstream.connect(seed, signal), seed.text, SETTINGS);
    signal.addEventListener("abort", () => channel.close(), { once: true });
    return ask(channel).finally(() => channel.close());
  });
  return Promise.any(tries).finally(() => done.abort());
}
