// Installs a release of a library, and builds a changed copy of its shipped adapter with it.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { buildOnce, installWithPip, run } from "../../test/e2e/clients/install.ts";
import { buildJava, listClientJars } from "../../test/e2e/clients/libraries.ts";

/** Replaces a text that an adapter has exactly once. `$&` in the replacement stands for that text. */
export type Edit = readonly [text: string, replacement: string];

/** A copy of a library's adapter. Its name tells it from the other copies for that release. */
export interface AdapterCopy {
  library: string;
  release: string;
  name: string;
  edits: readonly Edit[];
}

interface Library {
  /** The releases to measure, the newest first. */
  releases: readonly string[];
  extension: string;
  /** Edits that take out the consumer's calls which older releases lack. */
  portability?: readonly Edit[];
  /** Returns the command of the adapter in a folder. */
  build(folder: string, release: string): Promise<string[]>;
}

const ROOT = join(import.meta.dirname, "../..");
const CACHE = join(ROOT, ".cache/client-losses");

const LIBRARIES: Readonly<Record<string, Library>> = {
  java: {
    releases: ["4.4.0", "3.9.2", "3.6.2"],
    extension: "java",
    portability: [["records.nextOffsets()", "Map.of()"]],
    build: buildWithMaven,
  },
  librdkafka: {
    // The oldest releases have no wheels for today's Python, so run this benchmark with Python 3.11.
    releases: ["2.17.0", "2.16.2", "2.16.1", "2.6.1", "2.3.0"],
    extension: "py",
    build: (folder, release) => buildWithPip(folder, "confluent-kafka", release),
  },
  "franz-go": {
    releases: ["1.22.6", "1.22.5", "1.22.3", "1.18.1", "1.15.3"],
    extension: "go",
    portability: [['addIf(job.GroupProtocol == "consumer", kgo.ServerSideBalancer())', ""]],
    build: buildWithGo,
  },
  kafkajs: {
    releases: ["2.2.4", "2.1.0", "1.16.0"],
    extension: "mjs",
    build: (folder, release) => buildWithNpm(folder, "kafkajs", release),
  },
  "kafka-python": {
    releases: ["3.0.13"],
    extension: "py",
    build: (folder, release) => buildWithPip(folder, "kafka-python", release),
  },
  aiokafka: {
    releases: ["0.15.0", "0.14.0", "0.13.0"],
    extension: "py",
    build: (folder, release) => buildWithPip(folder, "aiokafka", release),
  },
};

/** Builds share their packages, so each waits for the one before. */
let lastBuild: Promise<unknown> = Promise.resolve();

/** Lists the releases to measure, the newest first. */
export function listReleases(library: string): readonly string[] {
  return LIBRARIES[library]!.releases;
}

/** Returns the command of the copy. */
export function buildAdapter(copy: AdapterCopy): Promise<string[]> {
  const command = lastBuild.then(() => LIBRARIES[copy.library]!.build(writeCopy(copy), copy.release));
  lastBuild = Promise.allSettled([command]);
  return command;
}

/** Returns the copy's folder. */
function writeCopy({ library, release, name, edits }: AdapterCopy): string {
  const { extension, portability = [] } = LIBRARIES[library]!;
  const file = `adapters/client/${library}.${extension}`;
  let source = readFileSync(join(ROOT, file), "utf8");
  for (const [text, replacement] of [...portability, ...edits]) {
    const count = source.split(text).length - 1;
    if (count !== 1) throw new Error(`${file}: expected this text once, got it ${count} times: ${text}`);
    source = source.replace(text, replacement);
  }
  const folder = join(CACHE, `${library}-${release}`, name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `adapter.${extension}`), source);
  return folder;
}

async function buildWithMaven(folder: string, release: string): Promise<string[]> {
  const parent = join(folder, "..");
  const artifact = `org.apache.kafka:kafka-clients:${release}`;
  const flags = ["-B", "-q", `-Dartifact=${artifact}`, `-DoutputDirectory=${parent}`];
  await buildOnce(parent, [artifact], () => run("mvn", [...flags, "dependency:copy"], { cwd: parent }));
  const otherJars = (await listClientJars()).filter((jar) => !basename(jar).startsWith("kafka-clients"));
  return buildJava(folder, [join(parent, `kafka-clients-${release}.jar`), ...otherJars]);
}

async function buildWithPip(folder: string, name: string, release: string): Promise<string[]> {
  const packages = await installWithPip(`${name}-${release}`, [`${name}==${release}`]);
  return ["env", `PYTHONPATH=${packages}`, "python3", join(folder, "adapter.py")];
}

async function buildWithNpm(folder: string, name: string, release: string): Promise<string[]> {
  const parent = join(folder, "..");
  const requirement = `${name}@${release}`;
  await buildOnce(parent, [requirement], () => run("npm", ["install", "--no-audit", "--prefix", parent, requirement]));
  return [process.execPath, join(folder, "adapter.mjs")];
}

async function buildWithGo(cwd: string, release: string): Promise<string[]> {
  writeFileSync(join(cwd, "go.mod"), `module adapter\n\ngo 1.27.0\n\nrequire github.com/twmb/franz-go v${release}\n`);
  await run("go", ["build", "-mod=mod", "-buildvcs=false", "-o", "adapter"], { cwd });
  return [join(cwd, "adapter")];
}
