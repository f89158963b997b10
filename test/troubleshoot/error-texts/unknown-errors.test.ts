// What explain says about a text without a known error: where it comes from, and how to go on.
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";

const catalog = defaultCatalog();
const first = (...lines: string[]) => explain(catalog, lines.join("\n")).verdicts[0]!;
const ODD = "The till is out of paper";

describe("an unknown error has its origin, its message and a step, but no cause", () => {
  test.each([
    [`10:00:00 WARN o.a.k.clients.NetworkClient - ${ODD}`, "the Java client's connection code"],
    [
      `[10:00:00] ERROR ${ODD} (org.apache.kafka.common.security.kerberos.KerberosLogin)`,
      "the Java client's login code",
    ],
    [`10:00:00 ERROR o.a.k.c.c.i.ConsumerCoordinator : ${ODD}`, "the Java client's group code"],
    [`10:00:00 ERROR [Producer clientId=till] ${ODD}`, "the Java client's producer"],
    [
      `java.lang.IllegalStateException: ${ODD}\n\tat java.base/java.util.Objects.check(Objects.java:1)\n\tat org.apache.kafka.clients.producer.internals.TransactionManager.begin(TransactionManager.java:1)\n\tat com.example.Till.pay(Till.java:1)`,
      "the Java client's transaction code",
    ],
    [`[10:00:00] ERROR ${ODD} (kafka.Kafka$)`, "the broker's start-up code"],
    [`[10:00:00] ERROR [ReplicaManager broker=1] ${ODD} (kafka.server.ReplicaManager)`, "the broker"],
    [`[10:00:00] ERROR ${ODD} (org.apache.kafka.connect.runtime.Worker)`, "Kafka Connect"],
    [`%3|1790000000.001|FAIL|rdkafka#producer-1| [thrd:main]: ${ODD}`, "librdkafka's connection code"],
    [`2026-03-01 10:00:00,001 ERROR kafka.coordinator.consumer: ${ODD}`, "kafka-python's group code"],
    [`2026-03-01 10:00:00,001 ERROR aiokafka.producer.sender: ${ODD}`, "aiokafka's producer"],
    [`{"level":"ERROR","logger":"kafkajs","message":"[Connection] ${ODD}"}`, "kafkajs's connection code"],
    [
      `panic: ${ODD}\n\ngoroutine 9 [running]:\ngithub.com/IBM/sarama.(*consumerGroup).Consume(0x0, 0xe3bc90)\n\t/go/sarama/consumer_group.go:1 +0x4f`,
      "Sarama's group code",
    ],
  ])("%s", (text, origin) => {
    const { title, why, certainty, situation, lead } = first(text);
    expect({ title, certainty, situation }).toEqual({ title: `An unknown error from ${origin}`, certainty: "unknown" });
    expect(why[0]).toMatch(new RegExp(`"(?:[\\w.]+: )?${ODD}"\\.$`));
    expect(lead!.steps.length).toBeGreaterThan(1);
  });

  test("the check has the line's group", () => {
    const { lead } = first(`ERROR [Consumer clientId=a, groupId=billing] ${ODD} (o.a.k.c.c.i.AbstractCoordinator)`);
    expect(lead!.steps[0]).toMatchObject({ code: ["kwire diagnose --config client.properties --group billing"] });
  });

  test("Python's traceback says more than the line before it", () => {
    const { why } = first(
      "2026-03-01 10:00:00,001 ERROR aiokafka.producer: Odd trouble",
      "Traceback (most recent call last):",
      '  File "/usr/lib/python3.11/site-packages/aiokafka/producer/sender.py", line 1, in run',
      "    for topic in response.topics:",
      "AttributeError: 'NoneType' object has no attribute 'topics'",
    );
    expect(why[0]).toContain("AttributeError");
  });
});

