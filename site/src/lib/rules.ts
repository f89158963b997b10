import {
  describeProof,
  describeProtection,
  findSourceUrl,
  formatApis,
  getProtections,
  groupByReader,
  groupByRole,
  type ProtocolRule,
  type RuleArea,
} from "../../../src/core/rules/index.ts";
import { allGotchas } from "../../../src/inspect/gotchas/index.ts";
import { catalog } from "./catalog.ts";

/** A text with an address from the site's root, or a whole address. Without an address, it's only text. */
export interface RuleLink {
  text: string;
  href: string | undefined;
}

/** Links each API of a rule to its newest version that has the rule. A fork's site may lack the API. */
export function linkApis({ apis }: ProtocolRule): RuleLink[] {
  if (apis.length === 0) return [{ text: formatApis(apis), href: undefined }];
  return apis.map((entry) => {
    const api = catalog.findApi(entry.name);
    const versions = api ? catalog.versions(api.request.name) : [];
    const newest = versions.findLast((version) => entry.versions?.contains(version) ?? true);
    return { text: formatApis([entry]), href: newest === undefined ? undefined : `${entry.name}/v${newest}/#rules` };
  });
}

/** Links the sources of a rule to Kafka's code, a KIP or an RFC. */
export function linkSources({ sources }: Pick<ProtocolRule, "sources">): RuleLink[] {
  return sources.map((text) => ({ text, href: findSourceUrl(text, catalog) }));
}

/** Writes the sources of a rule with their links, and whether it is proven, as Markdown. */
export function formatEvidence(rule: Pick<ProtocolRule, "id" | "sources">): string {
  // The title of a KIP can have parentheses.
  const links = linkSources(rule).map(({ text, href }) => (href ? `[${text}](<${href}>)` : text));
  return `Source: ${links.join(", ")}. ${describeProof(rule.id)}`;
}

/** Links the place in a client or a tool that needs a broker to follow a rule. */
export function linkDependent(ruleId: string): RuleLink | undefined {
  const source = getProtections()[ruleId]?.source;
  return source === undefined ? undefined : linkSources({ sources: [source] })[0];
}

function formatProtection(ruleId: string): string | undefined {
  const dependent = linkDependent(ruleId);
  const protection = describeProtection(ruleId);
  return dependent ? `${protection} See [${dependent.text}](<${dependent.href}>).` : protection;
}

/** Links the gotcha and the guide that explain a rule. */
export function linkExplanations({ id, guide }: ProtocolRule): RuleLink[] {
  const hasGotcha = allGotchas().some((gotcha) => gotcha.id === id);
  return [
    ...(hasGotcha ? [{ text: "Gotcha", href: `gotchas/#${id}` }] : []),
    ...(guide ? [{ text: "Guide", href: guide }] : []),
  ];
}

/** Writes the rules of an API as a section of its Markdown page. */
export function formatApiRules(api: string, rules: readonly ProtocolRule[]): string {
  const formatRule = ({ id, text, page, guide }: ProtocolRule): string =>
    `- ${text} ([${id}](../../${page})${guide ? `, [guide](../../${guide})` : ""})`;
  const groups = groupByReader(api, rules).map(
    (group) => `### ${group.label}\n\n${group.rules.map(formatRule).join("\n")}`,
  );
  return rules.length > 0 ? ["## Rules", ...groups].join("\n\n") : "";
}

/** Writes the page of an area as Markdown. */
export function formatRuleArea({ title, about, rules }: RuleArea): string {
  const formatRule = ({ id, text, effect, apis, sources }: ProtocolRule): string =>
    `- **${id}** (${formatApis(apis)}). ${[text, effect, formatProtection(id)].filter(Boolean).join(" ")} ${formatEvidence({ id, sources })}`;
  const groups = groupByRole(rules).map((group) => `## ${group.label}\n\n${group.rules.map(formatRule).join("\n")}`);
  return `${[`# Rules: ${title}`, about, ...groups].join("\n\n")}\n`;
}
