// Gives every setting that kwire suggests to its library or to a broker, and runs every command that it prints.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { CLIENT_SETTINGS } from "../../../../src/troubleshoot/advice/client-settings.ts";
import { COMMANDS, type CommandName, command } from "../../../../src/troubleshoot/advice/commands.ts";
import { LIBRARIES } from "../../../../src/troubleshoot/advice/libraries.ts";
import { SERVER_SETTINGS, type ServerSettingName } from "../../../../src/troubleshoot/advice/server-settings.ts";
import { serverValue } from "../../../../src/troubleshoot/advice/setting-lines.ts";
import { MAIN } from "../../../built.ts";
import { kwire } from "../../../cli/run.ts";
import { longTest } from "../../../long.ts";
import { filesBelow, readText } from "../../../source-file.ts";
import {
  findingCommands,
  pageCommands,
  wordsOf,
  writtenCommands,
} from "../../../troubleshoot/diagnosis/printed-commands.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { Cluster, until } from "../../kafka/cluster.ts";
import { beginTransaction } from "../cluster/hanging-transaction.ts";
import { install, verdictsOf } from "./libraries.ts";
import { TlsBroker } from "./tls-broker.ts";
import { startTools, type Tools } from "./tools.ts";
import { type Trial, trialsOf } from "./trials.ts";

const cluster = new Cluster();
const tlsBroker = new TlsBroker();
const RESOURCE_TYPES = { topic: 2, broker: 4, group: 32 };
const serverSettings = Object.entries(SERVER_SETTINGS).map(([name, own]) => ({
  ...own,
  name: name as ServerSettingName,
  value: serverValue(name as ServerSettingName, { direction: own.usual?.lower ? "lower" : "raise", isUndo: true }),
}));
const brokerValues = serverSettings
  .filter(({ of, value }) => of === "broker" && value)
  .map(({ name, value }) => `${name}=${value}`);
let tools: Tools;

beforeAll(async () => {
  await Promise.all([install(), cluster.start(1, brokerValues), tlsBroker.start()]);
  writeFileSync(join(cluster.directory, "admin.properties"), "security.protocol=PLAINTEXT\n");
  tools = startTools(cluster.directory);
  await Promise.all([createTopic("settings"), createTopic("settings", tlsBroker.cluster)]);
});

afterAll(async () => {
  tools?.[Symbol.dispose]();
  await Promise.all([cluster[Symbol.asyncDispose](), tlsBroker[Symbol.asyncDispose]()]);
});

describe.each(LIBRARIES)("%s", { timeout: 600_000 }, (library) => {
  longTest("accepts each setting as it is advised, and refuses it without what it needs", async () => {
    const trials = trialsOf(library);
    const verdicts = await verdictsOf(library, trials, cluster, tlsBroker);
    expect(verdicts.map((verdict, i) => `${trials[i]?.title}: ${verdict}`)).toEqual(
      trials.map(({ title, isValid }) =>
        isValid ? `${title}: ok` : expect.not.stringMatching(/: ok$|unknown setting/),
      ),
    );
  });

  longTest("a wrong name would fail", async () => {
    const values = { Misspelled: "1" };
    const trial: Trial = { title: "", role: "producer", listener: "plain", values, isValid: false };
    expect(await verdictsOf(library, [trial], cluster).catch(({ stderr }) => [stderr])).toEqual([
      expect.stringContaining("Misspelled"),
    ]);
  });
});

longTest("a client without the CA or without its certificate would fail", async () => {
  const values = { DialTLSConfig: "&tls.Config{}" };
  const trials = (["privateCa", "mutual"] as const).map(
    (listener): Trial => ({ title: listener, role: "producer", listener, values, isValid: false }),
  );
  expect(await verdictsOf("franz-go", trials, cluster, tlsBroker)).toEqual([
    expect.stringContaining("unknown authority"),
    expect.stringMatching(/bad certificate|certificate required|broken pipe|connection reset/),
  ]);
});

longTest(
  "with the group protocol of KIP-848, Java refuses exactly the settings that the broker's replace",
  async () => {
    const trials = trialsOf("Java")
      .filter(({ role, isValid }) => role === "consumer" && isValid)
      .map((trial) => ({ ...trial, values: { ...trial.values, "group.protocol": "consumer" } }));
    const verdicts = await verdictsOf("Java", trials, cluster);
    const replaced = Object.entries(CLIENT_SETTINGS).filter(([, own]) => own.onBroker?.consumer);
    expect(new Set(trials.filter((_, i) => verdicts[i] !== "ok").map(({ title }) => title))).toEqual(
      new Set(replaced.map(([name]) => `${name}: as advised`)),
    );
    expect(
      trials.filter(({ title }, i) => verdicts[i] === "ok" && replaced.some(([name]) => title.startsWith(name))),
    ).toEqual([]);
  },
);