describe("frames show that an error isn't Kafka's", () => {
  test.each([
    [
      "java.net.ConnectException: Connection refused\n\tat java.base/sun.nio.ch.Net.connect(Net.java:1)\n\tat org.postgresql.core.PGStream.open(PGStream.java:1)",
      "org.postgresql.core.PGStream.open",
    ],
    [
      "TypeError: Cannot read properties of undefined\n    at handle (/app/orders.js:7:3)\n    at Runner.process (/app/node_modules/kafkajs/src/consumer/runner.js:1:1)",
      "/app/orders.js",
    ],
    [
      'Traceback (most recent call last):\n  File "/app/main.py", line 3, in <module>\n    print(order["id"])\nKeyError: \'id\'',
      "/app/main.py",
    ],
  ])("%s", (text, place) => {
    const { title, why, lead } = first(text);
    expect([title, lead!.kind]).toEqual(["This isn't Kafka's error", "foreign"]);
    expect(why[1]).toContain(`\`${place}\``);
  });

  test.each([
    // librdkafka has no frames in Python.
    'Traceback (most recent call last):\n  File "/app/main.py", line 3, in <module>\n    producer.produce(7)\nTypeError: argument 1 must be str',
    "java.lang.RuntimeException: The topic orders has odd trouble\n\tat com.example.Till.pay(Till.java:1)",
    "java.lang.Error: odd\n\tat org.xerial.snappy.Snappy.load(Snappy.java:1)\n\tat org.apache.kafka.common.compress.SnappyCompression.wrap(SnappyCompression.java:1)",
  ])("but not in %s", (text) => expect(first(text).lead!.kind).not.toBe("foreign"));

  test.each([
    "panic: dial tcp 192.0.2.1:9092: connect: connection refused\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/main.go:25 +0x1a5",
    "Error: connect ECONNREFUSED 192.0.2.1:9092\n    at Socket.onError (/var/task/index.js:100:20)",
    "java.net.ConnectException: Connection refused\n\tat com.example.shaded.kafka.common.network.Selector.poll(Selector.java:1)",
    "java.net.ConnectException: Connection refused\n\tat org.conscrypt.Engine.wrap(Engine.java:1)\n\tat org.apache.kafka.common.network.Selector.poll(Selector.java:1)",
  ])("a client's own connection stays Kafka's in %s", (text) => {
    expect(first(text).situation!.id).toBe("connection-refused");
  });

  test("an unknown error of Kafka's in the same log comes first", () => {
    const { lead } = first(
      "10:00:00 ERROR Payment failed",
      "java.lang.IllegalStateException: no card",
      "\tat com.example.Till.pay(Till.java:1)",
      `10:00:01 ERROR [Producer clientId=till] ${ODD}`,
    );
    expect(lead!.kind).toBe("origin");
  });
});

describe("words without an error go to the search", () => {
  test("a symptom has its command and its pages", async () => {
    const { stdout, code } = await kwire(["explain", "my consumer group is stuck"]);
    expect(stdout).toMatch(/^My consumer is stuck[\s\S]*kwire diagnose --config client.properties --group GROUP/);
    expect(stdout).toContain("kwire explain stuck-consumer\n");
    expect(code).toBe(1);
  });

  test("a mistyped ID gets the right one", () =>
    expect(first("stuck-consumr").lead!.pages).toMatchObject([{ id: "stuck-consumer" }]));

  test.each(["hello world", "/usr/bin/start-kafka.sh: line 9: the broker is down"])("%s gets no pages", (text) => {
    expect(first(text)).toMatchObject({ title: "Text", lead: { kind: "nothing", pages: [] } });
  });
});

test.each([
  "10:00:00 ERROR [password] Zq9planted was refused (org.apache.kafka.clients.NetworkClient)",
  '{"level":"ERROR","logger":"kafkajs","password":"Zq9planted","message":"login with password Zq9planted"}',
  'Traceback (most recent call last):\n  File "/srv/token=Zq9planted/main.py", line 3, in <module>\nKeyError: 1',
])("the quote hides a secret in %s", (text) => expect(JSON.stringify(first(text))).not.toContain("planted"));
