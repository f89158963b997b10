import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { split } from "shlex";
import { describe, expect, test } from "vitest";
import { findingText } from "../../../src/cli/commands/diagnose/diagnose-text.ts";
import { wrap } from "../../../src/cli/io/wrap.ts";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { diagnose, type Finding } from "../../../src/public/traffic.ts";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import { command } from "../../../src/troubleshoot/advice/index.ts";
import { libraryNamed } from "../../../src/troubleshoot/advice/libraries.ts";
import { adjust } from "../../../src/troubleshoot/advice/setting-text.ts";
import { diagnoseFiles } from "../../../src/troubleshoot/diagnosis/index.ts";
import { kwire } from "../../cli/run.ts";
import { writePcap } from "../../e2e/tools/wireshark/pcap.ts";
import { commandsIn, wordsOf, writtenCommands } from "./printed-commands.ts";

const recorded = (name: string) => gunzipSync(readFileSync(`test/troubleshoot/diagnosis/data/${name}.pcap.gz`));
const findingIn = async (capture: Uint8Array): Promise<Finding> => (await diagnose(capture)).findings[0]!;
const conversation = (...frames: Uint8Array[]) =>
  writePcap(frames.map((bytes, i) => ({ stream: 0, isFromClient: i % 2 === 0, bytes })));

describe("settings", () => {
  // Each capture has a real client on Kafka 4.4. The tap injected the errors of the first three.
  test.each([
    [
      "duplicates-with-one-ack",
      "Set enable.idempotence=true in client `billing`. Idempotence needs acks=all and max.in.flight.requests.per.connection=5 or less.",
    ],
    [
      "duplicates-sarama",
      "Set Producer.Idempotent = true in client `checkout`. Idempotence needs Producer.RequiredAcks = sarama.WaitForAll and Net.MaxOpenRequests = 1.",
    ],
    [
      "rebalance-kip848",
      "Find out whether client `ledger-1` pauses or crashes. If it's only slow, raise max.poll.interval.ms (now 300,000) and the broker's group.consumer.session.timeout.ms (at most group.consumer.max.session.timeout.ms).",
    ],
    [
      "streams-removed",
      "Find out whether client `counter-StreamThread-1-consumer` pauses or crashes. If it's only slow, raise max.poll.interval.ms (now 300,000) and the broker's group.streams.session.timeout.ms (at most group.streams.max.session.timeout.ms).",
    ],
    ["larger-than-segment", "Send smaller records, or raise segment.bytes of the topic."],
    [
      "rebalance-aiokafka",
      "Read the log of client `aiokafka-0.15.0`. If the client waits too long between polls, raise max_poll_interval_ms or lower max_poll_records. Otherwise the application or its library leaves after an error, or subscribes again.",
    ],
    [
      "tiny-batches-go",
      "If the application waits for each record, send asynchronously. Otherwise send many records in one call, or let the client collect them.",
    ],
  ])("the fix for %s fits its client", async (name, fix) => {
    const { stdout, code } = await kwire(["diagnose", `test/troubleshoot/diagnosis/advice/${name}.pcapng.gz`]);
    expect([/Fix: (.*)/.exec(stdout)![1], code]).toEqual([fix, 3]);
  });

  test("franz-go gets the options to remove", async () => {
    const { findings } = await diagnose(recorded("duplicates-franz"));
    expect(findings[1]!.fix).toMatch(/^Remove DisableIdempotentWrite .* needs kgo.RequiredAcks\(kgo.AllISRAcks\(\)\)/);
  });

  test("an unknown library gets neither a name nor a value of its own", () => {
    expect(adjust("raise", { library: undefined }, "max.poll.interval.ms", 10_000)).toBe(
      "raise the equivalent of Java's max.poll.interval.ms",
    );
  });

  test.each([
    [null, "rdkafka", "librdkafka"],
    [null, "aiokafka-producer-1", "aiokafka"],
    [null, "sarama-to-java-bridge", undefined],
    [null, "my-platformatic-app", undefined],
    ["kafka-python 3.0.13", "sarama", "kafka-python"],
    ["another 1.0", "rdkafka", undefined],
  ])("the software %j with the client ID %j is %s", (software, clientId, library) => {
    expect(libraryNamed(software, clientId)).toBe(library);
  });

  const header = { correlationId: 1, clientId: "rdkafka" };

  test.each([
    ["PLAIN", "(sasl.username and sasl.password)"],
    ["OAUTHBEARER", "Check the token's expiry"],
    ["GSSAPI", "Check the Kerberos principal"],
    ["AWS_MSK_IAM", "Correct the credentials."],
  ])("a failed login with %s says %j", async (mechanism, fix) => {
    const capture = conversation(
      requests.SaslHandshake(1).encodeFrame(header, { mechanism }),
      responses.SaslHandshake(1).encodeFrame({ correlationId: 1 }, { mechanisms: [mechanism] }),
      requests.SaslAuthenticate(1).encodeFrame({ ...header, correlationId: 2 }, {}),
      responses.SaslAuthenticate(1).encodeFrame({ correlationId: 2 }, { errorCode: 58 }),
    );
    expect((await findingIn(capture)).fix).toContain(fix);
  });

  test.each([
    ["DeleteTopics", requests.DeleteTopics(5), responses.DeleteTopics(5)],
    ["CreatePartitions", requests.CreatePartitions(3), responses.CreatePartitions(3)],
  ] as const)("%s falls under controller_mutation_rate", async (_, request, response) => {
    const capture = conversation(
      request.encodeFrame(header, {}),
      response.encodeFrame({ correlationId: 1 }, { throttleTimeMs: 5000 }),
    );
    expect((await findingIn(capture)).fix).toContain("controller_mutation_rate");
  });

  test("more partitions come with a warning about keys", async () => {
    expect((await findingIn(recorded("consumer-lag-java"))).fix).toContain("keys move to other partitions");
  });
});

