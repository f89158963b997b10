import { expect, test } from "vitest";
import type { ModuleDiagnostic } from "vitest/node";
import { formatSlowestFiles } from "../../scripts/lib/slowest-files.ts";

const createFile = (name: string, collectDuration: number, duration: number) => ({
  relativeModuleId: name,
  diagnostic: () => ({ collectDuration, duration }) as ModuleDiagnostic,
});

test("the ten slowest files are listed, the slowest first, and a file's time includes its imports", () => {
  const others = Array.from({ length: 11 }, (_, seconds) => createFile(`${seconds}.test.ts`, 0, seconds * 1000));
  const lines = formatSlowestFiles([...others, createFile("imports.test.ts", 120_000, 340)]).split("\n");
  expect(lines.slice(0, 3)).toEqual(["Slowest files:", "  120.3 s  imports.test.ts", "   10.0 s  10.test.ts"]);
  expect(lines.slice(10)).toEqual(["    2.0 s  2.test.ts"]);
});
