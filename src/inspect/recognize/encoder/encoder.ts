import type { EncodedPart, Way } from "./way.ts";

/** An encoder that may have written the bytes. It writes all other parts in the right way. */
export interface Encoder {
  wrongWays: readonly Way[];
  /** Parts that it writes in different ways in the elements of one array. */
  unsteadyParts: readonly EncodedPart[];
  /** Pairs of its ways that are one part in the wrong place. */
  moves: readonly MovedPart[];
  /** How rare such an encoder is, in bits. */
  price: number;
}

/** A part that is missing in its place, and the gap that has it. */
export interface MovedPart {
  missing: Way;
  extra: Way;
}

/** Whether a part comes for the first time, is written as in earlier elements, or in another way. */
export type Turn = "first" | "repeat" | "change";

/** The encoder without mistakes. */
export const RIGHT_ENCODER: Encoder = { wrongWays: [], unsteadyParts: [], moves: [], price: 0 };

/** The share of its price that a habit has in a second part. With each further part, that share shrinks. */
const KEPT_HABIT = 0.25;
/** Prices of a part without a habit, and of one that differs between elements. */
const BROKEN_HABIT = 1.5;
const UNSTEADY = 10;
/** Prices of a move within a struct, and into another. */
const NEAR_MOVE = 15;
const FAR_MOVE = 19;
/** The share of its price that a way has if the encoder already follows another version in that direction. For habits, it applies again with each part. */
const SAME_DIRECTION = 0.6;

/** Returns what it adds to an encoder's price to write a part in some way. A mistake is only paid for once. */
export function priceWay(encoder: Encoder, way: Way, turn: Turn): number {
  // An encoder that changes its ways could write anything, so it may have few other mistakes.
  if (turn === "change") return encoder.price <= 2 * UNSTEADY ? way.price + UNSTEADY : Infinity;
  if (!way.flaw) return turn === "first" ? priceBrokenHabit(encoder, way.part) : 0;
  let habitCount = 0;
  let price = way.price;
  for (const earlier of encoder.wrongWays) {
    if (earlier === way) return 0;
    if (way.habit && earlier.habit === way.habit) habitCount++;
    if (way.follows && earlier.follows === way.follows)
      price = SAME_DIRECTION * (way.habit && earlier.habit ? price : way.price);
  }
  if (habitCount > 0) return (KEPT_HABIT * way.price) / habitCount ** 2;
  const move = findMove(encoder, way);
  return move ? priceMove(move, way) : price;
}

/** Returns the encoder that also writes a part in some way. */
export function extendEncoder(encoder: Encoder, way: Way, turn: Turn): Encoder {
  const added = priceWay(encoder, way, turn);
  if (added === 0) return encoder;
  const { wrongWays, unsteadyParts, moves, price } = encoder;
  const isUnsteady = turn === "change";
  const move = isUnsteady ? undefined : findMove(encoder, way);
  return {
    wrongWays: way.flaw ? [...wrongWays, way] : wrongWays,
    unsteadyParts: isUnsteady ? [...unsteadyParts, way.part] : unsteadyParts,
    moves: move ? [...moves, move] : moves,
    price: price + added,
  };
}

/** Groups the wrong ways of an encoder into its mistakes. */
export function groupWays({ wrongWays, moves }: Encoder): Way[][] {
  const groups = new Map<unknown, Way[]>();
  for (const way of wrongWays) {
    const key = moves.find(({ missing, extra }) => missing === way || extra === way) ?? way.habit ?? way;
    groups.set(key, [...(groups.get(key) ?? []), way]);
  }
  return [...groups.values()];
}

/** A single part with a mistake isn't a habit yet. */
function priceBrokenHabit({ wrongWays }: Encoder, part: EncodedPart): number {
  if (wrongWays.length < 2 || part.kind === "gap") return 0;
  const isBroken = ({ habit }: Way, index: number): boolean =>
    habit !== undefined &&
    wrongWays.findIndex((way) => way.habit === habit) < index &&
    part.ways.some((way) => way.habit === habit && !way.isConditional);
  return wrongWays.some(isBroken) ? BROKEN_HABIT : 0;
}

function findMove({ wrongWays, moves }: Encoder, way: Way): MovedPart | undefined {
  if (way.shape === undefined) return undefined;
  const isExtra = way.part.kind === "gap";
  const partner = wrongWays.findLast(
    (other) =>
      other.shape === way.shape &&
      (other.part.kind === "gap") !== isExtra &&
      (way.shape !== "tags" || other.part.owner === way.part.owner) &&
      !moves.some(({ missing, extra }) => missing === other || extra === other),
  );
  return partner && (isExtra ? { missing: partner, extra: way } : { missing: way, extra: partner });
}

/** The first half of the move is paid already. */
function priceMove({ missing, extra }: MovedPart, second: Way): number {
  const total = missing.part.owner === extra.part.owner ? NEAR_MOVE : FAR_MOVE;
  return total - (second === missing ? extra : missing).price;
}
