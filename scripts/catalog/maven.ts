import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { stripVTControlCharacters } from "node:util";

/** Folder for jars and the programs that read them. */
export const JAR_DIRECTORY: string = fileURLToPath(new URL("../../.cache/jars/", import.meta.url));

const PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0";

/** Maven coordinates of a jar. */
export interface Jar {
  group: string;
  artifact: string;
  version: string;
  /** Names another jar of the same artifact, such as `sources`. */
  classifier?: string;
  /** Its extension, if that isn't `jar`. */
  type?: string;
}

/** Returns the path of a downloaded jar. */
export function jarPath({ artifact, version, classifier, type = "jar" }: Jar): string {
  return `${JAR_DIRECTORY}${[artifact, version, classifier].filter(Boolean).join("-")}.${type}`;
}

/**
 * Downloads missing jars to {@link JAR_DIRECTORY}, with one run of `mvn`.
 * @throws Error if Maven isn't installed or doesn't find a jar
 */
export function fetchJars(jars: readonly Jar[]): void {
  const missing = jars.filter((jar) => !existsSync(jarPath(jar)));
  if (missing.length === 0) return;
  mkdirSync(JAR_DIRECTORY, { recursive: true });
  const pom = `${JAR_DIRECTORY}pom.xml`;
  writeFileSync(pom, pomOf(missing));
  try {
    execFileSync("mvn", ["-q", "-B", "-f", pom, `${PLUGIN}:copy`], {
      stdio: ["ignore", "pipe", "pipe"],
      encoding: "utf8",
    });
  } catch (error) {
    const { code, stdout = "" } = error as { code?: string; stdout?: string };
    if (code === "ENOENT") throw new Error("install Maven: the command mvn wasn't found");
    const lines = stripVTControlCharacters(stdout).trim().split("\n");
    throw new Error(`Maven can't download the jars:\n${lines.slice(0, 3).join("\n")}`);
  }
}

function pomOf(jars: readonly Jar[]): string {
  const items = jars.map(
    ({ group, artifact, version, classifier = "", type = "jar" }) =>
      `<artifactItem><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version><classifier>${classifier}</classifier><type>${type}</type></artifactItem>`,
  );
  const [group, artifact, version] = PLUGIN.split(":");
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>kwire</groupId><artifactId>jars</artifactId><version>1</version><packaging>pom</packaging>
  <build><plugins><plugin>
    <groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version>
    <configuration>
      <outputDirectory>${JAR_DIRECTORY}</outputDirectory>
      <artifactItems>
        ${items.join("\n        ")}
      </artifactItems>
    </configuration>
  </plugin></plugins></build>
</project>
`;
}
