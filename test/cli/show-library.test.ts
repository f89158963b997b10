import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
import { listMeanings } from "../../src/cli/guess/meanings.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import {
  type KnownLibrary,
  listKnownLibraries,
  listLibraryNames,
  listWrappers,
} from "../../src/troubleshoot/known-problems/index.ts";
import { kwire } from "./run.ts";

const show = (line: string) => kwire(["show", ...line.split(" ")]);
const readText = async (line: string) => (await show(line)).stdout.replace(/\s+/g, " ");
const NAMES = listKnownLibraries().flatMap((library) => [library, ...listWrappers(library)].map(({ name }) => name));

async function readLines(words: string[]): Promise<string[]> {
  const { stdout } = await kwire(["show", ...words], "", { isTTY: true, columns: 80 });
  return stripVTControlCharacters(stdout).trimEnd().split("\n");
}

describe("kwire show with a client library", () => {
  test("begins with its defaults, and gives the main condition, the fault and the best remedy of each loss", async () => {
    const text = await readText("librdkafka");
    expect(text).toMatch(/^With its defaults, librdkafka 2\.17\.0 can lose and repeat records\./);
    expect(text).toMatch(/not bugs Acks .* Retries .* Send .* Exit .* Commits .* Start .* Slow .* Lost records/);
    expect(text).toMatch(
      /A consumer that closes skips the rest of a transaction When You read a topic written in transactions.* Fault None .* Remedy Set enable\.auto\.offset\.store=false/,
    );
    expect(text).toContain("more can be lost with confluent-kafka-go and rust-rdkafka.");
    expect(text).toContain("Other triggers may exist.");
    expect(text).not.toMatch(/Only seen on the simulated cluster|Releases|StoreMessage/);
  });

  test("--verbose has the sources, the runs, all conditions and all problems", async () => {
    const text = await readText("librdkafka --verbose");
    expect(text).toMatch(
      /Exit .* See src\/rdkafka\.c:\d+ .* On real Kafka, \d+ of \d+ records were lost without an error, and 0 with the remedy\./,
    );
    expect(text).toMatch(
      /Lost records A consumer that closes skips the rest of a transaction When - .* Remedy .*enable\.auto\.offset\.store.* Releases Seen in .* confluent-kafka-go: A consumer .* Duplicates .* Stalls .* Only seen on the simulated cluster/,
    );
    expect(text).toContain("conditions are enough to cause it, and others may cause it too");
  });

  test("only the first condition has the label", async () => {
    expect((await show("librdkafka --verbose")).stdout).toMatch(
      /^ {4}When {5}- A producer .*\n.*\n {13}- The consumer has /m,
    );
  });

  test.each(NAMES)("%s has each loss with its fault on one screen", async (name) => {
    const lines = await readLines([name]);
    const { problems, wrapper } = JSON.parse((await show(`${name} --json`)).stdout) as KnownLibrary;
    const replacedIds = problems.map(({ replaces }) => wrapper && replaces);
    const losses = problems.filter(
      (problem) =>
        problem.harm === "lost" &&
        problem.wrapper === (problem.wrapper && wrapper?.name) &&
        !replacedIds.includes(problem.id),
    );
    const text = lines.join(" ").replace(/\s+/g, " ");
    for (const { title, fault, inWrapper } of losses) {
      const [, rest] = text.split(title.replaceAll("`", ""));
      if (inWrapper?.applies === false) expect(rest).toMatch(/^ Avoided /);
      else expect(rest?.match(/ Fault (.*?) Remedy /)?.[1]).toBe(fault!.replaceAll("`", ""));
    }
    expect(text.match(/maintainers haven't reviewed/g)).toHaveLength(1);
    expect(text.split("injected the named faults")).toHaveLength(text.includes("confirmed on real Kafka") ? 2 : 1);
    expect(lines.length).toBeLessThanOrEqual(40);
    expect(
      [...lines, ...(await readLines([name, "--verbose"]))].filter(
        (line) => line.length > 80 && !line.includes("https://"),
      ),
    ).toEqual([]);
  });

  test.each(["java", "java --verbose"])("%s names both faults of its loss", async (line) => {
    expect(await readText(line)).toContain("Fault A response is lost, and the topic's max.message.bytes is lowered");
  });

  test("a confirmed duplicate is on the first screen if that has room", async () => {
    expect(await readText("kafka-python")).toContain(
      "Duplicates: confirmed on real Kafka An idempotent producer stores a record twice",
    );
    expect(await readText("librdkafka")).toMatch(/Add --verbose for duplicates and other problems\.\s*$/);
    expect(await readText("kafka-python")).toMatch(/details, and \d+ more problems\.\s*$/);
  });

  test("the details also say that the faults were injected, unless they name none", async () => {
    expect(await readText("java --verbose")).toContain("We injected the named faults");
    expect(await readText("sarama --verbose")).not.toContain("We injected the named faults");
  });

  test("a loss that needed a lowered size limit names the setting", async () => {
    expect(await readText("librdkafka")).toContain("a late batch exceeds max.message.bytes=500");
  });

  test("a behaviour that its manual describes is called documented", async () => {
    expect(await readText("platformatic")).toContain("the records that it has fetched (documented)");
    expect(await readText("platformatic --verbose")).toMatch(/This is documented\. Its manual says .* https:/);
  });

  test.each([
    ["confluent-kafka", "librdkafka"],
    ["Node-RDKafka", "librdkafka"],
    ["librdkafka 2.6.1", "librdkafka"],
    ["kafkajs@2.2.4", "kafkajs"],
    ["kafkajs-leaders-merge", "kafkajs"],
    ["kafka-clients", "java"],
    ["kgo", "franz-go"],
    ["@platformatic/kafka", "platformatic"],
    ["confluent_kafka", "librdkafka"],
  ])("%s leads to %s, also as JSON", async (line, name) => {
    expect(JSON.parse((await show(`${line} --json`)).stdout).name).toBe(name);
  });

  test("a wrapper says whether it was run", async () => {
    const unrun = "It's built on librdkafka. We read its source, but didn't run it.";
    expect(await readText("node-rdkafka")).toContain(unrun);
    for (const name of ["confluent-kafka", "rust-rdkafka", "@confluentinc/kafka-javascript"])
      expect(await readText(name)).toContain("It's built on librdkafka. Defaults");
    expect(await readText("node-rdkafka --verbose")).toMatch(
      /We tested librdkafka through confluent-kafka for Python, and name its releases\..* Wrapper .* We didn't run that\./,
    );
    expect(await readText("spring-kafka --verbose")).toContain("We tested the Apache Kafka Java client itself.");
    expect(await readText("confluent-kafka-javascript --verbose")).toMatch(
      /With the callback API, it showed in 5 of \d+ tries, and in 0 of \d+ with the remedy\. With the promise API, it showed in 0 of 100 tries\./,
    );
  });

  test.each(["confluent-kafka-go", "confluent-kafka-go-close-skips"])(
    "%s has its own loss first, which needs no transaction",
    async (name) => {
      const text = await readText(name);
      expect(text).toMatch(
        /with librdkafka or this wrapper A consumer that closes skips records that it has fetched When You call Close\(\)/,
      );
      expect(text).not.toMatch(/the rest of a transaction|store_offsets|dropped/);
    },
  );

  test.each(["karafka", "karafka --verbose", "kcat"])("%s isn't told to store offsets by itself", async (line) => {
    expect(await readText(line)).not.toMatch(/Set enable\.auto\.offset\.store|store_offsets/);
  });

  test("a wrapper's defaults can avoid a problem, or be less safe than its library's", async () => {
    expect(await readText("karafka")).toContain("the rest of a transaction Avoided Karafka always turns");
    expect(await readText("kcat")).toContain("Remedy We don't know one for this wrapper.");
    expect(await readText("smallrye-kafka")).not.toContain("all in-sync replicas");
  });

  test.each([
    ["Spring Kafka", "spring-kafka"],
    ["confluent kafka go", "confluent-kafka-go"],
    ["rust", "rust-rdkafka"],
  ])("%s leads to the wrapper %s", async (line, name) => {
    expect(JSON.parse((await show(`${line} --json`)).stdout).wrapper.name).toBe(name);
  });

  test("a wrapper's own condition and remedy replace its library's", async () => {
    expect(await readText("nestjs")).toContain("When One emitBatch() has several messages");
    expect(await readText("spring-kafka --verbose")).toMatch(
      /Remedy After each rollback, call reset\(\).* producers\. Releases/,
    );
  });

  test("it says if a release wasn't tested", async () => {
    expect(await readText("kafkajs 1.15.0")).toContain("We didn't test release 1.15.0.");
    expect(await readText("confluent-kafka-go@2.3.0")).toContain("We didn't test release 2.3.0.");
    expect(await readText("confluent-kafka-go@2.14.1")).not.toContain("We didn't test");
    expect(await readText("rust-rdkafka 0.36")).not.toContain("We didn't test");
    expect(await readText("rust-rdkafka 0.3")).toContain("We didn't test");
    expect(await readText("librdkafka 2.14.1")).toContain("We didn't test");
    expect(await readText("confluent-kafka==2.6.1")).not.toContain("We didn't test");
  });

  test("without a loss, it says what was checked, and that this proves no absence", async () => {
    const text = await readText("kafka-go");
    expect(text).toMatch(/^With its defaults, kafka-go 0\.4\.51 can lose .* Acks .*acks=0.*kafka\.RequireAll/);
    expect(text).toContain("kwire found no other way to lose records, but it may have missed one.");
    expect(await readText("kafka-go --verbose")).toMatch(
      /kwire ran \d+ checks with kafka-go 0\.4\.51 on a simulated cluster.* It has no idempotent producer/,
    );
  });

  test.each([
    ["librdkafak", "kwire show librdkafka"],
    ["sarma", "kwire show sarama"],
    ["Fetsh", "similar names: Fetch"],
    ["jvaa", "kwire show java"],
    ["python", "kwire show aiokafka"],
    ["librdkafka --tree", "--tree needs an API or a message"],
  ])("%s fails with: %s", async (line, text) => {
    expect(await show(line)).toMatchObject({ stdout: "", stderr: expect.stringContaining(text) });
  });

  test.each(["clients", "libraries"])("%s lists them", async (word) => {
    expect((await show(word)).stdout).toMatch(/kwire show spring-kafka\n.*kwire show franz-go\n/s);
  });

  test("no library takes a name that already has a meaning", () => {
    const simplify = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, "");
    const meanings = listMeanings(defaultCatalog()).filter(({ kind }) => kind !== "client");
    const taken = new Set(meanings.flatMap(({ names }) => names.map(simplify)));
    const names = listKnownLibraries().flatMap((library) => [
      ...listLibraryNames(library),
      ...library.languages,
      ...listWrappers(library).flatMap(({ languages }) => languages),
    ]);
    expect(names.filter((name) => taken.has(simplify(name)))).toEqual([]);
  });
});
