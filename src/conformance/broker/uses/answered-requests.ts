import type { DecodedFrame } from "../../../core/protocol/index.ts";
import { listShapes } from "../census/shapes.ts";
import type { WireProfile } from "./profile.ts";

/** Keeps requests whose response decodes and has no error: the first for each client, API, version and set of shapes. */
export class AnsweredRequests {
  readonly #requests = new Map<string, DecodedFrame>();

  add({ id }: WireProfile, request: DecodedFrame | undefined): void {
    if (!request) return;
    const key = [id, request.api.name, request.version, ...listShapes(request)].join("\n");
    if (!this.#requests.has(key)) this.#requests.set(key, request);
  }

  list(): DecodedFrame[] {
    return [...this.#requests.values()];
  }
}
