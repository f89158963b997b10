// The libraries that have a shipped adapter. Their packages are those that the other live tests install.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, delimiter, extname, join } from "node:path";
import { promisify } from "node:util";
import { INSTALLED as ADVICE_PACKAGES, install as installAdvicePackages } from "../live-advice/libraries.ts";
import { installLibraries as installTapPackages, INSTALLED as TAP_PACKAGES, VERSIONS } from "../live-tap/clients.ts";
import { BROKER_SCRIPT } from "../live-tap/cluster.ts";

export interface ClientLibrary {
  /** Its adapter's file name, without the extension. */
  name: string;
  language: "Java" | "C" | "Python" | "Go" | "JavaScript";
  version: string;
  /** Installs the library, and returns its adapter's command. Prepare one library at a time. */
  prepare(): Promise<string[]>;
}

interface Packages {
  folder: string;
  install(): Promise<void>;
}

const ROOT = join(import.meta.dirname, "../..");
const CACHE = join(ROOT, ".cache/adapters");
const TAP: Packages = { folder: TAP_PACKAGES, install: installTapPackages };
const ADVICE: Packages = { folder: ADVICE_PACKAGES, install: installAdvicePackages };
const PYTHON_CODECS = ["cramjam==2.15.1", "lz4==4.4.5", "python-snappy==0.7.3", "xxhash==4.1.0", "zstandard==0.26.0"];
const CLIENT_JARS = /^(kafka-clients|jackson-(core|databind|annotations)|slf4j-api|lz4-java|snappy-java|zstd-jni)-/;
const QUICK_JVM = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xlog:disable"];
const run = promisify(execFile);

export const LIBRARIES: readonly ClientLibrary[] = [
  { name: "java", language: "Java", version: VERSIONS.Java, prepare: prepareJava },
  { name: "librdkafka", language: "C", version: VERSIONS.librdkafka, prepare: () => preparePython("librdkafka", TAP) },
  { name: "kafka-python", language: "Python", version: "3.0.13", prepare: () => prepareWithCodecs("kafka-python") },
  { name: "aiokafka", language: "Python", version: "0.15.0", prepare: () => prepareWithCodecs("aiokafka") },
  { name: "franz-go", language: "Go", version: "1.22.3", prepare: () => prepareGo("franz-go") },
  { name: "sarama", language: "Go", version: "1.62.0", prepare: () => prepareGo("sarama") },
  { name: "kafka-go", language: "Go", version: "0.4.51", prepare: () => prepareGo("kafka-go") },
  { name: "kafkajs", language: "JavaScript", version: VERSIONS.kafkajs, prepare: () => prepareNode("kafkajs", TAP) },
  {
    name: "platformatic",
    language: "JavaScript",
    version: "2.15.0",
    prepare: () => prepareNode("platformatic", ADVICE),
  },
];

/** Saves an adapter as `adapter.EXT`, as a user does, and returns its new folder. */
function copyAdapter(file: string, parent: string): string {
  const folder = join(parent, `adapter-${basename(file, extname(file))}`);
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(ROOT, "adapters/client", file), join(folder, `adapter${extname(file)}`));
  return folder;
}

/** Builds in a folder, unless a build from the same inputs has finished there. */
async function buildOnce(folder: string, inputs: string[], build: () => Promise<unknown>): Promise<void> {
  const stamp = join(folder, "built");
  const hash = createHash("sha256").update(inputs.join("\n")).digest("hex");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === hash) return;
  await build();
  writeFileSync(stamp, hash);
}

async function prepareNode(name: string, packages: Packages): Promise<string[]> {
  await packages.install();
  const folder = copyAdapter(`${name}.mjs`, packages.folder);
  return ["env", `NODE_COMPILE_CACHE=${join(folder, "compiled")}`, process.execPath, join(folder, "adapter.mjs")];
}

async function preparePython(name: string, packages: Packages, ...morePaths: string[]): Promise<string[]> {
  await packages.install();
  const path = [join(packages.folder, "python"), ...morePaths].join(delimiter);
  return ["env", `PYTHONPATH=${path}`, "python3", join(copyAdapter(`${name}.py`, CACHE), "adapter.py")];
}

async function prepareWithCodecs(name: string): Promise<string[]> {
  const folder = join(CACHE, "python-codecs");
  await buildOnce(folder, PYTHON_CODECS, () =>
    run("python3", ["-m", "pip", "install", "--upgrade", "--target", folder, ...PYTHON_CODECS]),
  );
  return preparePython(name, ADVICE, folder);
}

async function prepareGo(name: string): Promise<string[]> {
  const cwd = copyAdapter(`${name}.go`, CACHE);
  for (const file of ["go.mod", "go.sum"]) copyFileSync(join(ROOT, "test/live-advice/clients", file), join(cwd, file));
  await run("go", ["build", "-buildvcs=false", "-o", "adapter"], { cwd });
  return [join(cwd, "adapter")];
}

async function prepareJava(): Promise<string[]> {
  const cwd = copyAdapter("java.java", CACHE);
  const { stdout } = await run(BROKER_SCRIPT, ["classpath"], { env: { ...process.env, KAFKA_VERSION: VERSIONS.Java } });
  const jars = stdout.split(delimiter).filter((jar) => CLIENT_JARS.test(basename(jar)));
  const classPath = ["-cp", [join(cwd, "adapter.jar"), ...jars].join(delimiter)];
  const options = [...QUICK_JVM, `-XX:SharedArchiveFile=${join(cwd, "adapter.jsa")}`, ...classPath];
  await buildOnce(cwd, [readFileSync(join(cwd, "adapter.java"), "utf8"), ...options], async () => {
    await run("javac", ["-J-XX:TieredStopAtLevel=1", ...classPath, "-d", "classes", "adapter.java"], { cwd });
    await run("jar", ["cf", "adapter.jar", "-C", "classes", "."], { cwd });
    await listClasses(cwd, classPath, jars.find((jar) => basename(jar).startsWith("kafka-clients"))!);
    await run("java", ["-Xshare:dump", "-XX:SharedClassListFile=classes.txt", ...options], { cwd });
  });
  return ["java", ...options, "Adapter"];
}

/** Lists the classes for the archive: the client's, and those of a job that stops at its invalid address. */
async function listClasses(cwd: string, classPath: string[], clientJar: string): Promise<void> {
  const job = { action: "produce", needs: [], bootstrap: "no-port", idempotent: true, compression: "none", rounds: [] };
  const trial = run("java", [...QUICK_JVM, "-XX:DumpLoadedClassList=classes.txt", ...classPath, "Adapter"], { cwd });
  trial.child.stdin!.end(JSON.stringify(job));
  await trial;
  const { stdout } = await run("jar", ["tf", clientJar]);
  const classes = stdout.match(/^org\/(?!.*(\/admin\/|JsonConverter)).*(?=\.class$)/gm)!;
  writeFileSync(join(cwd, "classes.txt"), `${classes.join("\n")}\n`, { flag: "a" });
}
