import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { recordQueryOf } from "../../site/src/workbench/listing/records/record-search.ts";
import { fileSearch } from "../../site/src/workbench/listing/records/search-file.ts";
import { remarksOnGaps } from "../../site/src/workbench/listing/search.ts";
import { requests, responses } from "../../src/core/messages/index.ts";
import { writePcap } from "../e2e/tools/wireshark/pcap.ts";
import { startScripted } from "../live/client/brokers.ts";
import { batchOf, PASSWORD_RECORD } from "../traffic/log/metadata-values.ts";
import { kwire } from "./run.ts";

/** Four batches of a Kafka 4.4 controller: a leader change, the topic `orders`, a password and a SCRAM credential. */
const PATH = "test/cli/data/metadata-with-secrets.log";
const LOG = readFileSync(PATH);
/** A record of a newer Kafka, with a password. */
const UNKNOWN = batchOf([PASSWORD_RECORD.replace("\x04\0", "\x04\x63")], 9000);
const topicId = "AAAAAAAAAAAAAAAAAAAAAQ";
const name = "__cluster_metadata";
const header = { correlationId: 1, clientId: "raft-client-2" };

/** The start of the password, the user and the salt: as text, in hex, and in base64 at each alignment. */
const TRACES = ["hunter2", "carol", "pepper-a"].flatMap((secret) => {
  const hex = Buffer.from(secret).toString("hex");
  const inBase64 = [0, 1, 2].map((start) => btoa(secret.slice(start, start + (secret.length > 7 ? 6 : 3))));
  return [secret, hex, hex.replace(/..\B/g, "$& "), ...inBase64];
});
const hasSecret = (text: string): boolean => TRACES.some((trace) => text.includes(trace));

const FETCH = requests.Fetch(17).encodeFrame(header, {
  replicaState: { replicaId: 2 },
  topics: [{ topicId, partitions: [{ partition: 0 }] }],
});
const FETCH_BY_NAME = requests.Fetch(12).encodeFrame(header, { topics: [{ topic: name, partitions: [{}] }] });
const SNAPSHOT = requests.FetchSnapshot(1).encodeFrame(header, { topics: [{ name, partitions: [{}] }] });

const fetched = (records: Uint8Array): Uint8Array =>
  responses.Fetch(17).encodeFrame(header, { responses: [{ topicId, partitions: [{ records }] }] });
const snapshotOf = (unalignedRecords: Uint8Array): Uint8Array =>
  responses.FetchSnapshot(1).encodeFrame(header, { topics: [{ name, partitions: [{ unalignedRecords }] }] });
const captureOf = (...frames: Uint8Array[]): Buffer =>
  writePcap(frames.map((bytes, i) => ({ stream: 0, isFromClient: i % 2 === 0, bytes })));

const CAPTURE = captureOf(FETCH, fetched(Buffer.concat([LOG, UNKNOWN])));
const capture = (line: string, bytes = CAPTURE) => kwire(["capture", "-", ...line.split(" ")], bytes);

