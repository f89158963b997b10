import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { Project } from "./runs.ts";

/** Options for a JVM that starts quickly. */
export const QUICK_JVM: readonly string[] = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];

/** Returns a project's class path. It first downloads the jars and compiles the sources, if they have changed. */
export function build(project: Project): string {
  const folder = join(import.meta.dirname, "../../.cache/applications", project);
  mkdirSync(folder, { recursive: true });

  const pom = join(import.meta.dirname, project, "pom.xml");
  const jarList = join(folder, "class-path.txt");
  if (isOutdated(jarList, [pom])) {
    rmSync(jarList, { force: true });
    run("mvn", "-B", "-q", "-f", pom, "dependency:build-classpath", `-Dmdep.outputFile=${jarList}`);
  }

  const classPath = folder + delimiter + readFileSync(jarList, "utf8");
  const sources = globSync(join(import.meta.dirname, `{common,${project}}/*.java`));
  if (isOutdated(join(folder, "Runner.class"), [pom, ...sources]))
    run("javac", ...QUICK_JVM.map((option) => `-J${option}`), "-proc:none", "-cp", classPath, "-d", folder, ...sources);
  return classPath;
}

function isOutdated(output: string, inputs: readonly string[]): boolean {
  const builtAt = statSync(output, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return inputs.some((path) => statSync(path).mtimeMs > builtAt);
}

function run(command: string, ...args: string[]): void {
  execFileSync(command, args, { encoding: "utf8", stdio: "pipe" });
}
