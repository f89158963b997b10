import { type Outgoing, requestName } from "../../../live/client/index.ts";
import type { Body } from "../model/check.ts";
import { errorCodesIn } from "../model/observe.ts";
import { type BrokerReply, readableBodyOf } from "./exchange.ts";

const REMEMBERED_RESPONSES = 3;
/** These requests need no earlier state, so any missing response is a reason to repeat them. */
const STATELESS_APIS = ["Metadata", "CreateTopics", "FindCoordinator"];
/** A broker responds to these when the other members are ready, or their sessions have expired. */
export const WAITING_APIS: readonly string[] = ["JoinGroup", "SyncGroup"];

/** A request that was sent to a broker. */
interface SentRequest {
  address: string;
  request: Outgoing;
  /** Whether an ordinary client would send it. The request of a check can be unusual. */
  isPlain: boolean;
  /** Counts the requests of the run, in the order in which they were sent. */
  number: number;
  /** The last requests that got a response before this one was sent, the oldest first. Each version is there once. */
  lastAnswered: readonly string[];
}

/** The first request without a response, and a plain request that has worked before it, but not since. */
export interface HangSuspicion extends SentRequest {
  probe: Outgoing;
}

/** A suspicion that the probe has confirmed. */
export interface BrokerHang extends HangSuspicion {
  /** The ID of the checks that were running, if any were. */
  during: string | undefined;
}

/** Remembers what a broker has responded to, so that a run can tell a hang from one ignored request. */
export class ResponseHistory {
  readonly #stalledApis = new Set<string>();
  readonly #stalledUntilRestart = new Set<string>();
  /** For each API, the first plain request that has worked and can be repeated. */
  readonly #probes = new Map<string, Outgoing>();
  /** For each address and API, the number of the last request that got a response. */
  readonly #answeredNumbers = new Map<string, number>();
  readonly #silences: SentRequest[] = [];
  #lastAnswered: readonly string[] = [];
  #requestCount = 0;

  /** The APIs whose plain requests have worked, but whose last one before a restart or the end got no response. */
  get stalledApis(): string[] {
    return [...new Set([...this.#stalledUntilRestart, ...this.#stalledApis])];
  }

  /** Notes a request that was just sent, and returns the function that takes its reply. */
  noteRequest(address: string, request: Outgoing, isPlain: boolean): (reply: BrokerReply) => void {
    const sent = { address, request, isPlain, number: ++this.#requestCount, lastAnswered: this.#lastAnswered };
    return (reply) => {
      if (reply.missing?.kind === "silent" && !reply.wasRushed) this.#silences.push(sent);
      if (reply.frame) this.#noteResponse(sent, reply.frame.api.name);
      if (isPlain) this.#notePlainReply(request, reply);
    };
  }

  /** Returns what the missing responses since the last call may mean. A hang of the whole broker comes first. */
  takeSuspicions(): HangSuspicion[] {
    const silences = this.#silences.splice(0).sort((a, b) => a.number - b.number);
    // The topic or group of another API's probe may be gone. That is unusual, so a plain request must have failed too.
    const plainApis = silences.flatMap(({ request, isPlain }) => (isPlain ? request.frame!.api.name : []));
    return [...new Set([...STATELESS_APIS, ...plainApis])].flatMap((api) => {
      const probe = this.#probes.get(api);
      const isAfterLastResponse = ({ address, number }: SentRequest): boolean =>
        number > (this.#answeredNumbers.get(`${address} ${api}`) ?? Infinity);
      const later = silences.filter(isAfterLastResponse);
      const isSuspect = STATELESS_APIS.includes(api) || later.some(({ request }) => request.apiKey === probe?.apiKey);
      return probe && later[0] && isSuspect ? { ...later[0], probe } : [];
    });
  }

  /** The new process can't hang because of what the old one has ignored, and its responses don't clear the old one. */
  noteRestart(): void {
    this.#silences.length = 0;
    for (const api of this.#stalledApis) this.#stalledUntilRestart.add(api);
  }

  #noteResponse({ address, request, number }: SentRequest, api: string): void {
    // Each new connection begins with ApiVersions, and a broker can still serve that in a deadlock.
    if (api === "ApiVersions") return;
    const key = `${address} ${api}`;
    this.#answeredNumbers.set(key, Math.max(number, this.#answeredNumbers.get(key) ?? 0));
    const name = requestName(request);
    const otherNames = this.#lastAnswered.filter((earlierName) => earlierName !== name);
    this.#lastAnswered = [...otherNames, name].slice(-REMEMBERED_RESPONSES);
  }

  #notePlainReply(request: Outgoing, reply: BrokerReply): void {
    const api = request.frame!.api.name;
    const hasWorked = this.#probes.has(api);
    if (reply.missing?.kind === "silent" && hasWorked) this.#stalledApis.add(api);
    if (reply.frame) this.#stalledApis.delete(api);
    if (hasWorked || !canBeRepeated(api, request.frame!.body)) return;
    const response = readableBodyOf(reply);
    if (response && errorCodesIn(response).length === 0) this.#probes.set(api, request);
  }
}

/** A Metadata request that names a topic could create it again after the clean-up. */
function canBeRepeated(api: string, { topics }: Body): boolean {
  return api === "Metadata" ? !topics?.length : !WAITING_APIS.includes(api);
}
