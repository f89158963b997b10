import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { listFilesBelow } from "../../src/live/folders/index.ts";
import { fetchJars, jarPath } from "./maven.ts";

/** The release of each library that is read, as its package manager names it. */
export const LIBRARIES = {
  java: "4.3.1",
  librdkafka: "@confluentinc/kafka-javascript@1.11.1",
  kafkajs: "kafkajs@2.2.4",
  kafkaPython: "kafka-python==3.0.13",
  aiokafka: "aiokafka==0.15.0",
  sarama: "github.com/IBM/sarama@v1.63.0",
  kafkaGo: "github.com/segmentio/kafka-go@v0.4.51",
  franzGo: "github.com/twmb/franz-go@v1.22.6",
} as const;

const DIRECTORY = fileURLToPath(new URL("../../.cache/clients/", import.meta.url));

/** Downloads an npm package and returns one of its files. */
export function npmFile(release: string, path: string): string {
  return readFileSync(`${npmFolder(release)}/${path}`, "utf8");
}

/** Downloads a Python package and returns one of its files. */
export function pythonFile(release: string, path: string): string {
  return readFileSync(`${pythonFolder(release)}/${path}`, "utf8");
}

/** Downloads a Go module and returns one of its files. */
export function goFile(module: string, path: string): string {
  return readFileSync(`${goFolder(module)}/${path}`, "utf8");
}

/** Downloads a Go module and returns its source files, without tests, mocks, examples and internal packages. */
export function goSources(module: string): string[] {
  return textsIn(goFolder(module), isGoSource);
}

/** Downloads the source of one of Kafka's jars and returns its files. */
export function javaSources(artifact: string): string[] {
  return textsIn(jarFolder(artifact, LIBRARIES.java), (path) => path.endsWith(".java"));
}

/** Whether a file of a Go module is part of the library. */
export function isGoSource(path: string): boolean {
  return path.endsWith(".go") && !/_test\.go$|\b(?:examples|generate|internal|mocks|testing|tools)\//.test(path);
}

/** Downloads an npm package and returns its folder. */
export function npmFolder(release: string): string {
  const folder = DIRECTORY + release.replace("/", "-");
  if (!existsSync(`${folder}/package`)) {
    const archive = run("npm", "pack", "--silent", release).trim();
    mkdirSync(folder, { recursive: true });
    run("tar", "-xf", archive, "-C", folder);
  }
  return `${folder}/package`;
}

/** Downloads a Python package and returns its folder. */
export function pythonFolder(release: string): string {
  if (!existsSync(DIRECTORY + release)) run("pip", "install", "--no-deps", "--target", release, release);
  return DIRECTORY + release;
}

/** Downloads a Go module and returns its folder. */
export function goFolder(module: string): string {
  return JSON.parse(run("go", "mod", "download", "-json", module)).Dir;
}

/** Downloads the source of one of Kafka's jars and returns its folder. */
export function jarFolder(artifact: string, version: string): string {
  const jar = { group: "org.apache.kafka", artifact, version, classifier: "sources" };
  const folder = `${DIRECTORY}${artifact}-${version}`;
  fetchJars([jar]);
  if (!existsSync(folder)) {
    mkdirSync(folder, { recursive: true });
    execFileSync("jar", ["xf", jarPath(jar)], { cwd: folder });
  }
  return folder;
}

/** Returns the paths of some files below a folder, sorted. */
export function pathsIn(folder: string, isWanted: (path: string) => boolean): string[] {
  return listFilesBelow(folder).filter(isWanted).sort();
}

function textsIn(folder: string, isWanted: (path: string) => boolean): string[] {
  return pathsIn(folder, isWanted).map((path) => readFileSync(`${folder}/${path}`, "utf8"));
}

function run(command: string, ...args: string[]): string {
  mkdirSync(DIRECTORY, { recursive: true });
  return execFileSync(command, args, { cwd: DIRECTORY, encoding: "utf8", stdio: "pipe" });
}
