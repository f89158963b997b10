import type { View } from "./doc.ts";
import { type Place, placeOf } from "./place.ts";
import type { Move } from "./plan.ts";

/** Returns the places whose bytes are locked. */
export function lockedIn(view: View): Place[] {
  return view.doc.locks.map((id) => placeOf(view, id)).filter((place) => place !== undefined);
}

/** Returns the locks after an element was added or removed. Each lock stays with its element. */
export function movedLocks(locks: readonly string[], move: Move | undefined): readonly string[] {
  if (!move) return locks;
  const { path, index, by } = move;
  return locks.flatMap((lock) => {
    const own = lock.startsWith(`${path}[`) ? /^\[(\d+)\](.*)$/s.exec(lock.slice(path.length)) : null;
    if (!own) return lock;
    const at = Number(own[1]);
    if (by === -1 && at === index) return [];
    const isAfter = by === 1 ? at >= index : at > index;
    return `${path}[${isAfter ? at + by : at}]${own[2]}`;
  });
}
