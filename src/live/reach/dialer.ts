import type { Endpoint } from "../../traffic/capture/index.ts";
import type { Described, Status } from "../../traffic/diagnosis/index.ts";
import {
  askVersions,
  type BrokerOptions,
  type BrokerTarget,
  type LoginParts,
  openChannel,
  targetOf,
} from "../client/index.ts";
import type { Dialed, Joined } from "./dialed.ts";

/** What all tries showed. */
export interface DialResult {
  found: Described[];
  status: Status;
  notChecked: string[];
  /** The IDs of the nodes that no try reached. */
  unreached: number[];
}

/** Connects to the brokers of one cluster. */
export class Dialer {
  readonly user: string | undefined;
  readonly isSecured: boolean;
  readonly #target: BrokerTarget;
  readonly #tries: Dialed[] = [];

  constructor(options: BrokerOptions, secrets: LoginParts, _signal: AbortSignal | undefined) {
    this.#target = targetOf(options, secrets);
    const { login, tls } = this.#target;
    this.user = login && "username" in login ? login.username : undefined;
    this.isSecured = Boolean(login || tls);
  }

  async bootstrap(clientId: string): Promise<Joined | undefined> {
    for (const endpoint of this.#target.bootstrap) {
      const dialed = await this.#dial(endpoint, undefined, clientId);
      if (dialed.channel) return dialed;
    }
    return undefined;
  }

  reach(endpoint: Endpoint, nodeId: number, clientId: string): Promise<Dialed> {
    return this.#dial(endpoint, nodeId, clientId);
  }

  async result(): Promise<DialResult> {
    const result = this.#tries.some(({ channel }) => channel) ? "ok" : "failed";
    const unreached = this.#tries.flatMap(({ channel, nodeId }) => (channel ? [] : (nodeId ?? [])));
    return { found: [], status: { part: "Connection", result, text: "" }, notChecked: [], unreached };
  }

  async #dial(endpoint: Endpoint, nodeId: number | undefined, clientId: string): Promise<Dialed> {
    let dialed: Dialed = { endpoint, nodeId, channel: undefined };
    const channel = await openChannel({ ...this.#target, endpoint, bootstrap: [endpoint], clientId }).catch(
      () => undefined,
    );
    if (channel) dialed = { endpoint, nodeId, channel, versions: (await askVersions(channel)).body };
    this.#tries.push(dialed);
    return dialed;
  }
}
