import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";

const catalog = defaultCatalog();
const titles = (text: string): string[] => explain(catalog, text).verdicts.map(({ title }) => title);

test("every error is found by its name, also as Redpanda prints it", () => {
  const missed = catalog.errors.filter(({ name, code }) => {
    const text = code === 0 ? name : `{ error_code: ${name.toLowerCase()} [${code}] }`;
    return titles(text)[0] !== `${name} (${code})`;
  });
  expect(catalog.errors).toHaveLength(138);
  expect(missed).toEqual([]);
});

// `scripts/record/learn-errors.ts` tries all texts of the clients.
test.each([
  ["org.apache.kafka.common.errors.RecordTooLargeException", "MESSAGE_TOO_LARGE (10)"],
  ["RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART", "UNKNOWN_TOPIC_OR_PARTITION (3)"],
  ["KafkaError{code=MSG_SIZE_TOO_LARGE,val=10}", "MESSAGE_TOO_LARGE (10)"],
  ["ProduceRequest failed: Broker: Not leader for partition: actions Refresh", "NOT_LEADER_OR_FOLLOWER (6)"],
  ["kafka server: In the middle of a leadership election, …", "LEADER_NOT_AVAILABLE (5)"],
  ["sarama.ErrOffsetsLoadInProgress", "COORDINATOR_LOAD_IN_PROGRESS (14)"],
  ['{"level":"ERROR","error":"The group is rebalancing, so a rejoin is…"}', "REBALANCE_IN_PROGRESS (27)"],
  ["[Error 5] LeaderNotAvailableError", "LEADER_NOT_AVAILABLE (5)"],
  ["errorCode=41", "NOT_CONTROLLER (41)"],
  ["Invalid version for API key METADATA: 5", "The broker does not support Metadata (API key 3) v5"],
  ["(Unsupported version 3 for leave group API)", "The broker does not support LeaveGroup (API key 13) v3"],
  ["Unexpected ApiKeys id `18`, it should be between", "The broker does not support ApiVersions (API key 18)"],
  ["invalid array length", "A length or count does not fit"],
  ["invalid COMPACT_ARRAY length: 0", "A length or count does not fit"],
  ["lz4: invalid header checksum: got 1a; expected 82", "An lz4 frame has a wrong header checksum"],
  ["Unknown control batch record version: 8192", "A control record could not be read"],
  ["Local: Partial response", "The broker's metadata is empty or incomplete"],
  ["Local: Bad message format", "A message ended before the reader was done, or has an invalid length"],
  ["java.util.concurrent.TimeoutException", "Text"],
  ["an invalid request came from an UNKNOWN user, invalidRecordCount=0", "Text"],
  ["%7|1746012834.884|SEND| Sent 48 bytes at 1751412588", "Text"],
])("%s", (text, title) => expect(titles(text)).toEqual([title]));

test("each error of a text is named once, and a guess comes last", () => {
  expect(titles("Unexpected api key: 1234\nNOT_COORDINATOR\nConnection refused\nNotCoordinatorException")).toEqual([
    "Unknown API key 1234",
    "NOT_COORDINATOR (16)",
    "A broker's address refuses the connection, or has no route",
  ]);
});
