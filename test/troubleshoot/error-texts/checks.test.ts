// The first step of an answer. `npm run script -- record/client-failures --checks` runs these commands against the real faults.
import { split } from "shlex";
import { describe, expect, test } from "vitest";
import { FAILURES } from "../../../scripts/record/client-failures/failures.ts";
import { LIBRARIES } from "../../../scripts/record/client-failures/libraries.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { allSituations } from "../../../src/troubleshoot/situations/index.ts";
import { kwire } from "../../cli/run.ts";
import { readLogs } from "./recorded-logs.ts";

const catalog = defaultCatalog();
const first = (text: string) => explain(catalog, text).verdicts[0]!;
const checkOf = (text: string) => first(text).situation?.steps.find(({ isCheck }) => isCheck)?.code[0];
const CONFIG = "--config client.properties";

describe("the check has what the text says about the client", () => {
  test.each([
    ["Connection to node -1 (node-a/192.0.2.1:9092) could not be established.", "--to node-a:9092"],
    // A client can't start at an advertised address that doesn't work.
    ["Connection to node 2 (node-b/192.0.2.2:9092) could not be established.", CONFIG],
    [
      "INFO ConsumerConfig values:\n\tbootstrap.servers = [node-a:9092]\nWARN [Consumer clientId=a, groupId=billing] Connection to node 2 (node-b/192.0.2.2:9092) could not be established.",
      `--to node-a:9092 ${CONFIG} --group billing`,
    ],
    [
      "%6|1.0|FAIL|rdkafka#producer-1| [thrd:node-a:9093/bootstrap]: node-a:9093/bootstrap: Disconnected (after 8ms in state UP)",
      "--to node-a:9093",
    ],
    [
      "%6|1.0|FAIL|rdkafka#producer-1| [thrd:ssl://node-a:9093/bootstrap]: ssl://node-a:9093/bootstrap: Disconnected (after 8ms in state UP)",
      `--to node-a:9093 ${CONFIG}`,
    ],
    ["Subscribed topic not available: my-topic: Broker: Unknown topic or partition", `${CONFIG} --topic my-topic`],
    ["Broker: Unknown topic or partition", `${CONFIG} --topic TOPIC`],
    ["Not authorized to access group: payroll", `${CONFIG} --group payroll`],
    ["Not authorized to access group: team:billing", `${CONFIG} --group GROUP`],
    ["Metadata: {orders=UNKNOWN_TOPIC_OR_PARTITION, pay=TOPIC_AUTHORIZATION_FAILED}", `${CONFIG} --topic pay`],
    ["10:00:00 ERROR cannot bootstrap database at db.test:5432\n10:00:01 ERROR Local: Timed out", CONFIG],
    [
      "10:00:00 INFO bootstrap.servers = [a.test:9092]\n10:00:00 INFO bootstrap.servers = [b.test:9092]\n10:00:01 ERROR Local: Timed out",
      CONFIG,
    ],
    [
      "kafka: client has run out of available brokers to talk to: dial tcp: lookup kafka on 192.0.2.53:53: read udp 192.0.2.1:41234->192.0.2.53:53: i/o timeout",
      CONFIG,
    ],
    ["Broker: Group authorization failed", `${CONFIG} --group GROUP`],
    ["Connection to node -1 (/192.0.2.1:9092) could not be established.", "--to 192.0.2.1:9092"],
    [
      "INFO bootstrap.servers = [a:9092, b:9092]\nWARN Couldn't resolve server b:9092 from bootstrap.servers as DNS resolution failed for b",
      "--to b:9092",
    ],
    [
      "level=error host=shop.test:443 remote_addr=192.0.2.9:54321 err=UNKNOWN_TOPIC_OR_PARTITION",
      `${CONFIG} --topic TOPIC`,
    ],
    ["client has run out of available brokers: read tcp 192.0.2.2:51234->[fd00::1]:9092: i/o timeout", CONFIG],
    ["Topic authorization failed for topics [invoices]", `${CONFIG} --topic invoices`],
    ["Heartbeat failed for group payroll because it is rebalancing", `${CONFIG} --group payroll`],
    ["kafka: error while consuming orders/1: UNKNOWN_MEMBER_ID", `${CONFIG} --topic orders`],
    ["Attempt to join group failed due to fatal error: UNKNOWN_MEMBER_ID", CONFIG],
    ["WARN Removing server db.test:5432 from the pool\n Local: Timed out", CONFIG],
    [
      "%3|1.0|FAIL|rdkafka#producer-1| [thrd:ssl://node-a:90]: ssl://node-a:9093/bootstrap: Disconnected (after 8ms in state UP)",
      `--to node-a:9093 ${CONFIG}`,
    ],
  ])("%s", (text, args) => expect(checkOf(text)).toBe(`kwire diagnose ${args}`));

  test.each(["INFO", "WARN"])("the topic of another %s line doesn't get into a command that changes it", (level) => {
    const { advice } = first(
      `10:00:00 ${level} [Consumer clientId=c] Paused partition orders-0\n10:00:01 ERROR [Producer clientId=p] MESSAGE_TOO_LARGE`,
    );
    expect(advice.join()).toContain("--entity-name TOPIC");
  });

  test("other errors don't get a bootstrap address that the client has dropped", () => {
    const log =
      "WARN Couldn't resolve server old:9092 from bootstrap.servers as DNS resolution failed for old\nERROR Not authorized to access topics: [pay]";
    const denied = explain(catalog, log).verdicts.find(({ situation }) => situation?.id === "not-authorized")!;
    expect(denied.advice.join()).not.toContain("old:9092");
  });

  test("a name isn't taken from another entry if the log has several", () => {
    const log = ["a", "b"].map((name) => `10:00:00 INFO [Consumer clientId=c, groupId=${name}] Started`);
    expect(checkOf([...log, "10:00:01 ERROR Local: Timed out"].join("\n"))).toBe(`kwire diagnose ${CONFIG}`);
  });

  test.each(["a$(reboot)", "a;b", "--write", "a'b", "a`b`", "a b"])(
    "the name %s stays one word, or is left out",
    (name) => {
      const words = split(checkOf(`Not authorized to access group: ${name}`)!);
      expect([`--group=${name}`, name, "GROUP"]).toContain(words.at(-1));
      expect(words).not.toContain("--write");
    },
  );
});

