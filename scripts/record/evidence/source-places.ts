/** Finds the names that rules cite in Kafka's source jars. @module */

import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { fetchJars, jarPath } from "../../catalog/maven.ts";
import type { SourcePlace } from "../../catalog/pack-evidence.ts";
import { findDeclarationLine } from "./declarations.ts";

/** The newest release with source jars. */
export const SOURCE_RELEASE = "4.3.1";

/** The folder of each jar in Kafka's repository. */
const MODULES: Readonly<Record<string, string>> = {
  "connect-runtime": "connect/runtime",
  "kafka_2.13": "core",
  "kafka-clients": "clients",
  "kafka-coordinator-common": "coordinator-common",
  "kafka-group-coordinator": "group-coordinator",
  "kafka-metadata": "metadata",
  "kafka-raft": "raft",
  "kafka-server": "server",
  "kafka-server-common": "server-common",
  "kafka-share-coordinator": "share-coordinator",
  "kafka-storage": "storage",
  "kafka-streams": "streams",
  "kafka-tools": "tools",
  "kafka-transaction-coordinator": "transaction-coordinator",
};

/** If several classes have the same name, this says which one the rules mean. */
const CHOSEN_PACKAGES: Readonly<Record<string, string>> = {
  CurrentAssignmentBuilder: "org/apache/kafka/coordinator/group/modern/consumer/",
  RangeAssignor: "org/apache/kafka/clients/consumer/",
  RecordMetadata: "org/apache/kafka/clients/producer/",
};

/** A file of a source jar. */
export interface JarFile {
  module: string;
  /** Its path in the jar. */
  name: string;
  text: string;
}

/** Downloads the source jars, and returns their code and schemas. */
export function readSourceJars(): JarFile[] {
  const jars = Object.keys(MODULES).map((artifact) => ({
    group: "org.apache.kafka",
    artifact,
    version: SOURCE_RELEASE,
    classifier: "sources",
  }));
  fetchJars(jars);
  return jars.flatMap((jar) => {
    const files = unzipSync(readFileSync(jarPath(jar)), { filter: ({ name }) => /\.(?:java|scala|json)$/.test(name) });
    return Object.entries(files).map(([name, bytes]) => ({
      module: MODULES[jar.artifact]!,
      name,
      text: strFromU8(bytes),
    }));
  });
}

/**
 * Returns the place of a name such as `Sender.run` in Kafka's repository.
 * @throws Error unless exactly one class declares it
 */
export function findPlace(files: readonly JarFile[], source: string): SourcePlace {
  const className = source.split(".")[0]!;
  // Only Scala has classes in files with other names.
  const mayDeclare = ({ name, text }: JarFile): boolean =>
    name.endsWith(`/${className}.java`) || (name.endsWith(".scala") && text.includes(` ${className}`));
  const places = files
    .filter((file) => mayDeclare(file) && file.name.startsWith(CHOSEN_PACKAGES[className] ?? ""))
    .flatMap((file): SourcePlace[] => {
      const line = findDeclarationLine(file.text, source);
      if (line === undefined) return [];
      if (file.text.includes("THIS CODE IS AUTOMATICALLY GENERATED")) return findSchemas(files, file, className);
      return [[`${file.module}/src/main/${file.name.split(".").at(-1)}/${file.name}`, line]];
    });
  if (places.length === 1) return places[0]!;
  const found = places.map(([path]) => path).join(" and ") || "none";
  throw new Error(`${source}: expected one declaration in Kafka ${SOURCE_RELEASE}, got ${found}`);
}

/** The repository has no file for a generated class, only its schema. */
function findSchemas(files: readonly JarFile[], generated: JarFile, className: string): SourcePlace[] {
  const ending = `/${className.replace(/Data$/, "")}.json`;
  return files
    .filter(({ module, name }) => module === generated.module && name.endsWith(ending))
    .map(({ module, name }) => [`${module}/src/main/resources/${name}`]);
}
