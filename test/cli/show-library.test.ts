import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
import { listMeanings } from "../../src/cli/guess/meanings.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { listKnownLibraries, listLibraryNames } from "../../src/troubleshoot/known-problems/index.ts";
import { kwire } from "./run.ts";

const show = (line: string) => kwire(["show", ...line.split(" ")]);
const readText = async (line: string) => (await show(line)).stdout.replace(/\s+/g, " ");

describe("kwire show with a client library", () => {
  test("begins with its losses, and gives the conditions and the remedy of each", async () => {
    const text = await readText("librdkafka");
    expect(text).toMatch(/^kwire found 4 ways to lose records with librdkafka, confirmed on real Kafka\./);
    expect(text).toMatch(
      /Lost records A consumer that closes skips the rest of a transaction When - .* Remedy .*enable\.auto\.offset\.store.* Releases Seen in .* Duplicates .* Stalls .* Only seen on the simulated cluster/,
    );
  });

  test("only the first condition has the label", async () => {
    expect((await show("librdkafka")).stdout).toMatch(/^ {4}When {6}- A producer .*\n.*\n {14}- The consumer has /m);
  });

  test.each(listKnownLibraries())("$name fits 80 columns", async ({ name }) => {
    const { stdout } = await kwire(["show", name], "", { isTTY: true, columns: 80 });
    const lines = stripVTControlCharacters(stdout).split("\n");
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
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

  test("for a wrapper, it says which one was tested", async () => {
    expect(await readText("node-rdkafka")).toContain(
      "node-rdkafka is built on librdkafka. We tested librdkafka through confluent-kafka for Python, and name its releases.",
    );
    expect(await readText("spring-kafka")).toContain("We tested the Apache Kafka Java client itself.");
  });

  test("it says if a release wasn't tested", async () => {
    expect(await readText("kafkajs 1.15.0")).toContain("We didn't test release 1.15.0.");
    expect(await readText("confluent-kafka==2.6.1")).not.toContain("We didn't test");
  });

  test("without a loss, it says what was checked, and that this proves no absence", async () => {
    const text = await readText("kafka-go");
    expect(text).toMatch(/^kwire found no lost records with kafka-go, which doesn't prove that it loses none\./);
    expect(text).toContain("It has no idempotent producer");
    expect(text).toContain("With any library, you can lose records with acks below all");
    expect(text).toMatch(/kwire ran \d+ checks with kafka-go 0\.4\.51 on a simulated cluster/);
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
    expect((await show(word)).stdout).toContain("kwire show franz-go\n");
  });

  test("no library takes a name that already has a meaning", () => {
    const simplify = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, "");
    const meanings = listMeanings(defaultCatalog()).filter(({ kind }) => kind !== "client");
    const taken = new Set(meanings.flatMap(({ names }) => names.map(simplify)));
    const names = listKnownLibraries().flatMap((library) => [...listLibraryNames(library), ...library.languages]);
    expect(names.filter((name) => taken.has(simplify(name)))).toEqual([]);
  });
});
