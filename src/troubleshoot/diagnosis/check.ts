import { groupsOf, type Some } from "../../core/collections/index.ts";
import type { Ledger } from "../ledger/index.ts";
import { causesOfFinding, type FindingId } from "../situations/index.ts";
import type { ShownFinding } from "./finding.ts";
import type { Gap } from "./result.ts";

/** What a check or a cause says about violations. Lists can have entries that don't apply. */
export interface Description
  extends Pick<
    ShownFinding,
    "summary" | "fix" | "settings" | "knownProblem" | "evidence" | "isEvidenceInRecords" | "picture" | "record"
  > {
  /** A problem by default. */
  isNote?: boolean;
  isEarly?: boolean;
  /** Only for a note: `unproven` if what it saw may be harm. */
  allows?: Gap["allows"];
  commands?: (string | undefined | false)[];
  subjects: (string | undefined | false)[];
  details: (string | undefined | false)[];
  /** By default, those of the picture's first line. */
  fields?: string[];
  /** A situation that says more than that of the finding's ID, such as the one of an error code. The finding links to it. */
  situationId?: string | undefined;
  /** The names that connect it to its cause or its consequences. By default, its subjects. */
  affects?: (string | undefined)[];
  /** The brokers whose trouble can lead to it. Unlike `affects`, they don't make it the cause of anything. */
  dependsOn?: (string | undefined)[];
  /** The findings that its facts explain, if they affect the same names. This overrides the catalogue's order. */
  leadsTo?: readonly FindingId[] | undefined;
  /** By default, the whole capture. */
  during?: readonly [start: number, end: number];
}

/** A kind of finding, and its place among the others. */
export interface FindingKind {
  /** Its situation in `catalog/situations/`, which has its causes, its steps, and the findings that it follows. */
  id: FindingId;
  /**
   * - `symptom`: many things lead to it, so it is listed under any finding that affects the same names at the same time.
   * - `harm`: it stays a finding of its own, after its cause.
   */
  role?: "symptom" | "harm";
}

/** Turns violations into findings. */
interface Explanation<Violation> extends FindingKind {
  /** Violations with the same key make one finding. By default, each makes its own. */
  keyOf?(violation: Violation): unknown;
  /** Returns undefined if the violations turn out to be normal. */
  describe(violations: Some<Violation>, ledger: Ledger): Description | undefined;
}

/** Finds where something doesn't hold that holds in all healthy traffic. It describes the violations that no cause fits. */
export interface Check<Violation> extends Explanation<Violation> {
  find(ledger: Ledger): Iterable<Violation>;
}

/** Knows one reason why a check breaks, and its fix. */
export interface Cause<Violation> extends Explanation<Violation> {
  fits(violation: Violation, ledger: Ledger): boolean;
}

/** A description with its kind. */
export interface Described extends Description {
  kind: FindingKind;
  /** The IDs that can lead to it. If both affect the same names at the same time, it is listed under its cause. */
  follows: readonly string[];
}

/** A check with its causes. */
export interface ExplainedCheck {
  kinds: readonly FindingKind[];
  /** Yields one finding after the other. */
  run(ledger: Ledger): Iterable<Described>;
}

/** Gives a description its kind. */
export function describedAs(kind: FindingKind, description: Description): Described {
  return { ...description, kind, follows: causesOfFinding(kind.id) };
}

/** Gives each violation of a check to the first cause that fits it, or else to the check. So no violation can get lost. */
export function explained<Violation>(
  check: Check<Violation>,
  causes: readonly Cause<Violation>[] = [],
): ExplainedCheck {
  const kinds: Explanation<Violation>[] = [...causes, check];
  return {
    kinds,
    *run(ledger) {
      const explained = Array.from(check.find(ledger), (violation) => ({
        violation,
        kind: causes.find((cause) => cause.fits(violation, ledger)) ?? check,
      }));
      for (const kind of kinds) {
        const own = explained.filter((one) => one.kind === kind).map(({ violation }) => violation);
        for (const violations of kind.keyOf ? groupsOf(own, kind.keyOf) : own.map((one): Some<Violation> => [one])) {
          const description = kind.describe(violations, ledger);
          if (description) yield describedAs(kind, description);
        }
      }
    },
  };
}
