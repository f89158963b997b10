// Users run released suites in CI, so their steps must stay as they are. `durability.txt` has the hashes of 0.8.0.
import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { DURABILITY_CHECKS } from "../../../../src/conformance/broker/durability/checks.ts";
import { readText } from "../../../source-file.ts";

test("each durability check of suite 5 has the steps and signals of its release", () => {
  const lines = DURABILITY_CHECKS.filter(({ suite }) => suite === 5).map(
    ({ id, signals, script: { phases, duringStop } }) =>
      `${id} ${hash("sha1", JSON.stringify([signals, phases, duringStop])).slice(0, 8)}\n`,
  );
  expect(lines.join(""), "Put a new step into a new row, with a higher suite.").toBe(
    readText("test/conformance/broker/released/durability.txt"),
  );
});
