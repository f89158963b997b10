/** Reads from the traffic why a consumer has delivered a record again, without a rebalance. @module */

import { errorCodes } from "../../core/messages/index.ts";
import type { CallLine, NodeCall } from "../cluster/index.ts";
import { ERROR_RULES } from "./stall.ts";

const LOST_DELIVERIES: readonly NodeCall["delivery"][] = ["half", "close", "none"];

/**
 * Returns the rules that the exchanges point to, the most general first.
 * A race can repeat a record in any check, so the check's situation is only to blame if the traffic shows that.
 */
export function findRepeatRules(calls: readonly NodeCall[], partition: string, offset: bigint): readonly string[] {
  const fetches = calls.filter(({ api }) => api === "Fetch");
  const listLines = ({ lines }: NodeCall): CallLine[] => lines.filter((line) => line.partition === partition);
  const hasRecord = ({ batches = [], isLost }: CallLine): boolean =>
    !isLost && batches.some(({ baseOffset, lastOffset }) => baseOffset <= offset && offset <= lastOffset);
  const isPast = ({ offsets: [fetchOffset] = [] }: CallLine): boolean =>
    fetchOffset === undefined || fetchOffset > offset;

  // If a record has only come again as the start of a batch, the consumer should have skipped it.
  const [, ...repeats] = fetches.flatMap(listLines).filter(hasRecord);
  if (repeats.length > 0 && repeats.every(isPast)) return ["skip-earlier-records"];

  // A race asks for the record again at once. A failed Fetch request only counts if it came before that.
  const firstIndex = fetches.findIndex((call) => listLines(call).some(hasRecord));
  const refetchIndex = fetches.findIndex((call, index) => index > firstIndex && !listLines(call).every(isPast));
  const between = firstIndex < 0 || refetchIndex < 0 ? [] : fetches.slice(firstIndex + 1, refetchIndex);
  const failed = between.find((call) => call.nodeId === fetches[firstIndex]!.nodeId && hasFailed(call));
  if (!failed) return ["deliver-in-order"];
  const isOutOfRange = listLines(failed).some(({ errorCode }) => errorCode === errorCodes.OFFSET_OUT_OF_RANGE);
  return isOutOfRange ? ERROR_RULES.OFFSET_OUT_OF_RANGE! : ["keep-position"];
}

function hasFailed({ delivery, lines }: NodeCall): boolean {
  return LOST_DELIVERIES.includes(delivery) || lines.some(({ errorCode }) => errorCode !== 0);
}
