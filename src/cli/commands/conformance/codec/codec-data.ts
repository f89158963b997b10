/** A codec's results for programs: JSON and JUnit. @module */

import { describeVector } from "../../../../conformance/vectors/index.ts";
import { groupsOf } from "../../../../core/collections/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { toHex } from "../../../../core/wire/index.ts";
import type { JunitCase } from "../../../io/junit-xml.ts";
import type { CodecCause, CodecRun } from "./codec-causes.ts";

/** Returns the causes and the checks of `--json`. */
export function formatCodecJson({ checks }: CodecRun, causes: readonly CodecCause[]): object {
  const causeIds = new Map(causes.flatMap((cause) => cause.checks.map((check) => [check, cause.checks[0].id])));
  return {
    causes: causes.map(({ checks: same, bytes, field, byteOffset, messages, patterns, command }) => {
      const [{ id, result, isKnown, vector, deviation }] = same;
      const { id: ruleId, text: rule, page } = getRule(vector.ruleId);
      const { reason, written, stderr } = deviation!;
      const evidence = { field, byteOffset, hex: toHex(bytes), written: written && toHex(written.bytes), stderr };
      const story = describeVector(vector);
      return {
        id,
        result,
        known: isKnown,
        count: same.length,
        reason,
        ruleId,
        rule,
        page,
        story,
        ...evidence,
        messages,
        patterns,
        command,
      };
    }),
    checks: checks.map((check) => {
      const { id, result, set, vector, deviation } = check;
      const api = set.api?.name ?? set.schema;
      return {
        id,
        result,
        api,
        version: set.version,
        ruleId: vector.ruleId,
        reason: deviation?.reason,
        cause: causeIds.get(check),
      };
    }),
  };
}

/** Returns a case for each cause of failures, and one for each version of a message that has no failure. */
export function listCodecCases({ checks }: CodecRun, causes: readonly CodecCause[]): JunitCase[] {
  const failures = causes
    .filter((cause) => cause.checks[0].result === "fail")
    .map(({ checks: [{ id, set, vector, deviation, isKnown }], field, bytes, messages, command }): JunitCase => {
      const message = `${isKnown ? "known failure: " : ""}${field ? `${field}: ` : ""}${deviation!.reason}`;
      const details = [getRule(vector.ruleId).text, describeVector(vector), toHex(bytes), messages.join("; "), command]
        .concat(deviation!.stderr ?? [])
        .join("\n");
      return { classname: set.schema, name: id, result: { kind: isKnown ? "skipped" : "failure", message, details } };
    });
  const others = groupsOf(checks, ({ set }) => set)
    .filter((results) => results.every(({ result }) => result !== "fail"))
    .map((results): JunitCase => {
      const [{ set, result, deviation }] = results;
      const names = { classname: set.schema, name: set.id };
      const missed = results.find(({ isProblem }) => isProblem);
      if (missed)
        return { ...names, result: { kind: "failure", message: `${missed.id}: ${missed.deviation!.reason}` } };
      const checked = results.filter((check) => check.result === "pass" || check.result === "note").length;
      if (checked === 0) return { ...names, result: { kind: "skipped", message: deviation?.reason ?? result } };
      return { ...names, result: undefined, output: `${checked} of ${counted(results.length, "vector")} checked` };
    });
  return failures.concat(others);
}