describe("the cluster's settings", () => {
  test("a broker knows its settings, and starts with their values", async () => {
    const known = await settingsOf("broker", "1");
    const own = serverSettings.filter(({ of }) => of === "broker");
    expect(own.filter(({ name }) => !known.get(name))).toEqual([]);
    expect([...known].map(([name, value]) => `${name}=${value}`)).toEqual(expect.arrayContaining(brokerValues));
  });

  test("the defaults of brokers and topics are the ones that advice compares its values with", async () => {
    const defaults = new Map([...(await defaultsOf("broker", "1")), ...(await defaultsOf("topic", "settings"))]);
    const own = serverSettings.filter((setting) => /broker|topic/.test(setting.of) && setting.default !== undefined);
    expect(own.map(({ name }) => `${name}=${defaults.get(name)}`)).toEqual(
      own.map((setting) => `${setting.name}=${setting.default}`),
    );
  });

  test.each(serverSettings.filter(({ of }) => of === "topic"))("a topic takes $name", async ({ name, value }) => {
    const topic = await cluster.createTopic();
    await succeed(command("setTopicSetting", { broker: cluster.address(), topic, setting: name, value }));
    await expect.poll(async () => (await settingsOf("topic", topic)).get(name)).toBe(value);
  });

  test.each(serverSettings.filter(({ of }) => of === "quota"))("a client takes $name", async ({ name }) => {
    const target = { broker: cluster.address(), clientId: "limited", setting: name, value: "200" };
    await succeed(command("setClientQuota", target));
    await expect.poll(() => succeed(command("listClientQuotas", target))).toContain(`${name}=`);
  });

  longTest(
    "the broker, the Java client or librdkafka knows each setting that a page or the catalogue's advice names",
    async () => {
      const files = [
        ...filesBelow("catalog", /error-notes|(?:apis|situations)\/.*json$/),
        ...filesBelow("site/src/troubleshoot", /\.ts$/),
      ];
      const named = new Set(
        files.flatMap((file) => readText(file).match(/(?<=`)[a-z]+(?:\.[a-z\d]+)+(?=[`=])/g) ?? []),
      );
      const ofCluster = [
        await settingsOf("broker", "1"),
        await settingsOf("topic", "settings"),
        await settingsOf("group", "any"),
      ];
      const others = [...named].filter((name) => !ofCluster.some((known) => known.has(name)));
      const trials = others.flatMap((name) =>
        (["producer", "consumer"] as const).map(
          (role): Trial => ({ title: name, role, listener: "plain", values: { [name]: "1" }, isValid: true }),
        ),
      );
      const ofJava = await verdictsOf("Java", trials, cluster);
      const notOfJava = trials.filter(
        ({ title }) => ofJava.filter((line) => line.includes(`unknown setting ${title} `)).length === 2,
      );
      const ofLibrdkafka = await verdictsOf("librdkafka", notOfJava, cluster);
      const isUnknown = (name: string) =>
        ofLibrdkafka.some((line) => line.includes(`No such configuration property: "${name}"`));
      // This test has no Streams, Connect, Spring, Schema Registry or ZooKeeper to give their settings to.
      const OF_OTHER_PROGRAMS =
        /^(?:spring\.(?:json|cloud)|zookeeper|basic\.auth|(?:key|value)\.converter|(?:producer|consumer)\.override)\b|^(?:application\.id|state\.dir|errors\.tolerance|offset\.flush\.timeout\.ms|plugin\.(?:path|discovery)|(?:(?:config|offset|status)\.storage\.)?replication\.factor|task\.shutdown\.graceful\.timeout\.ms|default\.timestamp\.extractor|rest\.advertised\.host\.name|schemas\.enable|schema\.registry\.(?:url|ssl\.truststore\.location)|specific\.avro\.reader)$/;
      // Files, features, a system property, and a Python module, and settings of a config provider, the admin client and Kafka 3.
      expect(others.filter((name) => isUnknown(name) && !OF_OTHER_PROGRAMS.test(name)).sort()).toEqual([
        "admin.properties",
        "aiokafka.helpers",
        "allowed.paths",
        "bootstrap.controllers",
        "inter.broker.protocol.version",
        "kraft.version",
        "message.format.version",
        "meta.properties",
        "metadata.version",
        "org.apache.kafka.sasl.oauthbearer.allowed.urls",
        "share.version",
        "streams.version",
        "transaction.version",
      ]);
    },
  );
});

