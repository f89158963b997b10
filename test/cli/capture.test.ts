// @isolated: the command must load its compression codecs itself.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { documentedColumns, readParquet } from "./parquet/read-parquet.ts";
import { kwire } from "./run.ts";

const capture = (name: string): string =>
  fileURLToPath(new URL(`../traffic/dissect/data/${name}.pcap.gz`, import.meta.url));
const golden = (name: string): string => readFileSync(new URL(`golden/${name}`, import.meta.url), "utf8");

describe("whole output", () => {
  test.each([
    ["capture-java-txn.txt", ["java-txn"]],
    ["capture-java-txn-summary.txt", ["java-txn", "--summary"]],
    ["capture-errors.txt", ["kcat-group", "--errors"]],
    ["capture-tree.txt", ["kafkajs-none", "--tree", "3"]],
    ["capture-upgrade.txt", ["sweep-min", "--upgrade-to", "4.4"]],
    ["help-capture.txt", ["", "--help"]],
  ])("%s", async (name, [file, ...options]) => {
    const { stdout, code } = await kwire(["capture", capture(file!), ...options]);
    expect(stdout).toBe(golden(name));
    expect(code).toBe(name === "capture-upgrade.txt" ? 3 : 0);
  });
});

test("the last lines say where the bytes went", async () => {
  expect((await kwire(["capture", capture("java-txn")])).stderr).toBe(
    "71 exchanges in 302 packets. TCP data: 31,556 bytes = 31,556 in Kafka messages + 0 not read.\n",
  );
  expect((await kwire(["capture", capture("java-tls")])).stderr).toBe(
    "0 exchanges in 276 packets. TCP data: 46,641 bytes = 0 in Kafka messages + 0 not read + 46,641 in TLS.\nSome TLS traffic wasn't read. Capture from before the client connects, and pass its keys with --keylog.\n" +
      [58944, 58938, 58960, 58958, 58982, 58976, 58992, 59012, 59004]
        .map((port) => `  127.0.0.1:${port} > 127.0.0.1:19094: TLS 1.3, no keys\n`)
        .join(""),
  );
});

test("reads standard input", async () => {
  const bytes = gunzipSync(readFileSync(capture("java-txn")));
  expect((await kwire(["capture", "-"], bytes)).stdout).toBe(golden("capture-java-txn.txt"));
});

describe("filters", () => {
  const rowsWith = async (...options: string[]): Promise<string[]> => {
    const { stdout } = await kwire(["capture", capture("java-txn"), ...options]);
    return stdout.trimEnd().split("\n").slice(1);
  };
  test.each([
    [["--api", "fetch"], 7],
    [["--api", "1"], 7],
    [["--client-id", "java-admin"], 8],
    [["--topic", "java-txn-in"], 14],
    [["--slow", "100"], 5],
    // Its three error codes are steps of the protocol.
    [["--errors"], 0],
    [["--api", "fetch", "--slow", "500"], 2],
    [["--client-id", "nobody"], 0],
  ])("%j", async (options, count) => {
    expect(await rowsWith(...options)).toHaveLength(count);
  });
});

interface Line {
  time: string;
  latencyMs: number;
  request: { topicData?: { partitionData: { recordsSizeInBytes?: number; records?: object[] }[] }[] };
}

