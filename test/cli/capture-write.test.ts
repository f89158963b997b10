// @isolated: the command must load its compression codecs itself.

import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { listFolder } from "../../src/live/folders/index.ts";
import type { Finding } from "../../src/troubleshoot/diagnosis/index.ts";
import { sample } from "../long.ts";
import { posixTest } from "../posix.ts";
import { kwire } from "./run.ts";
import { copyOf } from "./written-copy.ts";

const INCIDENTS = "test/troubleshoot/diagnosis/data";
const CLIENTS = "test/traffic/dissect/data";
const DUPLICATES = `${INCIDENTS}/duplicates-java.pcap.gz`;

async function printed(command: string, capture: string | Uint8Array, ...options: string[]) {
  return typeof capture === "string"
    ? kwire([command, capture, ...options])
    : kwire([command, "-", ...options], capture);
}

async function rowsOf(capture: string | Uint8Array, ...options: string[]): Promise<Record<string, unknown>[]> {
  const { stdout } = await printed("capture", capture, "--ndjson", ...options);
  return stdout.split("\n").flatMap((line) => (line ? JSON.parse(line) : []));
}

/** The facts of the exchanges, without their numbers and messages. */
async function factsOf(capture: string | Uint8Array, ...options: string[]): Promise<unknown[]> {
  return (await rowsOf(capture, ...options)).map(({ number, request, response, ...facts }) => facts);
}

async function findingsOf(capture: string | Uint8Array): Promise<Finding[]> {
  return JSON.parse((await printed("diagnose", capture, "--json")).stdout).findings;
}

const RECORDINGS = listFolder(INCIDENTS).filter((name) => name.endsWith(".gz"));

test.each(sample(RECORDINGS, RECORDINGS.length / 3))("a copy of %s has its findings", async (name) => {
  // Requests that wait at the end of a capture get their numbers in the order of their connections' last packets.
  const texts = (findings: Finding[]) => findings.map(({ evidence, ...finding }) => finding);
  const path = `${INCIDENTS}/${name}`;
  expect(texts(await findingsOf(await copyOf(path)))).toEqual(texts(await findingsOf(path)));
});

describe("a copy", () => {
  test.each(["java-gzip", "java-snappy", "java-lz4", "java-zstd", "java-txn", "kcat-acks0", "kcat-sasl-plain"])(
    "of %s has the same times, addresses, sizes and errors",
    async (name) => {
      const path = `${CLIENTS}/${name}.pcap.gz`;
      expect(await factsOf(await copyOf(path))).toEqual(await factsOf(path));
    },
  );

  test("has the records with --records, but no password", async () => {
    const path = `${CLIENTS}/java-sasl-plain.pcap.gz`;
    const copy = await copyOf(path, "--records");
    const authBytes = async (capture: string | Uint8Array) =>
      (await rowsOf(capture, "--show-secrets", "--api", "SaslAuthenticate")).map(({ request }) =>
        atob((request as { authBytes: string }).authBytes),
      );
    expect(await rowsOf(copy, "--records")).toEqual(await rowsOf(path, "--records"));
    expect((await authBytes(path))[0]).toMatch(/\0\w+\0/);
    expect((await authBytes(copy)).join("")).toMatch(/^x+$/);
  });

  test.each([
    ["tls13-aes128.pcap.gz", ["--keylog", "test/traffic/tls/data/tls13-aes128.keylog"]],
    ["tls13-aes256-embedded.pcapng.gz", []],
  ])("of %s is plain text, and has no keys", async (name, options) => {
    const path = `test/traffic/tls/data/${name}`;
    const copy = await copyOf(path, ...options);
    expect(await factsOf(path, ...options)).not.toEqual([]);
    expect(await factsOf(copy)).toEqual(await factsOf(path, ...options));
    expect(copy.includes("TRAFFIC_SECRET")).toBe(false);
  });

  test.each(["missing", "lo-snap200", "one-direction"])("of %s lacks the same responses", async (name) => {
    const path = `test/traffic/capture/data/${name}.pcap.gz`;
    const outcomes = async (capture: string | Uint8Array) => (await rowsOf(capture)).map(({ outcome }) => outcome);
    expect((await outcomes(await copyOf(path))).sort()).toEqual((await outcomes(path)).sort());
  });
});

