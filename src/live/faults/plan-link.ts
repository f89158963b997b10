import type { FaultPlan, RuledRequest } from "./fault-plan.ts";
import type { LinkKind, Rule } from "./rule.ts";

/** Plans a fault of the connection. Returns undefined if it would have no effect on this request. */
export function planLink(kind: LinkKind, rule: Rule, { body, responseStruct }: RuledRequest): FaultPlan | undefined {
  const { link, reportsIn } = kind;
  const transport = { ...link, when: rule.when ?? kind.when, ms: rule.amount };
  const needsResponse = link.holds !== undefined && transport.when === "after";
  if (needsResponse && body.acks === 0) return undefined;
  if (!reportsIn) return { transport };
  if (!responseStruct.fields.some(({ key }) => key === reportsIn)) return undefined;
  return { transport, edit: (response) => ({ ...response, [reportsIn]: rule.amount }) };
}
