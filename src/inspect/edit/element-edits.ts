import { encodeValue } from "../../core/codec/index.ts";
import { sampleOf } from "../../core/protocol/index.ts";
import { BATCH, INFLATED_MESSAGES, INFLATED_RECORDS, RECORD } from "../../core/records/index.ts";
import { kindOf, LENGTH, type Node, typeOfValue } from "../../core/trace/index.ts";
import { invalidEdit } from "./invalid-edit.ts";
import { removeMessage } from "./message-edits.ts";
import { newHeader } from "./new-record.ts";
import { idOf, type Place, pathAt } from "./place.ts";
import type { Plan } from "./plan.ts";
import { addFirstRecord, addRecord, isEmptyBatch, removeRecord } from "./record-edits.ts";
import { numberSplice, removal, type Splice } from "./splice.ts";

/** Adds an element to an array, at an index or at its end. */
export function addElement(place: Place, at: number | undefined): Plan {
  const { node } = place;
  if (isEmptyBatch(node)) return addFirstRecord(place);
  const elements = elementsOf(node);
  const index = Math.min(Math.max(at ?? elements.length, 0), elements.length);
  if (isRecordList(node)) return addRecord(place, elements, index);
  const bytes = newElement(node);
  if (!bytes) throw invalidEdit("you can't add an element here");
  const start = elements[index]?.start ?? elements.at(-1)?.end ?? countOf(node)?.end ?? node.end;
  return {
    splices: [{ start, end: start, bytes, why: "edited" }, ...countSplice(node, 1)],
    around: place,
    select: `${pathAt(place)}[${index}]`,
    moves: { path: pathAt(place), index, by: 1 },
  };
}

/** Removes an element. */
export function removeElement({ node, parent: list }: Place): Plan {
  if (!list || !isElement(node)) throw invalidEdit("this isn't an element of an array");
  const elements = elementsOf(list.node);
  const index = elements.indexOf(node);
  if (isRecordList(list.node)) return removeRecord(list, elements, index);
  if (list.node.of === INFLATED_MESSAGES) return removeMessage(list, elements, index);
  return {
    splices: [removal(node), ...countSplice(list.node, -1)],
    around: list,
    select: idOf(list),
    moves: { path: pathAt(list), index, by: -1 },
  };
}

/** Whether elements can be added to a node. */
export function canAdd(node: Node): boolean {
  return isEmptyBatch(node) || isRecordList(node) || node.of === RECORD.headers || typeOfValue(node)?.kind === "array";
}

/**
 * Whether a node is an element that can be removed. That's not possible for batches, because there is no count or size
 * to update.
 */
export function isElement({ of, index }: Node): boolean {
  return index >= 0 && of.kind !== "record-batch";
}

function isRecordList({ of }: Node): boolean {
  return of === BATCH.records || of === INFLATED_RECORDS;
}

function elementsOf({ children }: Node): Node[] {
  return children.filter(({ index }) => index >= 0);
}

function newElement(list: Node): Uint8Array | undefined {
  if (list.of === RECORD.headers) return newHeader();
  const type = typeOfValue(list);
  return type?.kind === "array" ? encodeValue(type.element, sampleOf(type.element)) : undefined;
}

function countOf({ children: [first] }: Node): Node | undefined {
  return first && kindOf(first) === "length" ? first : undefined;
}

/**
 * Updates the count before an array, even if the array is null. If the count was wrong, the difference stays the same.
 */
function countSplice(list: Node, by: 1 | -1): Splice[] {
  const count = countOf(list);
  if (!count) return [];
  const first = count.of === LENGTH.uvarint ? 1 : 0;
  return [numberSplice(count, Math.max(Math.max(Number(count.value), first) + by, first))];
}
