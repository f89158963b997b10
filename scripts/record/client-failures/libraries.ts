import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BROKER_SCRIPT } from "../../../test/e2e/kafka/cluster.ts";
import { ROOT } from "../../lib/repository.mjs";

/** The name of a library's log file. */
export type LibraryId =
  "java" | "librdkafka" | "kafka-python" | "aiokafka" | "kafkajs" | "sarama" | "kafka-go" | "franz-go";

/** A client library: how to run its program, and how to read its output. */
export interface Library {
  id: LibraryId;
  /** Returns the command. The job is one more argument. */
  command: () => string[];
  /** Matches at the start of each entry in the output. */
  entryStart: RegExp;
  /** Matches the entries that can be about normal operation. */
  info: RegExp;
}

/** broker.sh and go.mod choose the versions of the other libraries. */
const PYTHON_PACKAGES = ["confluent-kafka==2.17.0", "kafka-python==3.0.13", "aiokafka==0.15.0"];
const NODE_PACKAGE = "kafkajs@2.2.4";
const VERSIONS = [...PYTHON_PACKAGES, NODE_PACKAGE].map((name) => /[\d.]+$/.exec(name)![0]);

/** The folder of the installed libraries and the compiled programs. */
export const INSTALLED = join(ROOT, ".cache", `failures-${VERSIONS.join("-")}`);
/** The folder of the programs' sources. */
export const SOURCES = join(import.meta.dirname, "clients");
/** The environment of the programs. It has no proxies and no CAs of the user. */
export const CLIENT_ENV = {
  PATH: process.env.PATH,
  HOME: process.env.HOME,
  TZ: "UTC",
  NODE_PATH: join(INSTALLED, "node_modules"),
  PYTHONPATH: join(INSTALLED, "python"),
  PYTHONPYCACHEPREFIX: join(INSTALLED, "pycache"),
  PYTHONUNBUFFERED: "1",
  PYTHONWARNINGS: "ignore",
};

const CLASS_PATH_FILE = join(INSTALLED, "classpath");
const CLIENT_JARS = /kafka-clients|slf4j|log4j-(api|core)|jackson-(core|databind|annotations)|lz4|snappy|zstd/;
const JVM_OPTIONS = ["-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"];

/** Returns the Python that installed the wheels. In a client's own folder, a version manager can choose another one. */
function findPython(): string {
  return execFileSync("python3", ["-c", "import sys; print(sys.executable)"], { cwd: ROOT, encoding: "utf8" }).trim();
}

function python(id: LibraryId, file: string): Library {
  // job.py ends each entry of the logger with a form feed.
  const entryStart = /^(?:\f|%\d\||\d{4}-\d\d-\d\d |KafkaError\{)/;
  return { id, command: () => [findPython(), join(SOURCES, file)], entryStart, info: /^\S+ \S+ INFO / };
}

function go(id: LibraryId): Library {
  const entryStart = /^(?:\[\w+\] |\d{4}\/|panic: )/;
  return { id, command: () => [join(INSTALLED, "app"), id], entryStart, info: /^\[(?:sarama|INFO)\] / };
}

/** All libraries. */
export const LIBRARIES: readonly Library[] = [
  {
    id: "java",
    command: () => ["java", ...JVM_OPTIONS, "-cp", readFileSync(CLASS_PATH_FILE, "utf8"), "App"],
    entryStart: /^(?:\[\d{4}-|Exception in thread )/,
    info: /^\S+ \S+ INFO /,
  },
  python("librdkafka", "with_librdkafka.py"),
  python("kafka-python", "with_kafka_python.py"),
  python("aiokafka", "with_aiokafka.py"),
  {
    id: "kafkajs",
    command: () => [process.execPath, "--no-warnings", "--stack-trace-limit=3", join(SOURCES, "app.cjs")],
    entryStart: /^(?:\{"level"|\w*Error\b|KafkaJS)/,
    info: /^\{"level":"INFO"/,
  },
  go("sarama"),
  go("kafka-go"),
  go("franz-go"),
];

/** Downloads the libraries and the broker, and compiles the programs. */
export function install(): void {
  const run = (program: string, args: string[], cwd = INSTALLED): string =>
    execFileSync(program, args, { cwd, encoding: "utf8" });
  mkdirSync(INSTALLED, { recursive: true });
  if (!existsSync(CLIENT_ENV.PYTHONPATH))
    run("python3", ["-m", "pip", "install", "--target", CLIENT_ENV.PYTHONPATH, ...PYTHON_PACKAGES]);
  if (!existsSync(CLIENT_ENV.NODE_PATH)) run("npm", ["install", "--no-audit", "--prefix", INSTALLED, NODE_PACKAGE]);
  run("go", ["build", "-buildvcs=false", "-trimpath", "-o", join(INSTALLED, "app"), "."], join(SOURCES, "go"));

  const jars = run(BROKER_SCRIPT, ["java", join(SOURCES, "ClassPath.java")]).split(":");
  // The logger finds its settings in SOURCES.
  const classPath = [INSTALLED, SOURCES, ...jars.filter((jar) => CLIENT_JARS.test(jar))].join(":");
  writeFileSync(CLASS_PATH_FILE, classPath);
  run("javac", ["-proc:none", "-cp", classPath, "-d", INSTALLED, join(SOURCES, "App.java")]);
}
