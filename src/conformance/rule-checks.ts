/** Tells the reference which checks test a rule. @module */

import { defaultCatalog } from "../core/catalog/index.ts";
import { groupsByKey } from "../core/collections/index.ts";
import { DURABILITY_CHECKS, listChecks, STAYS_UP } from "./broker/index.ts";
import { CLIENT_CHECKS } from "./client/index.ts";
import { chooseVectorSets, describeVector } from "./vectors/index.ts";

export { describeUncheckedRules } from "./broker/index.ts";

/** The checks of one kind of program that test a rule. */
export interface RuleChecks {
  ruleId: string;
  subject: "client" | "codec" | "broker";
  ids: string[];
  /** What happens in them. */
  stories: string[];
  /** The command that runs them. */
  command: string;
  /** The page of the manual about that command, from the site's root. */
  manual: string;
}

/** Returns the checks by the ID of their rule. */
export function groupChecksByRule(): Map<string, RuleChecks[]> {
  const forClients = [...groupsByKey(CLIENT_CHECKS, ({ rule }) => rule)].map(([ruleId, checks]): RuleChecks => {
    const ids = checks.map(({ id }) => id);
    // More than a hundred cases share one rule, so their folders stand for them.
    const patterns = [...new Set(checks.map(({ id, caseFile }) => (caseFile ? id.split("/", 2).join("/") : id)))];
    const stories = checks.map(({ story, isLatent }) => (isLatent ? `${story} No Kafka does this today.` : story));
    const command = `kwire test client ${formatOnlyFlags(patterns)} -- ./adapter`;
    return { ruleId, subject: "client", ids, stories: [...new Set(stories)], command, manual: "docs/clients/" };
  });
  const forBrokers = [...groupsByKey(listChecks(), ({ rule }) => rule.ruleId)].map(([ruleId, checks]): RuleChecks => {
    const ids = checks.map(({ id }) => id);
    const stories = [...new Set(checks.map(({ rule }) => rule.text))];
    const withoutVersions = [...new Set(ids.map((id) => id.replace(/\/v\d+$/, "")))];
    // The broker must stay up during all other checks.
    const patterns = ids.includes(STAYS_UP.id) ? [] : withoutVersions;
    const onlyFlags = formatOnlyFlags(ids[0]!.startsWith("bytes/") ? ["bytes"] : patterns);
    const needsCommand =
      ids.includes(STAYS_UP.id) || DURABILITY_CHECKS.some(({ id, signals }) => ids.includes(id) && signals.length > 0);
    const command = `kwire test broker localhost:9092 --allow-changes ${onlyFlags}${needsCommand ? " -- ./broker" : ""}`;
    return { ruleId, subject: "broker", ids, stories, command, manual: "docs/test-a-broker/" };
  });
  return groupsByKey([...forClients, ...listCodecChecks(), ...forBrokers], ({ ruleId }) => ruleId);
}

function listCodecChecks(): RuleChecks[] {
  const all = chooseVectorSets(defaultCatalog()).flatMap(({ vectors }) => vectors);
  return [...groupsByKey(all, ({ ruleId }) => ruleId)].map(([ruleId, vectors]) => {
    const changes = [...new Set(vectors.map(({ change }) => change))];
    const stories = changes.map((change) =>
      describeVector({ change, path: change.includes("-tag") ? "A struct" : "A field" }),
    );
    const patterns =
      ruleId === "message-sets" ? ["records/v0", "records/v1"] : changes.map((change) => `'*/${change}'`);
    const command = `kwire test codec ${formatOnlyFlags(patterns)} -- ./adapter`;
    return { ruleId, subject: "codec", ids: vectors.map(({ id }) => id), stories, command, manual: "docs/codecs/" };
  });
}

function formatOnlyFlags(ids: readonly string[]): string {
  return ids.map((id) => `\\\n  --only ${id}`).join(" ");
}
