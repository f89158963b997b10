import { listRuleAreas, type RuleArea } from "../../../../../src/core/rules/index.ts";
import { formatRuleArea } from "../../../lib/rules.ts";

/** One file for each area of rules. */
export function getStaticPaths(): { params: { area: string }; props: { area: RuleArea } }[] {
  return listRuleAreas().map((area) => ({ params: { area: area.id }, props: { area } }));
}

/** The rules of an area as Markdown. */
export function GET({ props }: { props: { area: RuleArea } }): Response {
  return new Response(formatRuleArea(props.area));
}
