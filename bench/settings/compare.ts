/**
 * Gives generated files to kwire, and to Spring Boot, the JDK's JAAS reader, librdkafka and Compose. It needs no broker,
 * but Java 25, Maven, Python's confluent-kafka and docker-compose.
 *
 *     node bench/settings/compare.ts [--seed 1] [--count 200] [--save] [spring] [jaas] [librdkafka] [compose]
 *
 * `--save` keeps the programs' results for the fast tests.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type Program, readWithKwire, writeSettings } from "../../test/troubleshoot/reach/generated-settings.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "200" },
    save: { type: "boolean" },
  },
});
const folder = mkdtempSync(join(tmpdir(), "kwire-settings-"));

function run(command: string, ...args: string[]): string[] {
  return execFileSync(command, args, { cwd: import.meta.dirname, encoding: "utf8", stdio: "pipe", maxBuffer: 1 << 26 })
    .split("\n")
    .slice(0, -1);
}

function readWithJava(paths: string[]): string[] {
  run("mvn", "-q", "-f", "../spring-boot/pom.xml", "dependency:build-classpath", `-Dmdep.outputFile=${folder}/jars`);
  const classPath = `${folder}:${readFileSync(`${folder}/jars`)}`;
  run("javac", "-cp", classPath, "-d", folder, "Read.java");
  return run("java", "-XX:TieredStopAtLevel=1", "-Dfile.encoding=UTF-8", "-cp", classPath, "Read", ...paths);
}

/** Compose warns about a variable without a value, and kwire stops there. */
function readWithCompose(path: string): string {
  const { error, status, stdout, stderr } = spawnSync("docker-compose", ["-f", path, "config", "--format", "json"], {
    encoding: "utf8",
  });
  if (error) throw error;
  if (status !== 0 || stderr.includes("is not set")) return "refused";
  return JSON.parse(stdout).services.app.environment.KAFKA_PASSWORD.replaceAll("$$", "$");
}

const READERS: Record<Program, (paths: string[]) => string[]> = {
  spring: readWithJava,
  jaas: readWithJava,
  librdkafka: (paths) => run("python3", "read.py", ...paths),
  compose: (paths) => paths.map(readWithCompose),
};

for (const program of (positionals.length > 0 ? positionals : Object.keys(READERS)) as Program[]) {
  const seed = Number(values.seed);
  const paths = writeSettings(program, folder, seed, Number(values.count));
  const expected = READERS[program](paths);
  const differences = paths.flatMap((path, index) => {
    const actual = readWithKwire(program, path);
    return actual === expected[index] ? [] : `  ${path}: expected ${expected[index]}, got ${actual}`;
  });
  const refused = expected.filter((result) => result === "refused").length;
  console.log(`${program}: ${paths.length - differences.length} of ${paths.length} equal; it refuses ${refused}`);
  for (const line of differences) console.log(line);
  if (differences.length > 0) process.exitCode = 1;
  if (values.save)
    writeFileSync(
      new URL(`../../test/troubleshoot/reach/data/${program}.txt`, import.meta.url),
      `${[seed, ...expected].join("\n")}\n`,
    );
}
if (!process.exitCode) rmSync(folder, { recursive: true });