/** The value of each record, as `kwire log` prints it. */
async function loggedValues(): Promise<string[]> {
  const { stdout } = await kwire(["log", PATH, "--records"]);
  const values = stdout.match(/(?<="value":)\{.*(?=,"headers")/g)!;
  expect(values).toHaveLength(7);
  return values;
}

async function send(request: Uint8Array, response: Uint8Array, ...flags: string[]) {
  using broker = await startScripted(() => response);
  const hex = Buffer.from(request).toString("hex");
  // A replica's Fetch can move the high watermark.
  return await kwire(["send", "--bytes", hex, "--to", broker.to, "--allow-changes", ...flags]);
}

describe("capture", () => {
  test.each(["--records", "--records --ndjson", "--offset 0-9000", "--offset 0-9000 --json"])(
    "%s shows the records as kwire log does",
    async (line) => {
      const { stdout } = await capture(line);
      for (const text of [...(await loggedValues()), "LEADER_CHANGE"]) expect(stdout).toContain(text);
      expect(hasSecret(stdout)).toBe(false);
      expect((await capture(`${line} --show-secrets`)).stdout).toContain('"value":"hunter2"');
    },
  );

  test.each(["", " --records", " --ndjson", " --records --ndjson"])(
    "--contains%s searches only what is shown, and says so",
    async (flags) => {
      for (const text of ["TopicRecord", "orders", "LEADER_CHANGE"])
        expect((await capture(`--contains ${text}${flags}`)).stdout).not.toBe("");
      const guess = await capture(`--contains hunter2${flags}`);
      expect(guess).toMatchObject({ stdout: "", stderr: expect.stringContaining("hidden, and aren't searched") });
      expect(await capture(`--contains hunter3${flags}`)).toEqual(guess);
      const open = await capture(`--contains hunter2 --show-secrets${flags}`);
      expect([open.stdout !== "", open.stderr.includes("hidden")]).toEqual([true, false]);
    },
  );

  test.each([
    ["--contains hunter2", false],
    ["--contains hunter2 --show-secrets", true],
    ["--key order-7", true],
  ])("with %s, isComplete is %s", async (line, isComplete) => {
    expect(JSON.parse((await capture(`${line} --json`)).stdout)).toMatchObject({ isComplete });
  });

  test.each(["--contains orders", "--contains orders --ndjson", "--records", "--key k"])(
    "%s names a snapshot",
    async (line) => {
      expect((await capture(line, captureOf(SNAPSHOT, snapshotOf(LOG)))).stderr).toContain("snapshots");
    },
  );

  test("--ndjson --records hides the secrets in a snapshot", async () => {
    const { stdout } = await capture("--records --ndjson", captureOf(SNAPSHOT, snapshotOf(LOG)));
    expect([stdout.includes("TopicRecord"), hasSecret(stdout)]).toEqual([true, false]);
  });
});

describe("the workbench", () => {
  async function search(text: string, hidesReplication = false) {
    const file = new File([new Uint8Array(CAPTURE)], "quorum.pcap");
    const query = recordQueryOf(text, { hidesReplication });
    const found = await fileSearch(file, undefined, undefined)(query, () => {}, new AbortController().signal);
    const values = found.stories.map(({ value }) => Buffer.from(value!).toString());
    return { values, remark: remarksOnGaps(found, "message").join(" ") };
  }

  test("lists the records as kwire log does", async () => {
    expect(await search("")).toEqual({ values: [...(await loggedValues()), '"[hidden]"'], remark: "" });
  });

  test("says what a search has left out", async () => {
    expect(await search("hunter2")).toEqual({ values: [], remark: expect.stringContaining("aren't searched") });
    expect(await search("orders", true)).toEqual({
      values: [],
      remark: expect.stringContaining("metadata log is left"),
    });
  });
});

describe("send", () => {
  test.each([
    ["Fetch", FETCH, fetched(LOG)],
    ["FetchSnapshot", SNAPSHOT, snapshotOf(LOG)],
  ])("%s --values shows the records as kwire log does", async (_, request, response) => {
    const { stdout, stderr } = await send(request, response, "--values");
    for (const text of [...(await loggedValues()), "LEADER_CHANGE"]) expect(stdout).toContain(text);
    expect(stderr).toContain("--show-secrets");
  });

  const byName = responses
    .Fetch(12)
    .encodeFrame(header, { responses: [{ topic: name, partitions: [{ records: LOG }] }] });

  describe.each([
    ["a log", FETCH, fetched(LOG)],
    ["a log by its name", FETCH_BY_NAME, byName],
    ["an unknown record", FETCH, fetched(UNKNOWN)],
    ["a truncated batch", FETCH, fetched(batchOf([PASSWORD_RECORD]).subarray(0, -1))],
    ["a snapshot", SNAPSHOT, snapshotOf(LOG)],
    ["a piece of a snapshot", SNAPSHOT, snapshotOf(LOG.subarray(LOG.indexOf("hunter2") - 4))],
  ])("%s", (_, request, response) => {
    test.each([[[]], [["--hex"]], [["--values"]], [["--json"]], [["--kafka-json"]]])(
      "%j has no secret",
      async (flags) => {
        const { stdout, stderr } = await send(request, response, ...flags);
        expect([stdout !== "", hasSecret(stdout + stderr)]).toEqual([true, false]);
      },
    );

    test("--show-secrets shows it", async () => {
      expect(hasSecret((await send(request, response, "--json", "--show-secrets")).stdout)).toBe(true);
    });
  });

  test.each([[[]], [["--values"]]])("%j --show-secrets shows the password", async (flags) => {
    expect((await send(FETCH, fetched(LOG), "--show-secrets", ...flags)).stdout).toContain('"hunter2"');
  });
});
