import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { installPackages } from "../pip.ts";

const PACKAGES = [
  "fastavro==1.16.0",
  "protobuf==7.37.1",
  "grpcio-tools==1.86.1",
  "confluent-kafka[avro,json,protobuf]==2.17.0",
];
const VERSIONS = PACKAGES.map((name) => /[\d.]+$/.exec(name)![0]);
const INSTALLED = join(import.meta.dirname, "../../../../../.cache", `serializers-${VERSIONS.join("-")}`);

/** Installs fastavro, Google's protobuf with protoc, and Confluent's serializers. */
export function installLibraries(): void {
  installPackages(INSTALLED, PACKAGES);
}

/** Runs a Python program with these libraries, and returns the lines of JSON that it prints. */
export function jsonLinesOf<Line>(program: string, ...args: (string | number)[]): Line[] {
  const output = execFileSync("python3", ["-B", program, ...args.map(String)], {
    env: { ...process.env, PYTHONPATH: INSTALLED },
    encoding: "utf8",
    stdio: "pipe",
    maxBuffer: 1 << 28,
  });
  return output
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
}
