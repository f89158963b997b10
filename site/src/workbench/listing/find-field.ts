import { keyOf } from "../../../../src/core/trace/index.ts";
import { type Place, placesIn, rootOf, type View } from "../../../../src/inspect/edit/index.ts";
import type { Picture } from "../../../../src/troubleshoot/diagnosis/index.ts";

/** Describes a field of an exchange. */
export interface WantedField extends Pick<Picture, "partition" | "errorCode"> {
  /** The keys that it can have, the likeliest first. */
  fields: readonly string[];
  /** Its value, if that is known. */
  value?: number | undefined;
}

/** Returns the field that fits best, and the index of its message. The response wins a tie. */
export function findField(
  views: readonly (View | undefined)[],
  { fields, value, partition, errorCode }: WantedField,
): { message: number; place: Place } | undefined {
  let best: { message: number; place: Place; score: number } | undefined;
  for (const [message, view] of [...views.entries()].reverse())
    for (const place of view ? placesIn(rootOf(view)) : []) {
      const { node } = place;
      const key = keyOf(node) ?? "";
      const isError = key.endsWith("rrorCode");
      const rank = fields.indexOf(isError ? "errorCode" : key);
      if (rank < 0 || node.value === null || (isError && node.value === 0)) continue;
      if (partition && isElsewhere(place, partition)) continue;
      const hasValue =
        typeof node.value !== "object" && Number(node.value) === (isError ? (errorCode ?? node.value) : value);
      const score = (hasValue ? fields.length : 0) - rank;
      if (!best || score > best.score) best = { message, place, score };
    }
  return best;
}

/** Whether a field is in the entry of another topic or partition. */
function isElsewhere({ parent }: Place, partition: NonNullable<Picture["partition"]>): boolean {
  if (!parent) return false;
  const { topic, topicId, index } = partition;
  const own: Record<string, unknown> = { name: topic, topic, topicId, index, partition: index, partitionIndex: index };
  const isOther =
    parent.node.index >= 0 &&
    parent.node.children.some((node) => {
      const wanted = own[keyOf(node) ?? ""];
      return wanted !== undefined && wanted !== "" && node.value !== wanted;
    });
  return isOther || isElsewhere(parent, partition);
}