describe("--ndjson", () => {
  const linesOf = async (...options: string[]): Promise<Line[]> => {
    const { stdout } = await kwire(["capture", capture("java-none"), "--ndjson", "--api", "Produce", ...options]);
    return stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
  };

  test("has a line for each exchange", async () => {
    const [line] = await linesOf();
    const { request, response, ...facts } = line as Line & { response: object };
    expect(facts).toMatchInlineSnapshot(`
      {
        "apiKey": 0,
        "apiName": "Produce",
        "apiVersion": 13,
        "broker": "127.0.0.1:19092",
        "client": "127.0.0.1:34526",
        "clientId": "java-producer",
        "clientSoftware": "apache-kafka-java 4.4.0",
        "correlationId": 5,
        "errorEntries": [],
        "errors": [],
        "groups": [],
        "latencyMs": 13.87,
        "number": 10,
        "outcome": "response",
        "requestBytes": 4472,
        "responseBytes": 132,
        "throttleMs": 0,
        "time": "2026-11-30T21:31:35.588198Z",
        "topics": [
          "java-none",
        ],
        "warnings": [],
      }
    `);
    expect(request.topicData![0]!.partitionData[0]!.recordsSizeInBytes).toBeGreaterThan(0);
    expect(response).toHaveProperty("responses");
  });

  test("--records adds the records", async () => {
    const [line] = await linesOf("--records");
    const [partition] = line!.request.topicData![0]!.partitionData;
    expect(partition!.recordsSizeInBytes).toBeUndefined();
    expect(partition!.records![0]).toMatchObject({ offset: 0, key: expect.stringMatching(/^key-/) });
  });

  test.each(["gzip", "snappy", "lz4", "zstd"])("--records opens %s", async (type) => {
    const options = ["--ndjson", "--records", "--api", "Fetch"];
    const { stdout } = await kwire(["capture", capture(`java-${type}`), ...options]);
    expect(stdout).toMatch(/"key":"key-\d+","value":"value \d+ lorem ipsum/);
    expect(stdout).not.toContain('"error":');
  });
});

test("--parquet writes the same rows as --ndjson", async () => {
  const folder = mkdtempSync(join(tmpdir(), "kwire-parquet-"));
  try {
    await kwire(["capture", capture("java-txn"), "--parquet", folder]);
    // A file with the same name leaves the table as it is if it's missing or isn't a capture.
    writeFileSync(join(folder, "java-txn.pcap.gz"), "text");
    for (const other of ["missing", folder])
      for (const more of [[], [capture("kcat-group")]])
        expect((await kwire(["capture", join(other, "java-txn.pcap.gz"), ...more, "--parquet", folder])).code).toBe(1);
    const rows = await readParquet(readFileSync(join(folder, "java-txn.pcap.gz.parquet")));
    const { stdout } = await kwire(["capture", capture("java-txn"), "--ndjson"]);
    const lines = stdout.trimEnd().split("\n");
    expect(rows).toHaveLength(lines.length);
    expect(Object.keys(rows[0]!)).toEqual(documentedColumns("Exchanges"));
    for (const [i, { time, request, response, ...row }] of rows.entries()) {
      // Tables keep their columns, so that old and new files read as one.
      const { outcome, groups, throttleMs, errorEntries, ...line } = JSON.parse(lines[i]!);
      expect({
        ...row,
        number: Number(row.number),
        request: JSON.parse(String(request)),
        response: JSON.parse(String(response)),
      }).toEqual({
        ...line,
        time: undefined,
      });
      expect((time as Date).toISOString().slice(0, 23)).toBe(line.time.slice(0, 23));
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("secrets are hidden in trees unless asked for", async () => {
  const treeOf = async (...options: string[]): Promise<string> =>
    (await kwire(["capture", capture("java-sasl-plain"), "--tree", "3", ...options])).stdout;
  expect(await treeOf()).not.toContain("alice-secret");
  expect(await treeOf("--show-secrets")).toContain("alice-secret");
});

describe("errors", () => {
  test.each([
    [["capture", "no-such.pcap"], 1, "no-such.pcap: no such file"],
    [
      ["capture", "package.json"],
      1,
      "package.json, expected a capture, which begins with a1b2c3d4 or 0a0d0d0a, got 7b0a2020",
    ],
    [["capture", capture("java-txn"), "--tree", "72"], 1, "the capture has 71 exchanges, not 72"],
    [["capture", capture("java-txn"), "--api", "Fetsch"], 1, 'unknown API "Fetsch"'],
    [
      ["capture", capture("java-txn"), "--summary", "--ndjson"],
      2,
      "error: option '--summary' cannot be used with option '--ndjson'",
    ],
    [
      ["capture", capture("java-txn"), "--slow", "x"],
      2,
      "error: option '--slow <ms>' argument 'x' is invalid. expected a number of milliseconds, or a time such as 2s",
    ],
  ])("%j", async (args, exitCode, message) => {
    const { stderr, code } = await kwire(args);
    expect(stderr.split("\n")[0]).toBe(message);
    expect(code).toBe(exitCode);
  });
});

test("a repeated filter lets each of its values through", async () => {
  const { stdout } = await kwire(["capture", capture("java-txn"), "--api", "Produce", "--api", "EndTxn", "--ndjson"]);
  expect(new Set(stdout.match(/(?<="apiName":")\w+/g))).toEqual(new Set(["Produce", "EndTxn"]));
});

test("a capture of one direction says so", async () => {
  const { stderr } = await kwire(["capture", "test/traffic/capture/data/one-direction.pcap.gz", "--slow", "100"]);
  expect(stderr).toContain("No request has a response.");
});

test.each(["log", "decode"])("kwire %s names the command for a capture", async (command) => {
  const result = await kwire([command, "-"], gunzipSync(readFileSync(capture("java-txn"))));
  expect(result).toMatchObject({ stdout: "", stderr: expect.stringContaining("run kwire capture -"), code: 1 });
});

test("a table that can't be written isn't reported as damage in the capture", async () => {
  const { stderr } = await kwire(["capture", capture("java-txn"), "--parquet", "package.json/tables"]);
  expect(stderr).toMatch(/^package\.json\/tables: can't be written .*\n$/);
});
