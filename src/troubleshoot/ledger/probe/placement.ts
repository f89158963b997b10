import { sumOf } from "../../../core/collections/index.ts";

/**
 * Reads from `confluent.placement.constraints` how many replicas should be in sync. The others are observers.
 * @returns undefined if the text names no observers, or can't be read
 */
export function countSyncReplicas(constraints: string): number | undefined {
  try {
    const { replicas, observers } = JSON.parse(constraints) as Record<"replicas" | "observers", { count: number }[]>;
    const total = sumOf(replicas, ({ count }) => Number(count));
    return observers.length > 0 && total > 0 ? total : undefined;
  } catch {
    return undefined;
  }
}
