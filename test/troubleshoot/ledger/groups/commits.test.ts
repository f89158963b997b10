import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { type Peer, range, type Script } from "../../diagnosis/script.ts";
import { ledgerOf, plainAll } from "../plain-facts.ts";

type Row = [title: string, play: (peer: Peer, script: Script) => unknown, ...offsets: object[]];

async function check(...[, play, ...expected]: Row): Promise<void> {
  const { commits } = await ledgerOf((script) => play(script.connect("c"), script));
  const entries = Array.from(commits.all.values(), (own) => ({ ...own, ...own.comparisons.get(own.partition) }));
  expect(plainAll(entries)).toMatchObject(expected);
}

const topicsWith = (entry: object): object[] => [{ name: "orders", partitions: [entry] }];
const requestFor = (offset: number): object => ({
  groupId: "g",
  topics: topicsWith({ committedOffset: BigInt(offset) }),
});
const unanswered = (peer: Peer, at: number, offset: number): Peer =>
  peer.ask(at, "OffsetCommit", requestFor(offset), null);

describe("a commit", () => {
  test.each<Row>([
    [
      "can raise, keep or lower the offset",
      (peer) => peer.commit(1, 0).commit(2, 5).commit(3, 5).commit(4, 3),
      {
        group: "g",
        partition: "orders-0",
        clients: ["c"],
        latest: { offset: 3, time: 4, exchange: 4 },
        offsets: [
          [1, 0],
          [2, 5],
          [3, 5],
          [4, 3],
        ],
        pace: { steps: 2, last: 2 },
        setbacks: [4],
        isInDoubt: false,
      },
    ],
    [
      "doesn't count if it is rejected",
      (peer) => peer.commit(1, 5, { errorCode: 27 }),
      { latest: undefined, isInDoubt: false },
    ],
    ["doesn't count with offset -1", (peer) => peer.commit(1, -1), { latest: undefined }],
    [
      "is in doubt without a response",
      (peer) => unanswered(peer.commit(1, 3), 2, 5).close(9),
      { latest: { offset: 3 }, isInDoubt: true },
    ],
    [
      "isn't in doubt if it repeats the offset",
      (peer) => unanswered(peer.commit(1, 3), 2, 3).close(9),
      { isInDoubt: false },
    ],
    ["isn't in doubt if the capture ends", (peer) => unanswered(peer, 2, 5), { isInDoubt: false }],
    [
      "isn't in doubt if a later one was accepted",
      (peer, script) => [unanswered(peer, 1, 5).close(9), script.connect("c").commit(2, 6)],
      { isInDoubt: false },
    ],
    [
      "ends the doubt about an earlier one",
      (peer, script) => [unanswered(peer, 1, 5).close(2), script.connect("c").commit(3, 6)],
      { isInDoubt: false },
    ],
    [
      "has its first 20 clients",
      (_, script) => range(21).map((i) => script.connect(`c${i}`).commit(i, 1)),
      { clients: range(20).map((i) => `c${i}`) },
    ],
    [
      "covers all records, all but one, or fewer",
      (peer) => peer.read(1, 0, 5).commit(2, 3).commit(3, 4).commit(4, 5).commit(5, 5),
      { shortByOne: 1, complete: 2, ahead: undefined },
    ],
    [
      "can be ahead of the fetches",
      (peer) => peer.read(1, 0, 5).commit(2, 6).commit(3, 9),
      { ahead: { client: "c", offset: 6, position: 5, time: 2 } },
    ],
    ["isn't ahead of an earlier run", (peer) => peer.read(1, 0, 9).read(2, 0, 2).commit(3, 9), { ahead: undefined }],
    ["isn't ahead of the last commit", (peer) => peer.commit(0, 9).read(1, 0, 5).commit(2, 9), { ahead: undefined }],
    [
      "isn't compared after a fetch that failed",
      (peer) => peer.read(1, 0, 5).commit(1.5, 1).fetch(2, { offset: 5, end: 5, errorCode: 6 }).commit(3, 9),
      { count: 1, ahead: undefined, complete: 0 },
    ],
  ])("%s", check);
});

