import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, delimiter, join } from "node:path";
import { pathToFileURL } from "node:url";

/** The folder with the other codecs, and with the bytes that all of them get. */
export const WORK: string = join(import.meta.dirname, "../../.cache/peers");

const dependencies = {
  "@platformatic/kafka": "2.20.0",
  // These two pin the CRC and compression code that @platformatic/kafka uses.
  "@node-rs/crc32": "1.10.8",
  "@platformatic/wasm-utils": "0.5.0",
  kafkajs: "2.2.4",
};

/** Loads a package to compare with. The first call installs them all. */
export function loadPeer(name: string): ReturnType<NodeJS.Require> {
  return installed()(name);
}

/** Like {@link loadPeer}, for an ES module. */
export function importPeer(name: string): Promise<unknown> {
  return import(pathToFileURL(installed().resolve(name)).href);
}

/** Compiles the Java programs of the benchmarks, and returns their class path. */
export function javaClassPath(): string {
  const sources = [
    "Peers.java",
    "../data-path/DataPath.java",
    "../data-path/Strings.java",
    "../real-sockets/RealSockets.java",
  ].map((name) => join(import.meta.dirname, name));
  const pom = join(import.meta.dirname, "pom.xml");
  const jarList = join(WORK, "class-path.txt");
  const builtAt = statSync(jarList, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if ([pom, ...sources].some((path) => statSync(path).mtimeMs > builtAt)) {
    for (const source of sources) cpSync(source, join(WORK, "java", basename(source)));
    cpSync(pom, join(WORK, "pom.xml"));
    rmSync(jarList, { force: true });
    run("mvn", "-q", "compile", "dependency:build-classpath", `-Dmdep.outputFile=${jarList}`);
  }
  return join(WORK, "target/classes") + delimiter + readFileSync(jarList, "utf8");
}

function installed(): NodeJS.Require {
  const hasAll = Object.entries(dependencies).every(([name, version]) => {
    const manifest = join(WORK, "node_modules", name, "package.json");
    return existsSync(manifest) && JSON.parse(readFileSync(manifest, "utf8")).version === version;
  });
  if (!hasAll) {
    mkdirSync(WORK, { recursive: true });
    writeFileSync(join(WORK, "package.json"), JSON.stringify({ private: true, dependencies }));
    run("npm", "install", "--ignore-scripts", "--no-audit", "--no-fund");
  }
  return createRequire(join(WORK, "package.json"));
}

function run(command: string, ...args: string[]): void {
  execFileSync(command, args, { cwd: WORK, encoding: "utf8", stdio: "pipe" });
}
