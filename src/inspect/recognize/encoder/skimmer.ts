import type { PricedBytes } from "../priced-bytes.ts";
import type { Encoder } from "./encoder.ts";
import { type EncodedPart, readNothing, type Take, type Way } from "./way.ts";

/** The work that is left. A step reads one part in one way. */
export interface StepBudget {
  steps: number;
}

/** Reads parts as one encoder writes them, without trying other ways. */
export class Skimmer {
  /** The price of all values that it has read. */
  bits: number = 0;
  /** The part of that price that records have saved against unexplained bytes. */
  savedByRecords: number = 0;
  /** If set, it stops at the elements of any other array. */
  knownArrays: readonly EncodedPart[] | undefined;
  onTake: ((way: Way, at: number, take: Take) => void) | undefined;
  readonly #bytes: PricedBytes;
  readonly #encoder: Encoder;
  readonly #budget: StepBudget;
  /** For each part that matters, the ways to try in order. */
  readonly #plans = new Map<readonly EncodedPart[], Way[][]>();

  constructor(bytes: PricedBytes, encoder: Encoder, budget: StepBudget) {
    this.#bytes = bytes;
    this.#encoder = encoder;
    this.#budget = budget;
  }

  /** Returns where the parts end, or undefined if they don't fit. */
  read(parts: readonly EncodedPart[], start: number): number | undefined {
    let at: number | undefined = start;
    for (const ways of this.#plan(parts)) {
      at = this.#readPart(ways, at);
      if (at === undefined) break;
    }
    return --this.#budget.steps < 0 ? undefined : at;
  }

  #readPart(ways: readonly Way[], at: number): number | undefined {
    for (const way of ways) {
      this.#budget.steps--;
      const take = way.read(this.#bytes, at);
      if (!take || take.end > this.#bytes.size) continue;
      this.bits += take.bits;
      if (take.count > 0 && way.part.type?.kind === "records")
        this.savedByRecords += Math.max(0, this.#bytes.rawBits(at, take.end) - take.bits);
      this.onTake?.(way, at, take);
      return take.count > 0 && way.part.inside.length > 0 ? this.#readElements(way.part, take) : take.end;
    }
    return undefined;
  }

  #readElements(array: EncodedPart, { count, end }: Take): number | undefined {
    if (count > this.#bytes.size - end || this.knownArrays?.includes(array) === false) return undefined;
    let at: number | undefined = end;
    for (let index = 0; index < count && at !== undefined; index++) at = this.read(array.inside, at);
    return at;
  }

  #plan(parts: readonly EncodedPart[]): Way[][] {
    let plan = this.#plans.get(parts);
    if (!plan) {
      plan = parts.map((part) => this.#chooseWays(part)).filter(([way]) => way!.flaw || way!.read !== readNothing);
      this.#plans.set(parts, plan);
    }
    return plan;
  }

  #chooseWays(part: EncodedPart): Way[] {
    const right = part.ways[0]!;
    const wrong = this.#encoder.wrongWays.filter((way) => way.part === part);
    if (this.#encoder.unsteadyParts.includes(part)) return [right, ...wrong];
    return wrong.every(({ isConditional }) => isConditional) ? [...wrong, right] : wrong;
  }
}
