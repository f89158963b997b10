import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { delimiter } from "node:path";
import { fetchJars, JAR_DIRECTORY, jarPath } from "./maven.ts";

/** One of Kafka's error codes. */
export interface ErrorCode {
  code: number;
  name: string;
  /** Whether clients can retry after this error. */
  retriable: boolean;
}

/** Kafka's classes need a logger when they are loaded. */
const LOGGER = { group: "org.slf4j", artifact: "slf4j-api", version: "1.7.36" };

/** Prints a line for each error code: number, name, whether it is retriable, class and message of its exception. */
const PROGRAM = `
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
class ErrorCodes {
    public static void main(String[] args) {
        for (Errors e : Errors.values())
            System.out.println(e.code() + "\t" + e.name() + "\t" + (e.exception() instanceof RetriableException)
                + "\t" + e.exceptionName() + "\t" + e.message());
    }
}
`;

/**
 * Reads the error codes from the classes of a kafka-clients jar.
 * @throws Error if there is no Java
 */
export function readErrorCodes(clientsJar: string): ErrorCode[] {
  return printErrors(clientsJar).map(([code, name, retriable]) => ({
    code: Number(code),
    name: name!,
    retriable: retriable === "true",
  }));
}

/** Returns the columns that {@link PROGRAM} prints for each error. */
export function printErrors(clientsJar: string): string[][] {
  const program = `${JAR_DIRECTORY}ErrorCodes.java`;
  writeFileSync(program, PROGRAM);
  fetchJars([LOGGER]);
  const classPath = [clientsJar, jarPath(LOGGER)].join(delimiter);
  return runJava(["-cp", classPath, program])
    .trim()
    .split("\n")
    .map((line) => line.trim().split("\t"));
}

function runJava(args: readonly string[]): string {
  try {
    return execFileSync("java", args, { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] });
  } catch (error) {
    const { code, stderr } = error as { code?: string; stderr?: string };
    if (code === "ENOENT") throw new Error("install Java to read the error codes: the command java wasn't found");
    throw new Error(`Java can't read the error codes:\n${stderr?.trim().split("\n").slice(0, 3).join("\n")}`);
  }
}