describe("a filtered copy", () => {
  test.each([
    [["--api", "Produce"]],
    [["--topic", "refunds"]],
    [["--client-id", "support"]],
    [["--slow", "1s"]],
    [["--since", "11:31:50"]],
  ])("with %j has those exchanges, with their software and the names of their topic IDs", async (filter) => {
    const brief = (rows: Record<string, unknown>[]) =>
      rows.map(({ time, client, correlationId, clientSoftware, topics, latencyMs }) => ({
        ...{ time, client, correlationId, clientSoftware, topics, latencyMs },
      }));
    const copy = await copyOf(DUPLICATES, ...filter);
    expect(brief(await rowsOf(copy))).toEqual(brief(await rowsOf(DUPLICATES, ...filter)));
    expect((await printed("capture", copy)).code).toBe(0);
  });

  test("doesn't name the other clients and topics", async () => {
    const copy = await copyOf(DUPLICATES, "--client-id", "support");
    expect(["refunds", "pageviews", "dashboard"].map((name) => copy.includes(name))).toEqual([true, false, false]);
  });

  test("still proves duplicates", async () => {
    const findings = await findingsOf(await copyOf(DUPLICATES, "--topic", "refunds"));
    expect(findings.map(({ summary }) => summary)).toEqual([
      "Client `support` wrote 10 records to topic `refunds` more than once",
    ]);
  });

  test.each([
    ["healthy-first-start", ["--errors"]],
    ["healthy-scale-out", ["--topic", "baskets"]],
    ["broker-stalled-java", ["--slow", "100"]],
    ["healthy-recreated-topic-kafkajs", ["--api", "Produce"]],
    ["healthy-recreated-topic-kafkajs", ["--client-id", "checker"]],
  ])("of %s with %j doesn't take what it lacks for a problem", async (name, filter) => {
    const { stdout } = await printed("diagnose", await copyOf(`${INCIDENTS}/${name}.pcap.gz`, ...filter));
    const result = filter[0] === "--client-id" ? "No problems found" : "No problem proven";
    expect(stdout).toMatch(new RegExp(`^${result} .*, in a filtered copy\n`));
    expect(stdout).not.toContain("Note:");
  });

  test.each([
    [["--group", "dispatch"], "No problem proven", 1],
    [["--client-id", "dispatch-2"], "1 problem", 3],
  ])("of a rebalance storm with %j doesn't pass", async (filter, result, code) => {
    const diagnosis = await printed("diagnose", await copyOf("examples/rebalances.pcap.gz", ...filter));
    expect([diagnosis.stdout.split(" in ")[0], diagnosis.code]).toEqual([result, code]);
  });

  test("stays one if you copy it again", async () => {
    const copy = await copyOf(await copyOf(DUPLICATES, "--slow", "100"));
    expect((await printed("capture", copy)).stderr).toContain("it has only some exchanges");
  });
});

describe("the file", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "kwire-write-"));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  test("never replaces another one, such as the input", async () => {
    const path = join(folder, "in.pcap.gz");
    writeFileSync(path, readFileSync(DUPLICATES));
    const { stderr, code } = await kwire(["capture", path, "--write", path]);
    expect([code, stderr]).toEqual([1, expect.stringContaining("the file exists")]);
    expect(readFileSync(path).equals(readFileSync(DUPLICATES))).toBe(true);
  });

  test.each([[["no-such.pcap"]], [["package.json"]], [[DUPLICATES, "--topic", "none"]]])(
    "isn't there after %j",
    async (args) => {
      expect((await kwire(["capture", ...args, "--write", join(folder, "out.pcapng")])).code).toBe(1);
      expect(readdirSync(folder)).toEqual([]);
    },
  );

  posixTest("is only for its owner, and the command says what it has", async () => {
    const path = join(folder, "out.pcapng");
    const { stdout } = await kwire(["capture", "-", "--write", path], gunzipSync(readFileSync(DUPLICATES)));
    expect(stdout).toMatch(/139 exchanges on 11 connections.*Still in the file: addresses.*header names/s);
    expect([readdirSync(folder), statSync(path).mode & 0o777]).toEqual([["out.pcapng"], 0o600]);
  });
});

test.each([
  ["--topic", "refund", "topic `refunds`"],
  ["--group", "Payouts", "group `payouts`"],
  ["--client-id", "suport", "client ID `support`"],
])("%s %s suggests %s", async (flag, name, suggestion) => {
  expect((await kwire(["capture", DUPLICATES, flag, name])).stderr).toContain(`Did you mean ${suggestion}?`);
  expect((await kwire(["diagnose", DUPLICATES, flag, name])).stdout).toContain(`Did you mean ${suggestion}?`);
});

test("a name that exists gets no suggestion, even if another filter rules it out", async () => {
  const { stderr } = await kwire(["capture", DUPLICATES, "--topic", "refunds", "--client-id", "web"]);
  expect(stderr).toContain("No exchange matches the filters.\n");
});
