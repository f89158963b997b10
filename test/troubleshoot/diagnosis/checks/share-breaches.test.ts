// The recordings are from Kafka 4.4. A Python client has the bug that its file names. `slow` works for longer than its locks last.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { diagnose } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { kwire } from "../../../cli/run.ts";
import { acknowledging } from "../../../core/rules/broken-requests.ts";
import { topicIdOf } from "../../ledger/exchanges.ts";
import { search } from "../../story/find-stories.ts";
import { WholeCapture } from "../partial-captures.ts";
import { batch, type Peer, Script } from "../script.ts";

const { INVALID_RECORD_STATE, INVALID_SHARE_SESSION_EPOCH, SHARE_SESSION_NOT_FOUND } = errorCodes;
const read = (name: string): Buffer =>
  gunzipSync(readFileSync(join(import.meta.dirname, `share-data/${name}.pcapng.gz`)));

describe("a recorded share consumer", () => {
  test.for([
    ["acks-in-first", "broke the rule `share-first-fetch-no-acknowledgements`", "the session epoch is 0"],
    ["exclusive-end", "broke the rule `share-acknowledge-only-held`", "ends at offset 10, which is one past"],
    ["whole-batch", "broke the rule `share-deliver-only-acquired`", "acknowledged offset 3,"],
    ["no-renew-flag", "broke the rule `share-renew-needs-flag`", "`isRenewAck` is false"],
    ["ack-keeps-epoch", "broke the rule `share-session-epoch-counts-both`", "ShareAcknowledge with epoch 1"],
    ["no-session-reset", "broke the rule `share-session-opened-by-fetch`", "After SHARE_SESSION_NOT_FOUND"],
    ["no-gaps", "broke the rule `share-acknowledge-gaps`", "acquired offset 5,"],
    ["never-acks", "let locks expire without an acknowledgement", "The lock of offset 0 expired"],
    ["slow", "acknowledged records after their lock expired", "offset 0 at least 0.5 s after"],
  ] as const)("with the bug %s gets one finding: it %s", async ([name, summary, fact]) => {
    const { findings } = await diagnose(read(name));
    expect(findings).toMatchObject([{ severity: "problem", summary: expect.stringContaining(summary) }]);
    expect(findings[0]!.details[0]).toContain(fact);
  });

  test.for(["franz-go-disconnects", "java-errors", "two-members"])(
    "isn't blamed in %s, also if the capture begins late or lacks packets",
    async (name) => {
      const capture = new WholeCapture(read(name));
      const parts = [
        capture.only(() => true),
        capture.only(({ share }) => share > 0.5),
        capture.only(({ share, isRequest }) => isRequest || share < 0.4 || share > 0.6),
        capture.only(({ share, isRequest }) => !isRequest || share < 0.4 || share > 0.6),
      ];
      for (const part of parts)
        expect((await diagnose(part)).findings.filter(({ id }) => id.startsWith("share-"))).toEqual([]);
    },
  );

  test("has rows with the acquired records and the acknowledgements", async () => {
    const { stdout } = await kwire(["capture", "-", "--describe"], read("two-members"));
    const row = (number: number) => stdout.split("\n").find((line) => line.trimStart().startsWith(`${number} `));
    expect(row(69)).toMatch(/q2-0, 3 records, offset 3, 3 to accept$/);
    expect(row(46)).toMatch(/offset 6, 2 to accept, 1 to release$/);
    expect(row(53)).toMatch(/q2, 3 to renew$/);
    expect(row(88)).toMatch(/q2, 3 to accept, close session$/);
  });

  test.for([
    [
      "two-members",
      "k11",
      /fetched it\..*renewed the lock on it\..*3 times in all\..*accepted it\.$/,
      /and accepted by/,
    ],
    ["slow", "k1", /accepted it\. The broker refused that with INVALID_RECORD_STATE\..*\(delivery 2\)/, /Fetched by/],
  ] as const)("has its deliveries and acknowledgements in a story of %s", async ([name, key, steps, verdict]) => {
    const [story] = (await search(read(name), { key: [key] })).stories;
    expect(story!.steps.map(({ text }) => text).join(" ")).toMatch(steps);
    expect(story!.steps.some(({ kind }) => kind === "acknowledged")).toBe(name !== "slow");
    expect(story!.verdict).toMatch(verdict);
  });
});

