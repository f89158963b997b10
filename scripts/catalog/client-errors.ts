import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { printErrors } from "./error-codes.ts";
import { fetchJars, jarPath } from "./maven.ts";
import { RELEASES } from "./releases.ts";

/** A client's name and sentence for an error code. */
export interface ClientError {
  code: number;
  name: string;
  message: string;
}

const DIRECTORY = fileURLToPath(new URL("../../.cache/clients/", import.meta.url));
/** String literals in a row. */
const STRINGS = String.raw`((?:\s*(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\x60[^$\x60]*))+)`;

/** Downloads clients and reads their errors. Old releases are among them, because their texts are in many reports. */
export function readClientErrors(): Record<string, ClientError[]> {
  mkdirSync(DIRECTORY, { recursive: true });
  return {
    Java: [RELEASES[0]!.jars, "3.0.2", RELEASES.at(-1)!.jars].flatMap(java),
    librdkafka: librdkafka("@confluentinc/kafka-javascript@1.11.1"),
    Sarama: ["github.com/Shopify/sarama@v1.29.0", "github.com/IBM/sarama@v1.62.0"].flatMap(sarama),
    "franz-go": errorsBy(
      goFile("github.com/twmb/franz-go@v1.22.4", "pkg/kerr/kerr.go"),
      String.raw`&Error\{"(\w+)", (-?\d+), \w+,`,
    ),
    kafkajs: errorsBy(
      npmFile("kafkajs@2.2.4", "src/protocol/error.js"),
      String.raw`type: '(\w+)',\s*code: (-?\d+),[^}]*?message:`,
    ),
    "kafka-python": ["2.0.2", "3.0.13"].flatMap(kafkaPython),
  };
}

function java(version: string): ClientError[] {
  const jar = { group: "org.apache.kafka", artifact: "kafka-clients", version };
  fetchJars([jar]);
  return printErrors(jarPath(jar)).map(([code, , , name, message]) => ({
    code: Number(code),
    name: name!.split(".").at(-1)!,
    message: message!,
  }));
}

function librdkafka(npmPackage: string): ClientError[] {
  const [header, source] = ["h", "c"].map((ending) => npmFile(npmPackage, `deps/librdkafka/src/rdkafka.${ending}`));
  return [...header!.matchAll(/(RD_KAFKA_RESP_ERR_\w+) =\s+(-?\d+)/g)].map(([, name, code]) => ({
    code: Number(code),
    name: name!,
    message: textAfter(source!, String.raw`_ERR_DESC\(\s*${name},`),
  }));
}

function sarama(module: string): ClientError[] {
  const source = goFile(module, "errors.go");
  return [...source.matchAll(/(Err\w+) +KError = (-?\d+)/g)].map(([, name, code]) => ({
    code: Number(code),
    name: name!,
    message: textAfter(source, String.raw`${name}(?::| \{)\s*(?:return)?`).replace(
      /^(?:kafka server: )?(?=.)/,
      "kafka server: ",
    ),
  }));
}

function kafkaPython(version: string): ClientError[] {
  run("pip", "install", "--upgrade", "--no-deps", "--target", version, `kafka-python==${version}`);
  return readFileSync(`${DIRECTORY}${version}/kafka/errors.py`, "utf8")
    .split(/^class /m)
    .map((source) => ({
      code: Number(/errno = (-?\d+)/.exec(source)?.[1]),
      name: source.split("(")[0]!,
      message: textAfter(source, String.raw`description = \(?`),
    }));
}

/** @param start matches the name, then the code, and ends before the message */
function errorsBy(source: string, start: string): ClientError[] {
  return [...source.matchAll(new RegExp(start + STRINGS, "g"))].map(([, name, code, strings]) => ({
    code: Number(code),
    name: name!,
    message: textAfter(strings!, "^"),
  }));
}

function textAfter(source: string, start: string): string {
  const strings = new RegExp(start + STRINGS).exec(source)?.[1] ?? "";
  return strings.trim().replace(/^.|["']\s*\n\s*["']|["']$|\\/g, "");
}

function npmFile(name: string, path: string): string {
  return run("tar", "-xOf", run("npm", "pack", "--silent", name).trim(), `package/${path}`);
}

function goFile(module: string, path: string): string {
  return readFileSync(`${JSON.parse(run("go", "mod", "download", "-json", module)).Dir}/${path}`, "utf8");
}

function run(command: string, ...args: string[]): string {
  return execFileSync(command, args, { cwd: DIRECTORY, encoding: "utf8", stdio: "pipe" });
}
