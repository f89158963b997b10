// The libraries that have a shipped adapter. Their packages are those that the other live tests install.
import { readFileSync, writeFileSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { BROKER_SCRIPT } from "../kafka/cluster.ts";
import { VERSIONS } from "../troubleshoot/tap/clients.ts";
import {
  ADVICE,
  buildOnce,
  copyAdapter,
  installWithPip,
  prepareGo,
  prepareNode,
  preparePython,
  run,
  TAP,
} from "./install.ts";

export interface ClientLibrary {
  /** Its adapter's file name, without the extension. */
  name: string;
  language: "Java" | "C" | "Python" | "Go" | "JavaScript";
  version: string;
  /** Installs the library, and returns its adapter's command. Prepare one library at a time. */
  prepare(): Promise<string[]>;
}

const PYTHON_CODECS = ["cramjam==2.16.0", "lz4==4.4.5", "python-snappy==0.7.3", "xxhash==4.1.0", "zstandard==0.26.0"];
const CLIENT_JARS = /^(kafka-clients|jackson-(core|databind|annotations)|slf4j-api|lz4-java|snappy-java|zstd-jni)-/;
const QUICK_JVM = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xlog:disable"];

export const LIBRARIES: readonly ClientLibrary[] = [
  { name: "java", language: "Java", version: VERSIONS.Java, prepare: prepareJava },
  {
    name: "librdkafka",
    language: "C",
    version: VERSIONS.librdkafka,
    prepare: () => preparePython("adapters/client/librdkafka.py", TAP),
  },
  {
    name: "kafka-python",
    language: "Python",
    version: "3.0.13",
    prepare: () => prepareWithCodecs("adapters/client/kafka-python.py"),
  },
  {
    name: "aiokafka",
    language: "Python",
    version: "0.15.0",
    prepare: () => prepareWithCodecs("adapters/client/aiokafka.py"),
  },
  { name: "franz-go", language: "Go", version: "1.22.6", prepare: () => prepareGo("adapters/client/franz-go.go") },
  { name: "sarama", language: "Go", version: "1.63.0", prepare: () => prepareGo("adapters/client/sarama.go") },
  { name: "kafka-go", language: "Go", version: "0.4.51", prepare: () => prepareGo("adapters/client/kafka-go.go") },
  {
    name: "kafkajs",
    language: "JavaScript",
    version: VERSIONS.kafkajs,
    prepare: () => prepareNode("adapters/client/kafkajs.mjs", TAP),
  },
  {
    name: "platformatic",
    language: "JavaScript",
    version: "2.20.0",
    prepare: () => prepareNode("adapters/client/platformatic.mjs", ADVICE),
  },
];

async function prepareWithCodecs(file: string): Promise<string[]> {
  return preparePython(file, ADVICE, await installWithPip("python-codecs", PYTHON_CODECS));
}

async function prepareJava(): Promise<string[]> {
  return buildJava(copyAdapter("adapters/client/java.java"), await listClientJars());
}

/** Lists the jars that the Java adapter needs. */
export async function listClientJars(): Promise<string[]> {
  const { stdout } = await run(BROKER_SCRIPT, ["classpath"], { env: { ...process.env, KAFKA_VERSION: VERSIONS.Java } });
  return stdout.split(delimiter).filter((jar) => CLIENT_JARS.test(basename(jar)));
}

/** Builds a folder's `adapter.java` with a class archive for a quick start, and returns its command. */
export async function buildJava(cwd: string, jars: string[]): Promise<string[]> {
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
