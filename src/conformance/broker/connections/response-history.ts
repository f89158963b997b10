import { type Outgoing, requestName } from "../../../live/client/index.ts";
import type { Body } from "../model/check.ts";
import { errorCodesIn } from "../model/observe.ts";
import { type BrokerReply, readableBodyOf } from "./exchange.ts";

const REMEMBERED_RESPONSES = 3;
/** Every client needs Metadata. A broker that serves it from a cache can still hang in everything else. */
const PROBED_APIS = ["Metadata", "CreateTopics"];

/** A request that was sent to a broker. */
interface SentRequest {
  address: string;
  request: Outgoing;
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
  /** The APIs whose plain requests have worked, but whose last one got no response. */
  readonly stalledApis: Set<string> = new Set();
  readonly #workingApis = new Set<string>();
  /** For each probed API, the first request that has worked and can be repeated at any time. */
  readonly #probes = new Map<string, Outgoing>();
  /** For each address and API, the number of the last request that got a response. */
  readonly #answeredNumbers = new Map<string, number>();
  readonly #silences: SentRequest[] = [];
  #lastAnswered: readonly string[] = [];
  #requestCount = 0;

  /**
   * Notes a request that was just sent, and returns the function that takes its reply.
   * @param isPlain whether an ordinary client would send it. The request of a check can be unusual.
   */
  noteRequest(address: string, request: Outgoing, isPlain: boolean): (reply: BrokerReply) => void {
    const sent = { address, request, number: ++this.#requestCount, lastAnswered: this.#lastAnswered };
    return (reply) => {
      if (reply.missing?.kind === "silent" && !reply.wasRushed) this.#silences.push(sent);
      if (reply.frame) this.#noteResponse(sent, reply.frame.api.name);
      if (isPlain) this.#notePlainReply(request, reply);
    };
  }

  /** Returns what the missing responses since the last call may mean. A hang of the whole broker comes first. */
  takeSuspicions(): HangSuspicion[] {
    const silences = this.#silences.splice(0).sort((a, b) => a.number - b.number);
    return PROBED_APIS.flatMap((api) => {
      const probe = this.#probes.get(api);
      const isAfterLastResponse = ({ address, number }: SentRequest): boolean =>
        number > (this.#answeredNumbers.get(`${address} ${api}`) ?? Infinity);
      const silence = silences.find(isAfterLastResponse);
      return probe && silence ? { ...silence, probe } : [];
    });
  }

  #noteResponse({ address, request, number }: SentRequest, api: string): void {
    // Each new connection begins with ApiVersions, and a broker can still serve that in a deadlock.
    if (api === "ApiVersions") return;
    this.#answeredNumbers.set(`${address} ${api}`, number);
    const name = requestName(request);
    const otherNames = this.#lastAnswered.filter((earlierName) => earlierName !== name);
    this.#lastAnswered = [...otherNames, name].slice(-REMEMBERED_RESPONSES);
  }

  #notePlainReply(request: Outgoing, reply: BrokerReply): void {
    const api = request.frame!.api.name;
    if (reply.missing?.kind === "silent" && this.#workingApis.has(api)) this.stalledApis.add(api);
    if (reply.frame) this.stalledApis.delete(api);
    const isNewProbe = !this.#probes.has(api) && canBeRepeated(api, request.frame!.body);
    if (this.#workingApis.has(api) && !isNewProbe) return;
    const response = readableBodyOf(reply);
    if (!response || errorCodesIn(response).length > 0) return;
    this.#workingApis.add(api);
    if (isNewProbe) this.#probes.set(api, request);
  }
}

/** A topic that a Metadata request names may be gone later. CreateTopics gets a new name each time. */
function canBeRepeated(api: string, { topics }: Body): boolean {
  return api === "CreateTopics" || (api === "Metadata" && !topics?.length);
}
