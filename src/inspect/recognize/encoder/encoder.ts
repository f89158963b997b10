import type { Part, Way } from "./way.ts";

/** An encoder that may have written the bytes. It writes all other parts in the right way. */
export interface Encoder {
  wrongWays: readonly Way[];
  /** Parts that it writes in different ways in the elements of one array. */
  unsteadyParts: readonly Part[];
  /** Pairs of its ways that are one part in the wrong place. */
  moves: readonly Move[];
  /** How rare such an encoder is, in bits. */
  price: number;
}

/** A part that is missing in its place, and the gap that has it. */
export interface Move {
  missing: Way;
  extra: Way;
}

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
/** The share of its price that a way has if the encoder already follows another version in that direction. */
const SAME_DIRECTION = 0.6;

/**
 * Returns what it adds to an encoder's price to write a part in some way. A mistake is only paid for once.
 * @param isRepeat whether an earlier element had this part
 */
export function priceWay(encoder: Encoder, way: Way, isRepeat: boolean): number {
  if (!way.flaw) return isRepeat ? priceUnsteady(encoder, way.part) : priceBrokenHabit(encoder, way.part);
  let habitCount = 0;
  let price = way.price;
  for (const earlier of encoder.wrongWays) {
    if (earlier === way) return 0;
    if (way.habit && earlier.habit === way.habit) habitCount++;
    if (way.follows && earlier.follows === way.follows) price = SAME_DIRECTION * way.price;
  }
  if (isRepeat && !way.isConditional) return way.price + UNSTEADY;
  if (habitCount > 0) return (KEPT_HABIT * way.price) / habitCount ** 2;
  const move = findMove(encoder, way);
  return move ? priceMove(move, way) : price;
}

/** Returns the encoder that also writes a part in some way. */
export function extendEncoder(encoder: Encoder, way: Way, isRepeat: boolean): Encoder {
  const added = priceWay(encoder, way, isRepeat);
  if (added === 0) return encoder;
  const { wrongWays, unsteadyParts, moves, price } = encoder;
  const isUnsteady = isRepeat && !way.isConditional;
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

function priceUnsteady({ wrongWays, unsteadyParts }: Encoder, part: Part): number {
  const wasWrong = wrongWays.some((way) => way.part === part && !way.isConditional);
  return wasWrong && !unsteadyParts.includes(part) ? UNSTEADY : 0;
}

/** A single part with a mistake isn't a habit yet. */
function priceBrokenHabit({ wrongWays }: Encoder, part: Part): number {
  if (wrongWays.length < 2 || part.kind === "gap") return 0;
  const isBroken = ({ habit }: Way, index: number): boolean =>
    habit !== undefined &&
    wrongWays.findIndex((way) => way.habit === habit) < index &&
    part.ways.some((way) => way.habit === habit && !way.isConditional);
  return wrongWays.some(isBroken) ? BROKEN_HABIT : 0;
}

function findMove({ wrongWays, moves }: Encoder, way: Way): Move | undefined {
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
function priceMove({ missing, extra }: Move, second: Way): number {
  const total = missing.part.owner === extra.part.owner ? NEAR_MOVE : FAR_MOVE;
  return total - (second === missing ? extra : missing).price;
}
