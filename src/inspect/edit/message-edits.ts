import { MESSAGE, MESSAGE_BATCH } from "../../core/records/index.ts";
import type { Node } from "../../core/trace/index.ts";
import { childOf } from "./fields.ts";
import { invalidEdit } from "./invalid-edit.ts";
import { around, idOf, type Place, pathAt } from "./place.ts";
import type { Plan } from "./plan.ts";
import { removal, type Splice } from "./splice.ts";
import { fixedBytes } from "./typed-value.ts";

/**
 * Removes a message from a compressed one. The outer message has the offset of the last one inside.
 * @throws KwireError `invalid-value` if it's the only one
 */
export function removeMessage(list: Place, messages: readonly Node[], index: number): Plan {
  if (messages.length === 1) throw invalidEdit("a compressed message must contain at least one other message");
  const wrapper = list.inside && around(list.inside, ({ of }) => of === MESSAGE_BATCH);
  const offset = childOf(wrapper?.node, MESSAGE.offset);
  const headers: Splice[] = [];
  if (offset && index === messages.length - 1) {
    const moved = offsetOf(messages.at(-2)) - offsetOf(messages.at(-1));
    const bytes = fixedBytes("int64", BigInt.asIntN(64, (offset.value as bigint) + moved));
    headers.push({ start: offset.start, end: offset.end, bytes, why: "followed" });
  }
  return {
    splices: [removal(messages[index]!)],
    headers,
    around: list,
    select: idOf(list),
    moves: { path: pathAt(list), index, by: -1 },
  };
}

function offsetOf(message: Node | undefined): bigint {
  const value = childOf(message, MESSAGE.offset)?.value;
  return typeof value === "bigint" ? value : 0n;
}
