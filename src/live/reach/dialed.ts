import type { Endpoint } from "../../traffic/capture/index.ts";
import type { ApiVersionsBody, Channel } from "../client/index.ts";

/** One try to reach an address. */
export type Dialed = Joined | NotJoined;

/** A connection that is ready for requests. The caller closes its channel. */
export interface Joined {
  endpoint: Endpoint;
  /** Undefined for a bootstrap address. */
  nodeId: number | undefined;
  channel: Channel;
  versions: ApiVersionsBody;
}

/** A try that failed, or that kwire didn't finish. */
export interface NotJoined {
  endpoint: Endpoint;
  /** Undefined for a bootstrap address. */
  nodeId: number | undefined;
  channel: undefined;
}
