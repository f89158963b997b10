// To rewrite the golden files: npm test -- test/cli/explain-results.test.ts --update
import { expect, test } from "vitest";
import { formatTranscript, runLine } from "./run-line.ts";

const DATA = "test/cli/data/results";
const REQUEST = "0000000e0012000000000001000464656d6f";
const ASSIGNMENT = "0000000100066f726465727300000002000000000000000100000000";
const PRODUCE_RESPONSE =
  "000000350000000f0002076f7264657273020000000000000000000000000056ffffffffffffffff0000000000000000010000000000000000";
const OFFSET_FETCH = "0009000100000007000464656d6f000762696c6c696e670000000100066f7264657273000000010000";
const SYNC_GROUP =
  "00000040000e0003000000040003617070000267310000000100026d31ffff0000000100026d310000000000010005616c70686100000002000000000000000100000000";

test.each([
  ["assignment", `--as ConsumerProtocolAssignment ${ASSIGNMENT}`],
  ["client-error", "'Local: Queue full'"],
  ["consumer-log", `${DATA}/consumer.log`],
  ["error-name", "NOT_LEADER_OR_FOLLOWER"],
  ["gzip-lengths", `${DATA}/gzip-lengths.hex`],
  ["huge-count", "000000160003000100000007000464656d6f7fffffff7fff7fff"],
  ["leftover-zeros", "000000120003000100000007000474657374ffffffff000000000000000000000000"],
  ["number", "369295617"],
  ["request", REQUEST],
  ["response", PRODUCE_RESPONSE],
  ["shortened", `${OFFSET_FETCH}...`],
  ["situation-id", "producer-fenced"],
  ["streams-log", `${DATA}/task-migrated.log`],
  ["unknown-api-key", "'Unexpected api key: 84'"],
])("golden/explain/%s.txt has the JSON and the exit code of its command", async (name, args) => {
  const line = `kwire explain ${args} --json`;
  await expect(formatTranscript(line, await runLine(line))).toMatchFileSnapshot(`golden/explain/${name}.txt`);
});

test.each([
  ["a truncated request", 0, REQUEST.slice(0, -4)],
  ["a text without an error", 1, "'nothing of Kafka'"],
  ["--corrected for bytes that have no certain fix", 1, `${SYNC_GROUP} --corrected`],
])("%s exits with %i", async (_, code, args) => {
  expect((await runLine(`kwire explain ${args}`)).code).toBe(code);
});
