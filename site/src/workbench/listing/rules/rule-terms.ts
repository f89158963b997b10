/** A word that a rule can have. The tap sends the rows of its `RULE_WORDS`. */
export interface Word {
  word: string;
  group: "select" | "fault" | "when" | "trigger";
  /** A placeholder in capitals, or an example. Undefined if the word has no value. */
  value?: string | undefined;
  help: string;
}

/** One of the scenarios that come with kwire. */
export interface Scenario {
  name: string;
  rules: readonly string[];
}

/** The facts about a tap that never change. */
export interface TapSetup {
  /** The bootstrap server for clients. */
  address: string;
  seed: number;
  words: readonly Word[];
  scenarios: readonly Scenario[];
}

/** The values that a tap has seen, by the word that selects them: `{ topic: ["orders"] }`. */
export type SeenValues = Readonly<Record<string, readonly string[]>>;

/** A rule that a tap has. */
export interface TapRule {
  id: number;
  rule: string;
  hits: number;
}
