// The programs in ../clients/steady produce numbered records to the partitions in turn, at KWIRE_BOOTSTRAP.
// Each argument is a setting, such as `acks=all`. A program prints a line such as `confirmed [0, 1, 3]`, and exits with 0.
import { execFile } from "node:child_process";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { BROKER_SCRIPT } from "../../../kafka/cluster.ts";
import { type ClientName, installLibraries } from "../clients.ts";

const SOURCES = join(import.meta.dirname, "../clients/steady");
const CLIENT_JARS = /\S*\/(?:kafka-clients|slf4j-api|zstd-jni|lz4-java|snappy-java)-[^/\s]*\.jar/g;
/** Starts a JVM that needs little CPU. */
export const JAVA = ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];

/** The producer's settings have Java's names. Those with `app.` are for the program around it. */
export interface Settings {
  "enable.idempotence": boolean;
  acks: "all" | 1 | 0;
  retries: number;
  "max.in.flight.requests.per.connection": number;
  "request.timeout.ms": number;
  "delivery.timeout.ms": number;
  "compression.type": string;
  "transactional.id"?: string;
  "app.topic": string;
  "app.partitions": number;
  "app.count": number;
  /** The time between two records. */
  "app.pause.ms": number;
  /** The number of different keys. 0 means that records have no key. */
  "app.keys": number;
  /** Sends a record again after the producer reports an error. */
  "app.resend"?: true;
  /** Limits the repeats of a transaction, and of records that fail at the end. */
  "app.tries": number;
  /** Records in each transaction. It must divide the count. */
  "app.transaction.size": number;
  /** Runs a consumer of this group next to the producer. */
  "app.group"?: string;
}

export type Programs = Record<ClientName, string[]>;

/** Compiles the programs into a folder, and returns their commands. They need `CLIENT_ENV`. */
export async function buildPrograms(folder: string): Promise<Programs> {
  const run = promisify(execFile);
  const { stderr } = await run(BROKER_SCRIPT, ["java", "-XshowSettings:properties", "-version"]);
  const classPath = [folder, ...stderr.match(CLIENT_JARS)!].join(delimiter);
  await Promise.all([
    installLibraries(),
    run("javac", ["-cp", classPath, "-d", folder, join(SOURCES, "Steady.java")]),
    run("go", ["build", "-buildvcs=false", "-o", join(folder, "steady")], { cwd: SOURCES }),
  ]);
  return {
    Java: [...JAVA, "-cp", classPath, "Steady"],
    librdkafka: ["python3", join(SOURCES, "steady.py")],
    "franz-go": [join(folder, "steady")],
    kafkajs: [process.execPath, "--no-warnings", join(SOURCES, "steady.cjs")],
  };
}

export function argumentsOf(settings: Partial<Settings>): string[] {
  return Object.entries(settings).map(([name, value]) => `${name}=${value}`);
}

/** Returns the numbers that a program counts as written, or undefined if it didn't get to the end. */
export function confirmedIn(output: string): number[] | undefined {
  const list = /^confirmed (\[.*\])$/m.exec(output)?.[1];
  return list && JSON.parse(list);
}
