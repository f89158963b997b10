import type { AnyRequest, AnyResponse, OfferedApi } from "./bodies.ts";
import type { NodeCall } from "./call.ts";
import type { ScriptedCluster } from "./cluster.ts";

/** Responds to the requests of some APIs. */
export type Handlers<Apis extends OfferedApi> = {
  [Api in Apis]: (
    cluster: ScriptedCluster,
    request: AnyRequest<Api>,
    call: NodeCall,
  ) => AnyResponse<Api> | Promise<AnyResponse<Api>>;
};