describe("commands", () => {
  test("a command has the broker and the names of the capture", async () => {
    expect((await findingIn(recorded("not-authorized-franz"))).commands).toEqual([
      "kafka-acls.sh --bootstrap-server 127.0.0.1:21471 --command-config admin.properties --add --allow-principal User:USER --operation Write --topic salaries",
      "kafka-acls.sh --bootstrap-server 127.0.0.1:21471 --command-config admin.properties --add --allow-principal User:USER --operation Read --topic salaries",
    ]);
  });

  test.each(["a b", "it's", "$(a)`b`;c|d&e>f", '"\\', "~", "#a", "?[a]", "{topic}", "$&", "größe"])(
    "a shell reads the name %j as one word",
    (group) => {
      expect(wordsOf(command("describeGroup", { broker: "[::1]:9092", group }))).toEqual([
        "kafka-consumer-groups.sh",
        "--bootstrap-server",
        "[::1]:9092",
        "--describe",
        "--group",
        group,
      ]);
    },
  );

  test("a name doesn't become an option", () => {
    expect(command("describeGroup", { group: "--delete" })).toMatch(/ --describe --group=--delete$/);
  });

  test("each apostrophe in a name is quoted", () => {
    expect(split(command("describeGroup", { group: "it's Bob's" })).at(-1)).toBe("it's Bob's");
  });

  test.each(["*", "", "a\nb", "a\u001b[0m", "a\u202eb", " a"])("the name %j is left to the reader", (group) => {
    expect(command("allowGroup", { group })).toMatch(/ --group GROUP$/);
  });

  test("a narrow terminal doesn't break a command", async () => {
    const [finding] = (await diagnoseFiles([await openSource(recorded("not-authorized-franz"))], {})).findings;
    expect(wrap(findingText(finding!), 40).split("\n")).toContain(`    ${finding!.commands[0]}`);
  });

  test("the search finds commands in prose, in code and in blocks", () => {
    const text = "Run kafka-a.sh list. Or `kafka-b --all`.\nkafka-c.sh --one \\\n  --two\nkafka-python has none.";
    expect(commandsIn(text)).toEqual(["kafka-a.sh list", "kafka-b --all", "kafka-c.sh --one --two"]);
  });

  // test/e2e/troubleshoot/advice runs the whole ones.
  test("no text has a command without --bootstrap-server", () => {
    expect(writtenCommands().filter((line) => !line.includes("--bootstrap-server"))).toEqual([]);
  });
});
