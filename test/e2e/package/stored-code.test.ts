import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { GENERATING_COMMITS, readGeneratedCode } from "../../stored/generated-code.ts";
import { copyInstalledProject } from "./installed-project.ts";
import { outputOf, ROOT } from "./packed.ts";
import { writeProject } from "./write-project.ts";

const TSC = join(ROOT, "node_modules/typescript/bin/tsc");
const FLAGS = "--strict --noEmit --allowImportingTsExtensions --module nodenext --target es2024";
const PROGRAM = `import { toHex } from "kafka-wire/wire";
import { consumerProtocolAssignmentV3 as codec } from "./index.ts";
console.log(toHex(codec.encode({ assignedPartitions: [{ topic: "t", partitions: [1] }] })));`;

const project = copyInstalledProject();
afterAll(() => rmSync(project, { recursive: true }));

test.each(GENERATING_COMMITS)("the code that %s generated compiles and runs with the package", async (commit) => {
  const cwd = join(project, commit);
  writeProject(cwd, { ...readGeneratedCode(commit), "main.ts": PROGRAM });
  expect(await outputOf(process.execPath, [TSC, ...FLAGS.split(" "), "main.ts"], { cwd })).toBe("");
  expect(await outputOf(process.execPath, ["main.ts"], { cwd })).toBe("0003000000010001740000000100000001ffffffff\n");
});