test("a client with TLS is told to give the tap its settings", () => {
  const { advice } = first(
    "%3|1.0|FAIL|rdkafka#producer-1| [thrd:sasl_ssl://node-a:9093/bootstrap]: Disconnected (after 8ms in state UP)",
  );
  expect(advice.join()).toContain(`kwire tap --to node-a:9093 ${CONFIG} --write`);
});

test("commands without a login say what TLS needs", async () => {
  expect((await kwire(["explain", "unknown-topic"])).stdout).toContain("--command-config FILE");
  expect((await kwire(["explain", "request-timeout"])).stdout).toContain("--config FILE");
});

test("the check says what to write into a file that is missing", async () => {
  expect((await kwire(["diagnose", "--config", "missing.properties"])).stderr).toContain("bootstrap.servers=");
});

test("no step needs tcpdump", () =>
  expect(JSON.stringify(allSituations().map(({ steps }) => steps))).not.toContain("tcpdump"));

test("each recorded log of a lasting fault starts with a check, unless its text has the cause", () => {
  const lasting = FAILURES.filter(({ named }) => named).map(({ id }) => id);
  const without = LIBRARIES.flatMap(({ id }) => readLogs(id))
    .filter(({ failure, text }) => lasting.includes(failure) && checkOf(text) === undefined)
    .map(({ text }) => first(text).situation!)
    .map(({ id }) => id);
  expect(new Set(without)).toEqual(new Set(["transactional-id-not-authorized", "unknown-partition"]));
});

test("the first step of each situation is on the first screen of a terminal", async () => {
  const late: string[] = [];
  for (const { id } of allSituations()) {
    const { stdout } = await kwire(["explain", id], "", { isTTY: true, columns: 80 });
    const heading = stdout.split("\n").findIndex((line) => /Check first|What to do/.test(line));
    if (heading < 0 || heading + 4 > 24) late.push(id);
  }
  expect(late).toEqual([]);
});
