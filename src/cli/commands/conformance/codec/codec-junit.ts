import type { CodecReport } from "../../../../conformance/codec/index.ts";
import { listMistakeLines } from "../../../../conformance/shared/index.ts";
import { groupsOf } from "../../../../core/collections/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import { counted } from "../../../../core/text/index.ts";
import { toHex } from "../../../../core/wire/index.ts";
import type { JunitCase } from "../../../io/junit-xml.ts";

/** Returns a case for each cause of failures, and one for each version of a message that has no failure. */
export function listCodecCases(report: CodecReport): JunitCase[] {
  const failures = report
    .findCauses()
    .filter((cause) => cause.checks[0].result === "fail")
    .map(
      ({
        checks: [{ id, set, deviation, isKnown, mistakes }],
        ruleId,
        story,
        field,
        bytes,
        messages,
        command,
      }): JunitCase => {
        const message = `${isKnown ? "known failure: " : ""}${field ? `${field}: ` : ""}${deviation!.reason}`;
        const details = [
          ...listMistakeLines({ mistakes }),
          getRule(ruleId).text,
          story,
          toHex(bytes),
          messages.join("; "),
          command,
        ]
          .concat(deviation!.stderr ?? [])
          .join("\n");
        return { classname: set.schema, name: id, result: { kind: isKnown ? "skipped" : "failure", message, details } };
      },
    );
  const others = groupsOf(report.checks, ({ set }) => set)
    .filter((results) => results.every(({ result }) => result !== "fail"))
    .map((results): JunitCase => {
      const [{ set, result, deviation }] = results;
      const names = { classname: set.schema, name: set.id };
      const checked = results.filter((check) => check.result === "pass" || check.result === "note").length;
      if (checked === 0) return { ...names, result: { kind: "skipped", message: deviation?.reason ?? result } };
      return { ...names, result: undefined, output: `${checked} of ${counted(results.length, "vector")} checked` };
    });
  return failures.concat(others);
}
