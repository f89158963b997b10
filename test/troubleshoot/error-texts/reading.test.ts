// How explain reads what people paste: chains of causes, prefixes, JSON, whole logs, and bad input.
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explainLog } from "../../../src/troubleshoot/error-texts/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";

const catalog = defaultCatalog();
const first = (text: string) => explain(catalog, text).verdicts[0]!;
const ids = (text: string) => explain(catalog, text).verdicts.map(({ situation }) => situation?.id);

const CONNECT_TRACE = [
  "[2026-03-01 10:00:00,123] ERROR WorkerSinkTask{id=archive-0} Task threw an uncaught and unrecoverable exception",
  "org.apache.kafka.connect.errors.ConnectException: Tolerance exceeded in error handler",
  "\tat org.apache.kafka.connect.runtime.WorkerTask.run(WorkerTask.java:1)",
  "Caused by: org.apache.kafka.connect.errors.DataException: Failed to deserialize data for topic parcels to Avro: ",
  "\t... 13 more",
  "Caused by: org.apache.kafka.common.errors.SerializationException: Unknown magic byte!",
];
const REFUSED = "WARN Connection to node -1 (localhost/127.0.0.1:9099) could not be established.";

test.each([1, 2147483646])("Java's node %i is broker 1", (node) => {
  const line = `WARN Connection to node ${node} (kafka-1/10.0.0.1:9092) could not be established.`;
  expect(JSON.stringify(first(line))).toContain("`kafka-1:9092` is the address that broker 1 advertises.");
});

describe("a chain of causes is one entry, and its root is the answer", () => {
  const prefixed = (prefix: string) => CONNECT_TRACE.map((line) => prefix + line).join("\n");
  test.each([
    ["as it is", prefixed("")],
    ["with Windows line ends", CONNECT_TRACE.join("\r\n")],
    ["in one line", CONNECT_TRACE.join(" ")],
    ["from Docker Compose", prefixed("\u001b[36mconnect-1  | \u001b[0m")],
    ["from Kubernetes", prefixed("2026-03-01T10:00:00.123456789Z stdout F ")],
    ["from the journal", prefixed("Mar  1 10:00:00 app-1 java[812]: ")],
    ["in a mail", prefixed("> ")],
    ["as JSON", JSON.stringify({ level: "ERROR", stack_trace: CONNECT_TRACE.join("\n") })],
  ])("%s", (_title, text) => expect(ids(text)).toEqual(["no-schema-id"]));

  test("Python prints the root first", () => {
    const text = `Traceback (most recent call last):
  File "main.py", line 3, in <module>
    consumer.commit()
kafka.errors.GroupAuthorizationFailedError: payroll

During handling of the above exception, another exception occurred:

Traceback (most recent call last):
  File "main.py", line 5, in <module>
kafka.errors.NoOffsetForPartitionError`;
    expect(ids(text)).toEqual(["not-authorized"]);
  });

  test("a root that isn't Kafka's is quoted, and isn't blamed on a broker", () => {
    const verdict = first(`${CONNECT_TRACE[0]}\nCaused by: java.net.ConnectException: Connection refused`);
    expect(verdict.situation!.id).toBe("connect-task-failed");
    expect(verdict.why).toContain('The root cause is "java.net.ConnectException: Connection refused".');
  });

  test("a chain of 50,000 causes", () => {
    const causes = "Caused by: java.lang.RuntimeException: failed\n\tat a.B.c(B.java:1)\n".repeat(50_000);
    expect(ids(`${CONNECT_TRACE[0]}\n${causes}${CONNECT_TRACE[5]}`)).toEqual(["no-schema-id"]);
  });
});

describe("a line's facts", () => {
  test.each([
    [REFUSED, "bootstrap-refused"],
    [REFUSED.replace("-1", "2"), "advertised-address"],
    ["kafka: dial tcp 127.0.0.1:9092: connect: connection refused", "connection-refused"],
  ])("%s", (line, id) => expect(ids(line)).toEqual([id]));

  test("steps have the library's settings, and commands have the line's address", () => {
    const code = (text: string) => first(text).situation!.steps.flatMap((step) => step.code);
    expect(code("BufferError: Local: Queue full")).toContain("queue.buffering.max.messages=500000");
    expect(code(REFUSED)).toContain("kwire diagnose --to localhost:9099");
  });

  test.each(["1790000123.456789\tERROR\tfailed", "12:00:01.123  failed  again", "1790000123456  ERROR  failed"])(
    "the time in %j isn't hex",
    (line) => expect(explain(catalog, line).bytes).toBeUndefined(),
  );
});

test("the address of a Java lambda isn't hex", () => {
  expect(explain(catalog, "ERROR failed in App$$Lambda$15/0x00007fdad109ee48@773dab28").bytes).toBeUndefined();
});

