/** How often a problem showed on real Kafka, in one release of its library. */
export interface RealTrial {
  release: string;
  /** The ID of the remedy that the program had. */
  remedy?: string;
  tries: number;
  failures: number;
}

/** A remedy is only proven if the program failed this often without it. */
export const ENOUGH_FAILURES = 5;
/** A program runs at most this often to get there. */
export const MAX_TRIES = 100;

/** Judges a remedy by its tries, and by those without it. */
export function judgeRemedy(without: RealTrial, withRemedy: RealTrial): "proven" | "unproven" | "failed" {
  if (withRemedy.failures > 0) return "failed";
  return without.failures >= ENOUGH_FAILURES && withRemedy.tries >= without.tries ? "proven" : "unproven";
}
