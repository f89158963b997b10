import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { chooseByTier } from "../sample.ts";
import { RELEASE_ORDER } from "./changes.ts";
import { DIFFERENCES, LASTING_FACTS } from "./differences.ts";
import { type Release, readReleases, writeProject } from "./release.ts";

/** The root of the checkout. */
export const ROOT: string = join(import.meta.dirname, "../..");

/** Returns all releases, oldest first. */
export function listReleases(): [string, Release][] {
  return readReleases().sort(([a], [b]) => RELEASE_ORDER.indexOf(a) - RELEASE_ORDER.indexOf(b));
}

/** Returns all releases, or as a sample the newest one. */
export function sampleReleases(): [string, Release][] {
  const releases = listReleases();
  return chooseByTier({ all: releases, slow: releases.slice(-1) });
}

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

/** Runs Node, which must succeed, and returns its output. */
export function runNode(cwd: string, ...args: string[]): string {
  const { stdout, stderr, status } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
  expect(status, stderr || stdout).toBe(0);
  return stdout;
}

/**
 * Adds the tests of a release's programs.
 * @param cwd has the programs, and today's package under the release's name
 */
export function testPrograms(cwd: string, name: string, release: Release): void {
  const node = (...args: string[]): string => runNode(cwd, ...args);

  test("every export can be imported", () => {
    expect(node("uses-exports.ts")).toBe("");
  });

  test("the programs compile, and every type has its members", () => {
    expect(node(join(ROOT, "node_modules/typescript/bin/tsc"), "-p", ".")).toBe("");
  });

  const outputs = Object.entries(release.programs).filter(([file]) => file.endsWith(".out"));
  test.each(outputs)("%s is still printed", (file, output) => {
    const program = file.replace(/out$/, "ts");
    const upgrade = DIFFERENCES[name]?.upgrades?.[program];
    if (upgrade) writeFileSync(join(cwd, program), upgrade(release.programs[program]!));
    const facts = DIFFERENCES[name]?.facts?.[file] ?? LASTING_FACTS[file] ?? /.*\n/g;
    expect(output).toMatch(facts);
    expect(node(program).match(facts)).toEqual(output.match(facts));
  });

  test("the client writes records to a broker, and reads them back", async () => {
    const mock = release.programs["mock-broker.ts"] ?? readFileSync(join(ROOT, "examples/mock-broker.ts"), "utf8");
    writeProject(join(cwd, "broker"), { "main.ts": mock.replaceAll('"kafka-wire', `"${release.packageName}`) });
    const port = await startBroker(cwd);
    const client = Object.keys(release.programs).find((file) => /(^|\/)client\.ts$/.test(file))!;
    expect(node(client, `127.0.0.1:${port}`)).toMatch(/written at offset 0, error 0\n0.* one.*\n1.* two/);
  });
}

/** Starts `broker/main.ts` until the test ends, and returns its port. Another program can take a free port first. */
async function startBroker(cwd: string, triesLeft = 3): Promise<number> {
  const port = await freePort();
  const broker = spawn(process.execPath, ["broker/main.ts", `${port}`], { cwd, stdio: ["ignore", "pipe", "pipe"] });
  const [closed, stderr] = [once(broker, "close"), text(broker.stderr)];
  onTestFinished(async () => {
    broker.kill();
    await closed;
  });
  const isListening = await Promise.race([once(broker.stdout, "data").then(() => true), closed.then(() => false)]);
  if (isListening) return port;
  if (triesLeft > 1 && (await stderr).includes("EADDRINUSE")) return startBroker(cwd, triesLeft - 1);
  throw new Error(`the broker didn't start:\n${await stderr}`);
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
