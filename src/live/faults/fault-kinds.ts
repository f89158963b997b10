import type { Filter } from "../../traffic/analysis/index.ts";
import { planError, planReadError } from "./plan-error.ts";
import { objectionToWrongCrc, planReadWrongCrc, planWrongCrc } from "./plan-wrong-crc.ts";
import type { FaultKind } from "./rule.ts";

/** The other words of a rule, apart from the filters. */
export const MOMENT_WORDS = ["before", "after"] as const;
/** These have a value. */
export const SETTING_WORDS = ["partition", "level", "skip", "times", "every"] as const;
type OtherWord = (typeof MOMENT_WORDS | typeof SETTING_WORDS)[number] | keyof Filter;

/** The kinds of faults, by their word in a rule. The parser, the injector, `Link` and the help read these rows. */
export const FAULT_KINDS: Readonly<Record<string, FaultKind>> = {
  error: { value: "error", plan: planError, planRead: planReadError },
  delay: { value: "duration", when: "before", link: { holds: "message" } },
  throttle: {
    value: "duration",
    when: "after",
    link: { holds: "next-request" },
    reportsIn: "throttleTimeMs",
    objection: ({ when }) => (when === "before" ? "throttle changes the response: leave out before" : undefined),
  },
  disconnect: { value: "none", when: "before", link: { sends: "nothing", ends: "close" } },
  silence: { value: "none", when: "before", link: { sends: "nothing", ends: "silence" } },
  truncate: { value: "none", when: "after", link: { sends: "half", ends: "close" } },
  "wrong-crc": { value: "none", plan: planWrongCrc, planRead: planReadWrongCrc, objection: objectionToWrongCrc },
} satisfies Record<string, FaultKind> & { [Word in OtherWord]?: never };

const EXAMPLE_VALUES: Readonly<Record<FaultKind["value"], string>> = { none: "", duration: "=2s", error: "=NAME" };

/** Returns each kind as the help shows it, such as `delay=2s`. */
export function faultExamples(): string[] {
  return Object.entries(FAULT_KINDS).map(([word, { value }]) => word + EXAMPLE_VALUES[value]);
}
