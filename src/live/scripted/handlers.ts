import type { Asked, OfferedApi, ScriptedReply } from "./bodies.ts";
import type { NodeCall } from "./call.ts";
import type { ScriptedCluster } from "./cluster.ts";

/** Responds to the requests of some APIs. */
export type Handlers<Apis extends OfferedApi> = {
  [Api in Apis]: (
    cluster: ScriptedCluster,
    request: Asked<Api>,
    call: NodeCall,
  ) => ScriptedReply<Api> | Promise<ScriptedReply<Api>>;
};
