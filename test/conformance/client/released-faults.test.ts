import { expect, test } from "vitest";
import type { ClientCheck } from "../../../src/conformance/client/check.ts";
import { parseFault } from "../../../src/conformance/cluster/index.ts";
import { digest, RELEASED_CHECKS, testReleasedRuns } from "./released-runs.ts";

test("each check keeps its rule, story, features, cluster and case file", () => {
  const folders = Map.groupBy(RELEASED_CHECKS, ({ id }) => id.split("/").slice(0, 2).join("/"));
  expect(Array.from(folders, ([folder, checks]) => `${folder}: ${checks.length}, ${digest(checks)}`)).toMatchSnapshot();
});

/** Case files share their code, so one run for each kind of fault and of client is enough. */
function nameKind({ action, faults, needs }: ClientCheck): string {
  const { word, isAfter, times } = parseFault(faults!.at(-1)!);
  return `${action} ${word} ${isAfter} ${times === Infinity} ${needs!.includes("consumer-groups")} ${needs!.includes("seek")}`;
}

const kinds = Map.groupBy(
  RELEASED_CHECKS.filter(({ caseFile }) => caseFile),
  nameKind,
);
testReleasedRuns(Array.from(kinds.values(), (same) => same.at(-1)!));
