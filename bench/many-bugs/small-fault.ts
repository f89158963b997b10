import type { Body } from "../../src/conformance/broker/model/check.ts";
import type { OfferedApi } from "../../src/conformance/cluster/bodies.ts";
import type { NodeCall, ScriptedCluster } from "../../src/conformance/cluster/index.ts";

/** A mistake in one API of the scripted cluster. Real clients survive most of them. */
export interface SmallFault {
  api: OfferedApi;
  /** Runs before the cluster handles a request. */
  before?(request: Body, call: NodeCall, cluster: ScriptedCluster): void;
  /** Changes a response, which has the fields of all versions. */
  after?(response: Body, call: NodeCall): void;
  /** How many zeros follow the last field of each response. */
  spareBytes?: number;
}

/** Returns a fault that changes each struct at a path of lists, such as `topics.partitions`. */
export function editEach(api: OfferedApi, path: string, edit: (struct: Body) => unknown): SmallFault {
  return {
    api,
    after(response) {
      let structs = [response];
      for (const key of path.split(".").filter(Boolean)) structs = structs.flatMap((struct) => struct[key] ?? []);
      for (const struct of structs) edit(struct);
    },
  };
}

/** Returns a fault that overwrites fields of each struct that has no error. */
export function setFields(api: OfferedApi, path: string, fields: Body): SmallFault {
  return editEach(api, path, (struct) => struct.errorCode || Object.assign(struct, fields));
}

/** Returns a fault that replaces one error code by another. */
export function swapError(api: OfferedApi, path: string, right: number, wrong: number): SmallFault {
  return editEach(api, path, (struct) => {
    if (struct.errorCode === right) struct.errorCode = wrong;
  });
}
