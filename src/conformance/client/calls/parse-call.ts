import { parseDuration } from "../../../traffic/analysis/index.ts";
import type { AdapterPartition, ConsumerCall } from "../contract.ts";
import { CASE_PARTITIONS } from "../fault-cases/fault-case.ts";
import { choose, reject } from "../fault-cases/words.ts";

const TOPICS = ["a", "b"];
const PARTITION_CALLS = ["pause", "resume", "position", "committed", "seek-to-start", "seek-to-end"] as const;
const MAX_POLL = { timeoutMs: 10_000, limit: 500, workMs: 1000 };

/** The first word of each call. */
export const CALLS: readonly ConsumerCall["call"][] = [
  "subscribe",
  "assign",
  "poll",
  "seek",
  "commit",
  "close",
  ...PARTITION_CALLS,
];
/** Every partition of a case with calls is longer than this. */
export const MAX_SEEK_DISTANCE = 8;
/** This poll returns with the first record, so the calls after it meet a working consumer. */
export const FIRST_RECORD = "poll timeout=10s limit=1";
/** A poll without settings. */
export const USUAL_POLL = { call: "poll", timeoutMs: 500, limit: 50, workMs: 0 } as const;

/**
 * Reads the words after `call`, such as `seek a-0 +2`. A seek's offset still counts from its partition's start.
 * @throws KwireError `usage`
 */
export function parseCall(text: string, location: string = text): ConsumerCall {
  const [name = "", ...words] = text.split(" ");
  const call = choose(name, CALLS, location);
  const expectWords = (isRight: boolean, expected: string): void => {
    if (!isRight) reject(location, `${call}: expected ${expected}, got ${JSON.stringify(words.join(" "))}`);
  };
  const isList = words.length > 0 && new Set(words).size === words.length;
  switch (call) {
    case "subscribe":
      expectWords(isList, "different topics");
      return { call, topics: words.map((word) => choose(word, TOPICS, location)) };
    case "assign":
      expectWords(isList, "different partitions");
      return { call, partitions: words.map((word) => parsePartition(word, location)) };
    case "poll":
      return words.reduce((poll, word) => Object.assign(poll, parsePollSetting(word, location)), { ...USUAL_POLL });
    case "seek": {
      const distance = words.length === 2 && /^\+\d$/.test(words[1]!) ? Number(words[1]) : Infinity;
      expectWords(
        distance <= MAX_SEEK_DISTANCE,
        `a partition and a distance from its start, +0 to +${MAX_SEEK_DISTANCE}`,
      );
      return { call, ...parsePartition(words[0]!, location), offset: String(distance) };
    }
    case "commit":
    case "close":
      expectWords(words.length === 0, "no further word");
      return { call };
    default:
      expectWords(words.length === 1, "one partition");
      return { call, ...parsePartition(words[0]!, location) };
  }
}

/**
 * Checks that an application can make a call after some others.
 * @throws KwireError `usage`
 */
export function checkNextCall(earlier: readonly string[], text: string, location: string): void {
  const { call } = parseCall(text, location);
  const first = earlier[0] && parseCall(earlier[0]).call;
  const choosesPartitions = call === "subscribe" || call === "assign";
  if (!first && !choosesPartitions) reject(location, `expected subscribe or assign as the first call, got ${call}`);
  if (first && choosesPartitions && call !== first)
    reject(location, `expected ${first} again, got ${call}. A consumer can't use both`);
  if (earlier.at(-1) === "close") reject(location, `expected no call after close, got ${call}`);
}

function parsePartition(word: string, location: string): AdapterPartition {
  const [topic, index] = choose(word, CASE_PARTITIONS, location).split("-");
  return { topic: topic!, partition: Number(index) };
}

function parsePollSetting(word: string, location: string): object {
  const [key, text = ""] = word.split(/=(.*)/);
  if (choose(key!, ["timeout", "limit", "work"], location) === "limit") {
    if (!/^[1-9]\d*$/.test(text) || Number(text) > MAX_POLL.limit)
      reject(location, `limit: expected 1 to ${MAX_POLL.limit}, got ${JSON.stringify(text)}`);
    return { limit: Number(text) };
  }
  const setting = key === "timeout" ? "timeoutMs" : "workMs";
  const ms = parseDuration(text) ?? Infinity;
  if (ms > MAX_POLL[setting])
    reject(location, `${key}: expected a time of at most ${MAX_POLL[setting] / 1000}s, got ${JSON.stringify(text)}`);
  return { [setting]: Math.round(ms) };
}
