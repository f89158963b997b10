/** Lets the checks of groups run on a broker that gives a member its ID as it joins, which every client accepts. @module */

import { askId, askSecondId } from "../checks/shared-steps.ts";
import type { Body, CheckStep, SeriesState } from "../model/check.ts";

/** Whether a step only gets a member ID before the join. */
export function isAskingForId({ rule }: CheckStep): boolean {
  return rule === askId.rule;
}

/** On such a broker, this step would start a rebalance, and wait for its end. */
export function isAskingForSecondId({ name }: CheckStep): boolean {
  return name === askSecondId.name;
}

/** Takes the second member's ID from the leader's list, if no step has asked for it. */
export function findSecondMember({ members }: Body, { memberId, secondMemberId }: SeriesState): string {
  return secondMemberId || (members?.find((member: Body) => member.memberId !== memberId)?.memberId ?? "");
}
