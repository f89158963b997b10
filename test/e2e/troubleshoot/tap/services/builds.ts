import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync } from "node:fs";
import { basename, delimiter, dirname, extname, join } from "node:path";
import { promisify } from "node:util";
import { installLibraries, VERSIONS } from "../clients.ts";
import { JAVA } from "../verdict/programs.ts";

const SOURCES = join(import.meta.dirname, "../clients");
const run = promisify(execFile);

/** A source file in ../clients, and its arguments. */
export interface Program {
  file: string;
  args?: string[];
  /** The version of kafka-clients or kafkajs, if it isn't the usual one. */
  version?: string;
}

type Build = (source: string, folder: string, version?: string) => Promise<string[]>;

const BUILDS: Record<string, Build> = {
  async ".py"(source) {
    await installLibraries();
    return ["python3", source];
  },
  async ".cjs"(source, folder, version = VERSIONS.kafkajs) {
    await run("npm", ["install", "--no-audit", "--prefix", folder, `kafkajs@${version}`]);
    return ["env", `NODE_PATH=${join(folder, "node_modules")}`, process.execPath, "--no-warnings", source];
  },
  async ".go"(source, folder) {
    await run("go", ["build", "-buildvcs=false", "-o", join(folder, "program")], { cwd: dirname(source) });
    return [join(folder, "program")];
  },
  async ".java"(source, folder, version = VERSIONS.Java) {
    const jars = join(folder, "classpath");
    const properties = [`-Dkafka.version=${version}`, `-Dmdep.outputFile=${jars}`];
    await run("mvn", ["-B", "-q", "dependency:build-classpath", ...properties], { cwd: dirname(source) });
    const classPath = folder + delimiter + readFileSync(jars, "utf8");
    await run("javac", ["-proc:none", "-cp", classPath, "-d", folder, source]);
    return [...JAVA, "-Xmx256m", "-cp", classPath, basename(source, ".java")];
  },
};

/** Builds each program once, when it's first needed. */
export class Builds {
  readonly #folder: string;
  readonly #commands = new Map<string, Promise<string[]>>();
  /** Builds take turns, because they share their downloads. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns the command that runs a program. It needs `CLIENT_ENV`. */
  async commandOf({ file, args = [], version }: Program): Promise<string[]> {
    const key = `${file} ${version}`;
    if (!this.#commands.has(key)) {
      const folder = mkdtempSync(join(this.#folder, "build-"));
      const command = this.#last.then(() => BUILDS[extname(file)]!(join(SOURCES, file), folder, version));
      this.#commands.set(key, command);
      this.#last = Promise.allSettled([command]);
    }
    return [...(await this.#commands.get(key)!), ...args];
  }
}
