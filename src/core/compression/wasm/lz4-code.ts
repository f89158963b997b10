import { LAST_LITERALS, SMALLEST_MATCH, TAIL } from "../lz4-block.ts";
import {
  at,
  distance,
  end,
  failIf,
  forEachMatch,
  length,
  limit,
  literals,
  part,
  readByte,
  readLiterals,
  readMatch,
  tag,
  to,
  writeBytes,
  writeLiterals,
} from "./block-code.ts";
import {
  add,
  advance,
  and,
  atLeast,
  block,
  type Code,
  doWhile,
  equal,
  greater,
  less,
  load8,
  load16,
  load128,
  loopWhile,
  min,
  or,
  set,
  shiftLeft,
  shiftRight,
  store128,
  subtract,
  type Word,
  when,
} from "./language.ts";

/** Returns the code of `readLz4Block`. */
export function buildLz4Reader(): Code[] {
  return [
    loopWhile(less(at, end), [
      readByte(tag),
      set(literals, shiftRight(tag, 4)),
      // A few literals stay within the gaps of the memory, so the later checks are enough for them.
      when(
        less(literals, 15),
        [store128(to, load128(at)), advance(to, literals), advance(at, literals)],
        [addParts(literals), readLiterals()],
      ),
      when(less(at, end), [
        set(distance, load16(at)),
        advance(at, 2),
        readMatchLength(),
        advance(length, SMALLEST_MATCH),
        readMatch(),
      ]),
    ]),
    failIf(or(greater(at, end), greater(to, limit))),
  ];
}

/** Many matches have one more byte of length, so that byte is read without a branch. */
function readMatchLength(): Code {
  const isLong = equal(and(tag, 15), 15);
  return block([
    set(part, and(load8(at), subtract(0, isLong))),
    set(length, add(and(tag, 15), part)),
    advance(at, isLong),
    when(equal(part, 255), [addParts(length)]),
  ]);
}

function addParts(target: Code): Code {
  return doWhile([failIf(atLeast(at, end)), readByte(part), advance(target, part)], equal(part, 255));
}

/** Returns the code of `writeLz4Block`. */
export function buildLz4Writer(): Code[] {
  return [
    forEachMatch(subtract(end, TAIL), subtract(end, LAST_LITERALS), [
      advance(length, -SMALLEST_MATCH),
      startSequence(min(length, 15)),
      writeBytes(distance, 2),
      extendLength(length),
    ]),
    startSequence(0),
  ];
}

function startSequence(matchBits: Word): Code {
  return block([
    writeBytes(or(shiftLeft(min(literals, 15), 4), matchBits), 1),
    extendLength(literals),
    writeLiterals(),
  ]);
}

function extendLength(total: Code): Code {
  return when(atLeast(total, 15), [
    set(part, subtract(total, 15)),
    loopWhile(atLeast(part, 255), [writeBytes(255, 1), advance(part, -255)]),
    writeBytes(part, 1),
  ]);
}