describe("OffsetFetch", () => {
  const fetch = (peer: Peer, at: number, offset: number, errorCode = 0, latency = 0): Peer =>
    peer.ask(
      at,
      "OffsetFetch",
      { groupId: "g" },
      { topics: topicsWith({ committedOffset: BigInt(offset), errorCode }) },
      latency,
    );

  test.each<Row>([
    [
      "shows an offset",
      (peer) => fetch(peer, 1, 0),
      { group: "g", latest: { offset: 0, time: 1 }, reported: { offset: 0 }, unset: undefined, offsets: [] },
    ],
    [
      "shows that there is none",
      (peer) => fetch(peer.commit(1, 5), 2, -1),
      { latest: undefined, reported: undefined, unset: { time: 2, exchange: 2 } },
    ],
    ["shows nothing with an error", (peer) => fetch(peer, 1, 5, 88)],
    [
      "ends a doubt",
      (peer, script) => [unanswered(peer, 1, 5).close(2), fetch(script.connect("c"), 3, 5)],
      { isInDoubt: false },
    ],
    [
      "may be older than a commit that overtook it",
      (peer, script) => [fetch(peer, 1, 3, 0, 2), script.connect("c").commit(1, 5)],
      { latest: { offset: 5 } },
    ],
    [
      "can have several groups",
      (peer) =>
        peer
          .speaks({ OffsetFetch: 8 })
          .ask(
            1,
            "OffsetFetch",
            {},
            { groups: ["g", "h"].map((groupId) => ({ groupId, topics: topicsWith({ committedOffset: 7n }) })) },
          ),
      { group: "g", latest: { offset: 7 } },
      { group: "h" },
    ],
  ])("%s", check);
});

describe("an offset in a transaction", () => {
  const offer = (peer: Peer, at: number, offset: number, response: object | null = {}): Peer =>
    peer.ask(
      at,
      "TxnOffsetCommit",
      { transactionalId: "t", ...requestFor(offset) },
      response && { topics: topicsWith(response) },
    );
  const end = (peer: Peer, at: number, committed: boolean, response: object | null = {}, transactionalId = "t"): Peer =>
    peer.ask(at, "EndTxn", { transactionalId, committed }, response);
  const NONE = { latest: undefined, isInDoubt: false };

  test.each<Row>([
    [
      "counts when the transaction is committed",
      (peer) => end(offer(peer, 1, 5), 2, true),
      { latest: { offset: 5, time: 2 }, isInDoubt: false },
    ],
    ["counts once", (peer) => end(end(offer(peer, 1, 5), 2, true), 3, true), { offsets: [[2, 5]] }],
    ["doesn't count while the transaction is open", (peer) => offer(peer, 1, 5), NONE],
    ["doesn't count after an abort", (peer) => end(offer(peer, 1, 5), 2, false), NONE],
    [
      "doesn't count with the next commit after an abort",
      (peer) => end(end(offer(peer, 1, 5), 2, false), 3, true),
      NONE,
    ],
    [
      "doesn't count after a restart",
      (peer) => end(offer(peer, 1, 5).ask(2, "InitProducerId", { transactionalId: "t" }, {}), 3, true),
      NONE,
    ],
    ["doesn't count with another transaction", (peer) => end(offer(peer, 1, 5), 2, true, {}, "other"), NONE],
    ["doesn't count if it is rejected", (peer) => end(offer(peer, 1, 5, { errorCode: 22 }), 2, true), NONE],
    [
      "waits while the commit fails",
      (peer) => end(end(offer(peer, 1, 5), 2, true, { errorCode: errorCodes.CONCURRENT_TRANSACTIONS }), 3, true),
      { offsets: [[3, 5]] },
    ],
    [
      "is in doubt if the commit has no response",
      (peer) => end(offer(peer, 1, 5), 2, true, null).close(9),
      { latest: undefined, isInDoubt: true },
    ],
    [
      "counts with the retry of that commit",
      (peer, script) => [end(offer(peer, 1, 5), 2, true, null).close(3), end(script.connect("c"), 4, true)],
      { latest: { offset: 5 }, isInDoubt: false },
    ],
    ["is in doubt if it has no response itself", (peer) => offer(peer, 1, 5, null).close(9), { isInDoubt: true }],
    ["is in doubt if the next one comes before an end", (peer) => offer(offer(peer, 1, 5), 2, 6), { isInDoubt: true }],
    ["isn't in doubt if it is only repeated", (peer) => offer(offer(peer, 1, 5), 2, 5), NONE],
  ])("%s", check);
});
