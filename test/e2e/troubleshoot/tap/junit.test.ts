import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { longTest } from "../../../long.ts";

const ROOT = join(import.meta.dirname, "../../../..");
const QUICK_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

// The first run downloads Maven's plugins and the broker.
longTest(
  "in the JUnit example, an unsafe test fails, and the next ones pass with the same tap",
  {
    timeout: 600_000,
  },
  async () => {
    const cwd = mkdtempSync(join(tmpdir(), "kwire-junit-"));
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
    for (const name of ["pom.xml", "src"])
      cpSync(join(ROOT, "examples/tap/junit", name), join(cwd, name), { recursive: true });
    const script = `#!/bin/sh\necho $$ >>"${cwd}/taps"\nexec "${process.execPath}" "${ROOT}/dist/bin/kwire.cjs" "$@"\n`;
    writeFileSync(join(cwd, "kwire"), script, { mode: 0o755 });
    const env = { ...process.env, PATH: `${cwd}:${process.env.PATH}`, MAVEN_OPTS: QUICK_JVM };
    const flags = [`-DargLine=${QUICK_JVM}`, "-Djunit.jupiter.conditions.deactivate=*DisabledCondition"];
    const { code, stdout } = await promisify(execFile)("mvn", ["-B", "test", ...flags], { cwd, env }).catch(
      (error) => error,
    );

    expect(stdout).toContain("Tests run: 4, Failures: 1, Errors: 0, Skipped: 0");
    expect(code).toBe(1);
    const xml = readFileSync(join(cwd, "target/surefire-reports/TEST-OrdersTest.xml"), "utf8");
    const cases = xml.matchAll(/<testcase name="(\w+)"[^>]*>\s*(?:<failure message="([^"]*))?/g);
    expect(Array.from(cases, ([, name, failure]) => [name, failure])).toEqual([
      [
        "plainProducerWritesEachOrderOnce",
        expect.stringMatching(/^Verdict: failed&#10; +1 record was written twice\./),
      ],
      ["idempotentProducerWritesEachOrderOnce", undefined],
      ["plainProducerLosesNoOrder", undefined],
      ["serviceShipsEachPaymentOnce", undefined],
    ]);
    const taps = readFileSync(join(cwd, "taps"), "utf8").trim().split("\n");
    expect(taps).toHaveLength(1);
    expect(() => process.kill(Number(taps[0]), 0)).toThrow("ESRCH");
  },
);