describe("no wrong answer", () => {
  test.each([
    "redis: dial tcp 127.0.0.1:6379: connect: connection refused",
    "com.example.dynamo.ResourceNotFoundException: no table",
  ])("everyday words are a guess: %s", async (line) => {
    const { stdout } = await kwire(["explain", line]);
    expect(stdout).toMatch(/\(a guess\)\n {2}This is a guess/);
  });

  test.each([
    "INFO received message at offset 369295617 from topic orders",
    "Kafka client: socket error code: 111",
    '{"error_code":409,"message":"Connector archive already exists"}',
    "INFO TGT refresh thread started. (org.apache.kafka.common.security.kerberos.KerberosLogin)",
  ])("nothing is found in %s", (line) => expect(first(line).kind).toBe("unknown"));
});

describe("a whole log", () => {
  const LOG = [
    "2026-03-01 10:00:00 WARN The configuration 'x' was supplied but isn't a known config.",
    "2026-03-01 10:00:01 ERROR Topic parcels not present in metadata after 60000 ms.",
    `2026-03-01 10:00:02 ${REFUSED}`,
    "2026-03-01 10:00:03 ERROR The till is out of paper",
    `2026-03-01 10:05:00 ${REFUSED}`,
  ].join("\n");

  test("has the root first and the harmless last, with counts, times and what is unknown", () => {
    const { verdicts, notes } = explain(catalog, LOG);
    expect(ids(LOG)).toEqual(["bootstrap-refused", "metadata-timeout", "setting-ignored"]);
    expect(verdicts[0]!.seen).toEqual({
      count: 2,
      firstLine: 3,
      lastLine: 5,
      firstTime: "2026-03-01 10:00:02",
      lastTime: "2026-03-01 10:05:00",
    });
    expect(notes).toEqual(["kwire doesn't know the warning or error in line 4."]);
  });

  test("gives the same in pieces of one character", async () => {
    const text = LOG.replaceAll("\n", "\r\n");
    async function* pieces() {
      yield* text;
    }
    expect(await explainLog(catalog, pieces())).toEqual(explain(catalog, LOG));
  });

  test.each(["utf8", "utf16le"] as const)("is read from a pipe beyond 32 MiB, in %s", async (encoding) => {
    const routine = "2026-03-01 09:00:00 INFO The till has printed another receipt\n";
    const count = Math.ceil(2 ** 25 / Buffer.byteLength(routine, encoding));
    const { stdout } = await kwire(
      ["explain", "--json"],
      Buffer.from(`\ufeff${routine.repeat(count)}${LOG}`, encoding),
    );
    expect(JSON.parse(stdout).verdicts[0].seen).toMatchObject({ count: 2, firstLine: count + 3 });
  });

  test.each(["Connection to node ", "Caused by: ", "\\n", "size ", "password", "x"])(
    "a line of 2 MB of %j doesn't hide the error at its end",
    async (word) => {
      async function* pieces() {
        yield `${word.repeat(2e6 / word.length)} Local: Queue full`;
      }
      const { verdicts } = await explainLog(catalog, pieces());
      expect(verdicts.map(({ situation }) => situation?.id)).toEqual(["buffer-full"]);
    },
  );
});

describe("pasted text", () => {
  test.each([
    'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="u" password="aHVudGVyMmh1bnRlcjJodW50ZXIy";',
    "{'bootstrap.servers': 'broker:9092', 'sasl.password': 'aHVudGVyMmh1bnRlcjJodW50ZXIy'}",
    "java.lang.IllegalStateException: ('sasl_plain_password', 'hunter2')",
    "java.lang.IllegalStateException: mongodb://user:a@b/hunter2@db",
    "ssl.key.password=00aa11bb22cc33dd44ee55ff6677",
    "java.lang.IllegalStateException: bad config {sasl.password=hunter2 two}",
    "java.lang.IllegalStateException: no route to https://user:hunter2@registry:8081",
    "org.apache.kafka.common.KafkaException: Failed to construct kafka producer\nCaused by: a.BException: password: hunter2",
  ])("doesn't get its password printed again: %s", async (text) => {
    for (const flags of [[], ["--json"], ["--hex"]]) {
      const { stdout, stderr } = await kwire(["explain", ...flags], text);
      expect(stdout + stderr).not.toMatch(/hunter2|aHVudGVy|68 ?75 ?6e ?74|aa ?11 ?bb/);
    }
  });

  test("can't steer a terminal or a shell", async () => {
    const text = "Not authorized to access group: a$(reboot)\nCaused by: a.BException: \u001b]0;x\u0007";
    const { stdout } = await kwire(["explain"], text);
    expect(stdout).toContain("--group GROUP\n");
    expect(stdout).not.toContain("\u001b]");
  });
});