describe("commands", () => {
  const PLACEHOLDERS = {
    USER: "carol",
    OPERATION: "Describe",
    PARTITION: "0",
    OFFSET: "0",
    VALUE: "8388608",
  };

  /** Fills in what a reader would, and makes the topic and the group that the command is about. */
  async function prepared(printed: string): Promise<string> {
    let line = printed.replace(/(?<=--bootstrap-server )\S+/, cluster.address());
    for (const [word, value] of Object.entries(PLACEHOLDERS)) line = line.replace(new RegExp(`\\b${word}\\b`), value);
    const words = wordsOf(line);
    const argument = (flag: string) => (words.includes(flag) ? words[words.indexOf(flag) + 1] : undefined);
    const topic = words.includes("topics") ? argument("--entity-name") : argument("--topic")?.split(":")[0];
    if (words.includes("--create")) return line.replace(/(?<=--topic )\S+/, `new-${crypto.randomUUID()}`);
    if (words.includes("abort")) {
      const own = `open-${crypto.randomUUID()}`;
      await createTopic(own);
      await beginTransaction(cluster, own, own, 12);
      return line.replace(/(?<=--topic )\S+/, own);
    }
    // The topic of the groups has tombstones, so it can't be read as numbers.
    if (topic === "__consumer_offsets") await commit("first");
    else if (topic) await createTopic(topic);
    if (words[0] === "kafka-share-groups.sh") return line.replace(/(?<=--group )\S+/, await createShareGroup());
    if (argument("--group")) await commit(argument("--group")!);
    return line;
  }

  test("every command of the table, the pages, the findings and all other texts runs", {
    timeout: 600_000,
  }, async () => {
    const table = (Object.keys(COMMANDS) as CommandName[]).map((name) =>
      command(name, { setting: name.endsWith("Quota") ? "producer_byte_rate" : "retention.ms" }),
    );
    const whole = writtenCommands().filter((line) => line.includes("--bootstrap-server"));
    expect(findingCommands()).not.toEqual([]);
    const lines = new Set([...table, ...pageCommands(), ...findingCommands(), ...whole]);
    for (const line of lines) if (!line.startsWith("kwire ")) await succeed(await prepared(line));
  });

  test("every command for kwire itself runs", async () => {
    const inFolder = (name: string) => join(cluster.directory, name);
    const files: Record<string, string> = {
      "client.properties": inFolder("1/client-plain.properties"),
      "failure.pcapng": inFolder("failure.pcapng"),
      FOLDER: inFolder("1/data/settings-0"),
    };
    const argumentsOf = (name: CommandName, broker = "") =>
      wordsOf(command(name, { broker }))
        .slice(1)
        .map((word) => files[word] ?? word);
    const tap = spawn(process.execPath, [MAIN, ...argumentsOf("recordWithTap", cluster.address())]);
    onTestFinished(() => void tap.kill());
    let printed = "";
    tap.stderr.on("data", (chunk) => (printed += chunk));
    const address = await until("the tap", async () => /127\.0\.0\.1:19\d{3}\b/.exec(printed)?.[0]);
    await ask(address, requests.Metadata(12), { topics: [] });
    tap.kill("SIGINT");
    expect(await once(tap, "exit")).toEqual([0, null]);
    const runs: [CommandName, string?][] = [
      ["checkAddresses", cluster.address()],
      ["checkClient", cluster.address()],
      ["showMetadata", cluster.address("sasl")],
      ["diagnose"],
      ["checkFiles"],
    ];
    for (const [name, broker] of runs) expect(await kwire(argumentsOf(name, broker)), name).toMatchObject({ code: 0 });
    const probes: CommandName[] = ["diagnoseCluster", "diagnoseGroup", "diagnoseTopic"];
    for (const name of probes) {
      const { stdout } = await kwire([...argumentsOf(name), "--to", cluster.address("sasl"), "--for", "0", "--json"]);
      expect(JSON.parse(stdout).statuses[0], name).toMatchObject({ part: "Connection", result: "ok" });
    }
    expect(Object.values(COMMANDS).filter(([tool]) => tool === "kwire")).toHaveLength(runs.length + probes.length + 1);
    // Situations say that this command tells what a listener needs.
    expect((await kwire(argumentsOf("checkAddresses", cluster.address("tls")))).stderr).toContain("TLS");
    const { stdout, stderr } = await kwire(argumentsOf("checkAddresses", cluster.address("sasl")));
    expect(stdout + stderr).toMatch(/SASL|login/);
  });

  test.each(['it\'s $(a) `b`; c & "d" \\e', "--help"])("the tools get the group %j as it is", async (group) => {
    // The tool won't move an offset past the end of the log, so the log needs a record.
    await writeRecord("settings");
    await commit(group);
    await succeed(
      command("moveOffset", { broker: cluster.address(), group, topic: "settings", partition: 0, offset: 1 }),
    );
    const { topics } = await ask(cluster.address(), requests.OffsetFetch(7), {
      groupId: group,
      topics: [{ name: "settings", partitionIndexes: [0] }],
    });
    expect(topics[0]!.partitions[0]!.committedOffset).toBe(1n);
  });

  test.each([
    "kafka-consumer-groups.sh --reset-offsets --topic settings:0 --to-offset 0 --execute",
    "kafka-consumer-groups.sh --describe --group unknown",
    "kafka-acls.sh --add --allow-principal",
    "kafka-transactions.sh describe-producers",
    "kafka-configs.sh --alter --add-config misspelled=1 --entity-type topics --entity-name settings",
  ])("a wrong command would fail: %s", async (line) => {
    await expect(succeed(line.replace(" ", ` --bootstrap-server ${cluster.address()} `))).rejects.toThrow("failed:");
  });
});

