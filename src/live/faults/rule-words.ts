import { FILTERS } from "../../traffic/analysis/index.ts";
import { FAULT_KINDS } from "./fault-kinds.ts";

/** A word that a rule can have. */
export interface RuleWord {
  word: string;
  /** `select` chooses requests, `when` is relative to the broker's work, and `trigger` chooses among the matches. */
  group: "select" | "fault" | "when" | "trigger";
  /** A value as the help shows it: a placeholder in capitals, or an example. Undefined if the word takes none. */
  value: string | undefined;
  help: string;
}

/** The words that are neither a fault nor a filter of captures. */
const OWN_WORDS: readonly RuleWord[] = [
  { word: "for", group: "select", value: "10s", help: "only for this long" },
  { word: "broker", group: "select", value: "ID", help: "only the broker with this node ID" },
  { word: "partition", group: "select", value: "N", help: "only this partition" },
  { word: "protocol", group: "select", value: "classic", help: "only members of groups with this protocol" },
  { word: "working", group: "select", value: undefined, help: "only after a consumer has got records" },
  { word: "mid-sequence", group: "select", value: undefined, help: "only idempotent writes with a sequence above 0" },
  { word: "acknowledging", group: "select", value: undefined, help: "only share requests that accept or reject" },
  { word: "before", group: "when", value: undefined, help: "hit the request, before the broker acts" },
  { word: "after", group: "when", value: undefined, help: "hit the response, after the broker has acted" },
  { word: "level", group: "select", value: "top", help: "put the error at the top level, or into each entry" },
  { word: "skip", group: "trigger", value: "N", help: "let the first N matches pass" },
  { word: "times", group: "trigger", value: "N", help: "stop after N hits" },
  { word: "every", group: "trigger", value: "N", help: "hit every Nth match" },
  { word: "chance", group: "trigger", value: "10%", help: "hit a match with this probability" },
  { word: "per-client", group: "trigger", value: "N", help: "stop after N hits for each client and topic or group" },
  { word: "within", group: "trigger", value: "N", help: "hit each client at its Nth match at the latest" },
  { word: "optional", group: "trigger", value: undefined, help: "don't fail the verdict if the rule never hits" },
];

/** In a rule, these filters also take a time after its start. */
const TIME_WORDS: Readonly<Record<string, Pick<RuleWord, "value" | "help">>> = {
  since: { value: "+5s", help: "only from this time on: +5s, or 14:05:30 in UTC" },
  until: { value: "+9s", help: "only before this time" },
};

const EXAMPLE_VALUES = { none: undefined, duration: "2s", error: "NAME" };

/** Every word of a rule. The parser, the help and the workbench read these rows. */
export const RULE_WORDS: readonly RuleWord[] = [
  ...FILTERS.flatMap((kind): RuleWord | [] => {
    if (kind.reads !== "request" || kind.form === "switch") return [];
    const { word, placeholder, help } = kind;
    return { word, group: "select", ...(TIME_WORDS[word] ?? { value: placeholder.toUpperCase(), help }) };
  }),
  ...Object.entries(FAULT_KINDS).map(
    ([word, { value, help }]): RuleWord => ({ word, group: "fault", value: EXAMPLE_VALUES[value], help }),
  ),
  ...OWN_WORDS,
];
