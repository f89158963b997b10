import { test } from "vitest";
import { readOutsideCases } from "../../inspect/recognize/cases.ts";
import { testCases } from "../../inspect/recognize/test-cases.ts";

const cases = readOutsideCases();
if (cases) testCases(cases, { all: 432, whole: 383, rules: 53 });
else test.skip("bytes from the tests of other projects: ../shared/cases isn't there");