describe("a scripted share consumer", () => {
  const topicId = topicIdOf(1);
  const member = (shareSessionEpoch: number) => ({ groupId: "s", memberId: "m", shareSessionEpoch });

  /** Acquires five records for 30 s. */
  function fetch(peer: Peer, at: number, epoch: number, first: number, deliveryCount = 1): Peer {
    const acquiredRecords = [{ firstOffset: BigInt(first), lastOffset: BigInt(first + 4), deliveryCount }];
    const responses = [{ topicId, partitions: [{ records: batch({ count: 20 }), acquiredRecords }] }];
    return peer.ask(at, "ShareFetch", member(epoch), { acquisitionLockTimeoutMs: 30_000, responses });
  }

  function refuse(peer: Peer, at: number, epoch: number, first: number, last: number): Peer {
    const request = { ...member(epoch), topics: acknowledging(topicId, [[first, last, 1]]) };
    const responses = [{ topicId, partitions: [{ errorCode: INVALID_RECORD_STATE }] }];
    return peer.ask(at, "ShareAcknowledge", request, { responses });
  }

  const fail = (peer: Peer, at: number, epoch: number, errorCode: number): Peer =>
    peer.ask(at, "ShareFetch", member(epoch), { errorCode });
  const BROKEN = "problem share-rule-broken";

  test.for<[string, string, (peer: Peer) => unknown]>([
    ["is refused before its lock ends", "nothing", (peer) => refuse(peer, 30.9, 1, 5, 9)],
    ["is refused after its lock ends", "note share-lock-expired", (peer) => refuse(peer, 31.1, 1, 5, 9)],
    ["is refused in a new session", "nothing", (peer) => refuse(fail(peer, 2, 0, 0), 32, 1, 5, 9)],
    ["is refused for an offset that it never got", BROKEN, (peer) => refuse(peer, 2, 1, 5, 12)],
    ["is refused for an offset that a lost packet may have", "nothing", (peer) => refuse(peer.lose(1.5), 2, 2, 5, 12)],
    ["is refused for an offset from before the capture", "nothing", (peer) => refuse(peer, 2, 1, 0, 9)],
    ["gets a record again before its lock ends", "nothing", (peer) => fetch(peer, 20, 1, 5, 2)],
    ["gets a record again after its lock ends", "note share-lock-expired", (peer) => fetch(peer, 31, 1, 5, 2)],
    ["gets a record again in a new session", "nothing", (peer) => fetch(peer, 31, 0, 5, 2)],
    ["skips an epoch", BROKEN, (peer) => fail(peer, 2, 2, INVALID_SHARE_SESSION_EPOCH)],
    ["is refused with the next epoch", "nothing", (peer) => fail(peer, 2, 1, INVALID_SHARE_SESSION_EPOCH)],
    [
      "skips an epoch after a lost packet",
      "nothing",
      (peer) => fail(peer.lose(1.5), 2, 2, INVALID_SHARE_SESSION_EPOCH),
    ],
    [
      "goes on for three refused requests",
      "nothing",
      (peer) => [1, 2, 3].map((i) => fail(peer, 1 + i / 10, i, SHARE_SESSION_NOT_FOUND)),
    ],
    [
      "goes on for four refused requests",
      BROKEN,
      (peer) => [1, 2, 3, 4].map((i) => fail(peer, 1 + i / 10, i, SHARE_SESSION_NOT_FOUND)),
    ],
  ])("that %s gets: %s", async ([, verdict, goOn]) => {
    const script = new Script();
    goOn(fetch(script.connect("c"), 1, 0, 5));
    expect(await script.verdict()).toBe(verdict);
  });
});