async function writeRecord(topic: string): Promise<void> {
  const records = encodeBatch({ baseTimestamp: -1, records: [{ key: null, value: Buffer.from("a") }] });
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  const { responses } = await ask(cluster.address(), requests.Produce(9), { acks: -1, timeoutMs: 30_000, topicData });
  expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(0);
}

/** Runs a command and returns its output. Some tools print an error and still exit with 0. */
async function succeed(line: string): Promise<string> {
  const { code, output } = await tools.run(line);
  if (code !== 0 || /error(?!s\.[a-z])|exception/i.test(output)) throw new Error(`${line} failed: ${output}`);
  return output;
}

async function settingsOf(
  kind: keyof typeof RESOURCE_TYPES,
  resourceName: string,
): Promise<Map<string, string | null>> {
  const resources = [{ resourceType: RESOURCE_TYPES[kind], resourceName, configurationKeys: null }];
  const { results } = await ask(cluster.address(), requests.DescribeConfigs(4), { resources });
  return new Map(results[0]!.configs.map(({ name, value }) => [name, value]));
}

/** The last synonym of a setting is its default. The retention's is in hours, so a topic's own value counts. */
async function defaultsOf(kind: "broker" | "topic", resourceName: string): Promise<[string, unknown][]> {
  const resources = [{ resourceType: RESOURCE_TYPES[kind], resourceName, configurationKeys: null }];
  const { results } = await ask(cluster.address(), requests.DescribeConfigs(4), { resources, includeSynonyms: true });
  return results[0]!.configs.map(({ name, value, synonyms }) => [
    name,
    kind === "topic" ? value : synonyms.at(-1)?.value,
  ]);
}

async function createTopic(name: string, owner: Cluster = cluster): Promise<void> {
  await ask(owner.address(), requests.CreateTopics(7), {
    topics: [{ name, numPartitions: 2, replicationFactor: 1 }],
  });
  await owner.read(name);
}

/** Makes a group without members, which is at offset 0 of a topic. */
/** Returns the ID of a new share group without members. */
async function createShareGroup(): Promise<string> {
  const member = { groupId: `share-${crypto.randomUUID()}`, memberId: "member" };
  await until(`the coordinator of ${member.groupId}`, async () => {
    await ask(cluster.address(), requests.FindCoordinator(3), { key: member.groupId });
    const join = { ...member, subscribedTopicNames: ["settings"] };
    return (await ask(cluster.address(), requests.ShareGroupHeartbeat(1), join)).errorCode === 0;
  });
  await ask(cluster.address(), requests.ShareGroupHeartbeat(1), { ...member, memberEpoch: -1 });
  return member.groupId;
}

async function commit(groupId: string): Promise<void> {
  const topics = [{ name: "settings", partitions: [{ partitionIndex: 0, committedOffset: 0n }] }];
  await until(`the coordinator of ${groupId}`, async () => {
    await ask(cluster.address(), requests.FindCoordinator(3), { key: groupId });
    const response = await ask(cluster.address(), requests.OffsetCommit(8), { groupId, topics });
    return response.topics[0]!.partitions[0]!.errorCode === 0;
  });
}
