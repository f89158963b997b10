import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Release, writeProject } from "./release.ts";

/** The root of the checkout. */
export const ROOT: string = join(import.meta.dirname, "../..");

/** Writes a program that imports each export, and names each member of its type. */
function usesExports({ packageName, exports }: Release): string {
  const lines = Object.entries(exports).flatMap(([entry, names], index) =>
    Object.entries(names).flatMap(([name, { isType, members }]) => [
      `import ${isType ? "type " : ""}{ ${name} as ${name}_${index} } from "${packageName}${entry}";`,
      ...members.map((member) => `{ type _ = ${name}_${index}["${member}"]; }`),
    ]),
  );
  return lines.join("\n");
}

/** Writes the programs of a release into a folder. */
export function writePrograms(folder: string, release: Release): void {
  const compilerOptions = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    module: "nodenext",
    target: "es2024",
    types: ["node"],
    typeRoots: [join(ROOT, "node_modules/@types")],
  };
  const tsconfig = JSON.stringify({ compilerOptions });
  writeProject(folder, { ...release.programs, "uses-exports.ts": usesExports(release), "tsconfig.json": tsconfig });
}

/**
 * Adds the tests of a release's programs.
 * @param cwd has the programs, and today's package under the release's name
 */
export function testPrograms(cwd: string, _name: string, release: Release): void {
  const node = (...args: string[]): string => {
    const { stdout, stderr, status } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
    expect(status, stdout + stderr).toBe(0);
    return stdout;
  };

  test("every export can be imported", () => {
    expect(node("uses-exports.ts")).toBe("");
  });

  test("the programs compile, and every type has its members", () => {
    expect(node(join(ROOT, "node_modules/typescript/bin/tsc"), "-p", ".")).toBe("");
  });

  const outputs = Object.entries(release.programs).filter(([file]) => file.endsWith(".out"));
  test.each(outputs)("%s is still printed", (file, output) => {
    expect(node(file.replace(/out$/, "ts"))).toBe(output);
  });
}
