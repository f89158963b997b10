import { bodiesOf } from "./bodies.ts";
import type { Exchange } from "./exchange.ts";

/** Returns the node ID of the broker that sends a Fetch request, or -1. Version 15 moved it into a tagged field. */
export function followerIdOf(exchange: Exchange): number {
  const { request } = bodiesOf(exchange, "Fetch");
  return request?.replicaId ?? request?.replicaState?.replicaId ?? -1;
}
