import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";

const cases = readFileSync(new URL("ruled-out.jsonl", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));
const findSituation = async (text: string) =>
  JSON.parse((await kwire(["explain", "--json"], text)).stdout).verdicts[0].situation;

test.each(cases)("the answer fits the text: $id", async ({ text, must, mustNot }) => {
  const { stdout } = await kwire(["explain"], text);
  for (const pattern of must) expect(stdout).toMatch(new RegExp(pattern, "i"));
  for (const pattern of mustNot) expect(stdout).not.toMatch(new RegExp(pattern));
});

test.each([
  ["shop: Expiring 12 record(s) for orders-0", "Expiring … record(s) for"],
  ["sending failed with ErrNotCoordinator today", "ErrNotCoordinator"],
])("the words that matched in `%s` are shown without values", async (text, matched) => {
  expect((await findSituation(text)).matched).toBe(matched);
});

test.each([
  ["org.apache.kafka.clients.producer.BufferExhaustedException", "Local: Queue full", "librdkafka"],
  ["NOT_LEADER_OR_FOLLOWER", "UNKNOWN_LEADER_EPOCH", "hasn't learned"],
  ["SASL PLAIN authentication failed", "SaslAuthenticationException", "no credentials for this mechanism"],
])("`%s` rules out a cause that `%s` has", async (ruling, open, cause) => {
  expect((await findSituation(ruling)).causes.join()).not.toContain(cause);
  expect((await findSituation(open)).causes.join()).toContain(cause);
});

test("librdkafka's code for an invalid argument has its own situation", async () => {
  expect((await findSituation("Local: Invalid argument or configuration")).id).toBe("invalid-argument-or-setting");
});

test.each([
  "/etc/shop/kafka.client.truststore.jks",
  "kafka.client.keystore.p12",
  "C:\\shop\\kafka.client",
  "/etc/kafka/client.properties",
  "/opt/kafka/cluster/ca.pem",
  "kafka.cluster.local",
  "kafka.net:9092",
  "kafka.client-id",
  "kafka.errors.log",
])("a file, a host or a setting isn't a logger of kafka-python: %s", async (name) => {
  const { stdout } = await kwire(["explain"], `Caused by: java.io.IOException: ${name}`);
  expect(stdout).toContain("The root cause is");
  expect(stdout).not.toContain("kafka-python");
});

test.each(["ERROR:kafka.client:", "[kafka.conn]", "ERROR kafka.conn:1142", "kafka.net.socks5 -", "kafka/conn.py"])(
  "a logger or a module shows kafka-python: %s",
  async (start) => {
    expect((await findSituation(`${start} NOT_LEADER_OR_FOLLOWER`)).library).toBe("kafka-python");
  },
);
