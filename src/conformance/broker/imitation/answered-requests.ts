import type { DecodedFrame } from "../../../core/protocol/index.ts";
import { listShapes } from "../census/shapes.ts";
import type { UseCall } from "./problem.ts";
import type { WireProfile } from "./profile.ts";

/** Keeps requests whose response decodes and has no error: the first for each client, API, version and set of shapes. */
export class AnsweredRequests {
  readonly #requests = new Map<string, DecodedFrame>();
  /** For each API and version, the first request that got no response. */
  readonly #unanswered = new Map<string, UseCall>();

  addUnanswered(call: UseCall): void {
    const key = `${call.api} v${call.version}`;
    if (!this.#unanswered.has(key)) this.#unanswered.set(key, call);
  }

  /** Returns the requests without a response. If the broker has never handled some of their kinds, only those. */
  listSuspects(): UseCall[] {
    const calls = [...this.#unanswered.values()];
    const untried = calls.filter(
      (call) => !this.list().some(({ api, version }) => api.name === call.api && version === call.version),
    );
    return untried.length > 0 ? untried : calls;
  }

  add({ id }: WireProfile, request: DecodedFrame | undefined): void {
    if (!request) return;
    const key = [id, request.api.name, request.version, ...listShapes(request)].join("\n");
    if (!this.#requests.has(key)) this.#requests.set(key, request);
  }

  list(): DecodedFrame[] {
    return [...this.#requests.values()];
  }
}
