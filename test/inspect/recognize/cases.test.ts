import { readOwnCases } from "./cases.ts";
import { testCases } from "./test-cases.ts";

testCases(readOwnCases(), { all: 43, whole: 24, rules: 29 });
