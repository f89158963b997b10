/** Lists and maps, some of them in bounded memory. @module */

export { BoundedMap } from "./bounded-map.ts";
export { groupsByKey, groupsOf, highest, type Some, sumOf } from "./lists.ts";
export { PairMap } from "./pair-map.ts";
export { ShortMap } from "./short-map.ts";
