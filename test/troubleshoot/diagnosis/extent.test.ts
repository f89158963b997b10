import { describe, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { batch, type Peer, Script, spread } from "./script.ts";

type Play = (app: Peer, script: Script) => unknown;

/** A client writes to partition 0 at 10.0.0.1. */
function scriptOf(play: Play): Script {
  const script = new Script();
  const app = script.connect("app").produce(0, { keys: ["here"] });
  play(app.ask(20, "ApiVersions", {}, {}), script);
  return script;
}

/** Like `leaders`, but brokers advertise host names with the same port. */
function namedLeaders(app: Peer, leaders: number[]): Peer {
  const brokers = [1, 2, 3].map((nodeId) => ({ nodeId, host: `kafka-${nodeId}`, port: 9092 }));
  const partitions = leaders.map((leaderId, partitionIndex) => ({ partitionIndex, leaderId }));
  return app.ask(21, "Metadata", {}, { brokers, topics: [{ name: "orders", partitions }] });
}

const threeLeaders = (app: Peer): Peer => app.leaders(21, [1, 2, 3]);
const HINT = "\nTo see what a client waits for, add --client-id app\n";
const ALL = "No problems found in 21 s of traffic from 1 client";
const ONE = "No problems found on 1 of 3 brokers, in 21 s of traffic from 1 client";

describe("the first line", () => {
  test.each<[string, Play, string]>([
    ["one of three leaders", threeLeaders, ONE],
    ["a host that needs only one broker", (app) => app.leaders(21, [1, 1], [1, 2, 3]), ALL],
    ["NAT", (app) => app.leaders(21, [4, 5, 6]), ALL],
    ["host names with one port", (app) => namedLeaders(app, [2, 1, 3]), ONE],
    [
      "a proxy behind these names",
      (app) => namedLeaders(app, [2, 1, 3]).produce(21, { partition: 1, producerId: 8 }),
      ALL,
    ],
    ["a broker that is down", (app, script) => [app.leaders(21, [1, 2]), script.refuse(21, 2)], ALL],
    [
      "a coordinator elsewhere",
      (app) => app.leaders(21, [1], [1, 2, 3]).ask(21, "FindCoordinator", {}, { nodeId: 3 }),
      ONE,
    ],
    [
      "several hosts at one broker",
      (app, script) => [app.leaders(21, [1], [1, 2, 3]), script.connect("b", { host: 101 }).produce(1, { content: 1 })],
      ONE.replace("1 client", "2 clients"),
    ],
    [
      "only this broker's own fetches from another one",
      (app, script) => [
        threeLeaders(app),
        script.connect("broker-1-fetcher-0", { host: 1, broker: 2 }).read(1, 0, 1, { partition: 1, replicaId: 1 }),
      ],
      ONE.replace("1 client", "2 clients"),
    ],
    [
      "lost packets",
      (app) => app.lose(21),
      "No problem proven on 1 broker, in 21 s of traffic from 1 client. Not seen: some packets",
    ],
    [
      "fetches alone",
      (app) => threeLeaders(app).read(21, 0, 1),
      `${ONE}. Not seen: the group of 1 consumer, if it has one`,
    ],
    [
      "a problem",
      (app) => [
        threeLeaders(app),
        spread(20, 20).map((at) => app.fetch(21 + at, { offset: 0, end: 9, records: batch() })),
      ],
      expect.stringMatching(/^1 problem in \d+ s of traffic from 1 client, seen on 1 of 3 brokers\. /),
    ],
    ["a consumer without a group, and all brokers", (app) => app.leaders(21, [1]).read(21, 0, 1), ALL],
    [
      "a coordinator alone",
      (app) => threeLeaders(app).join(21, "m", 1).commit(21, 5, { partition: 1 }),
      `${ONE}. Not seen: the fetches of 1 group`,
    ],
  ])("with %s", async (_, play, headline) => {
    expect((await scriptOf(play).report()).headline).toEqual(headline);
  });
});

describe("the command that asks the cluster", () => {
  const endOf = async (play: Play): Promise<string> =>
    (await kwire(["diagnose", "-"], scriptOf(play).bytes())).stdout.replace(HINT, "");

  test("has the file for groups, and no file for other brokers", async () => {
    expect((await endOf((app) => threeLeaders(app).read(21, 0, 1))).split("\n").slice(-6)).toEqual([
      "To add the groups of consumers, ask the cluster:",
      "  kwire diagnose FILE --to 10.0.0.1:9092",
      "",
      "To check the groups and partitions of all brokers, ask the cluster:",
      "  kwire diagnose --to 10.0.0.1:9092",
      "",
    ]);
  });

  test("has a file of settings if the client logs in", async () => {
    const stdout = await endOf((app) => threeLeaders(app).ask(21, "SaslHandshake", { mechanism: "PLAIN" }, {}));
    expect(stdout).toMatch(/\n {2}kwire diagnose --config client\.properties\n$/);
  });

  test("is left out if nothing is missing", async () => {
    expect(await endOf((app) => app.leaders(21, [1]))).not.toContain("ask the cluster");
  });
});

describe("without a problem", () => {
  const outputOf = async (name: string, ...flags: string[]): Promise<string> => {
    const script = new Script();
    script.connect(name).produce(0);
    return (await kwire(["diagnose", "-", ...flags], script.bytes())).stdout;
  };

  test.each([
    ["app", "--client-id app"],
    ["my $app", "--client-id 'my $app'"],
    ["-app", "--client-id=-app"],
  ])("the text points to the profile of %s", async (name, flag) => {
    expect((await outputOf(name)).split("\n").at(-2)).toBe(`To see what a client waits for, add ${flag}`);
  });

  test.for([["--json"], ["--client-id", "app"]])("%s has no such hint", async (flags) => {
    expect(await outputOf("app", ...flags)).not.toContain("waits for, add");
  });

  test("a group that the capture lacks may still exist", async () => {
    expect(await outputOf("app", "--group", "slow")).toContain("Check its value. A capture that begins late or lacks");
    expect(await outputOf("app", "--topic", "slow")).toContain("Check its value.\n");
  });
});

describe("a search for a record", () => {
  test.each<[string[], Play, string, boolean]>([
    [["--key", "there"], threeLeaders, "Not in the traffic of broker 1. The capture lacks brokers 2 and 3.", false],
    [["--key", "here"], threeLeaders, "1 record matches on broker 1. The capture lacks brokers 2 and 3.", false],
    [["--key", "there", "--topic", "orders", "--partition", "0"], threeLeaders, "No record matches.", true],
    [["--key", "there"], (app) => app.leaders(21, [1], [1, 2, 3]), "No record matches.", true],
    [["--key", "here", "--topic", "ordres"], () => {}, "No record matches. No exchange has topic `ordres`.", false],
    [["--key", "here", "--group", "gg"], () => {}, "No record matches. No exchange has group `gg`.", false],
    [
      ["--key", "here", "--group", "g"],
      (app) => app.read(21, 0, 1, { records: batch({ keys: ["here"] }) }).commit(21, 1),
      "1 record matches.",
      true,
    ],
  ])("%j, case %#", async (flags, play, note, isComplete) => {
    const { stdout, stderr, code } = await kwire(["capture", "-", "--json", ...flags], scriptOf(play).bytes());
    const [line, span] = stderr.split("\n")[0]!.split(" The capture has ");
    expect([line, JSON.parse(stdout).isComplete, code]).toEqual([note, isComplete, 0]);
    if (note.startsWith("1 record")) expect(span).toBeUndefined();
    else expect(span).toMatch(/^2[01] s of traffic, from [\d-]{10} [\d:]{8} UTC\.$/);
  });
});

describe("a client that only finds the brokers at this one", () => {
  function starts(count: number, seconds: number, errorCode = 0): Script {
    const script = new Script();
    for (const at of spread(count, seconds))
      script.connect("shop", { at }).ask(at, "ApiVersions", {}, {}).metadata(at, { errorCode }).close(at);
    return script;
  }

  test("is connection-churn, with its many requests under it", async () => {
    const { id, severity, details } = await starts(990, 30).finding();
    expect([id, severity]).toEqual(["connection-churn", "problem"]);
    expect(details).toEqual([
      expect.stringContaining("opened 990 connections in 30 s"),
      expect.stringContaining("On 990 of these connections, the client only looked up the brokers"),
      expect.stringContaining("At the same time: Client `shop` sends 33"),
    ]);
  });

  test.each<[string, () => Script]>([
    ["as a health check does", () => starts(60, 60)],
    ["as many clients do at their start", () => starts(100, 2)],
    ["after an error", () => starts(100, 30, 3)],
    [
      "because it can't reach another",
      () => {
        const script = starts(100, 30);
        script.refuse(1, 2);
        return script;
      },
    ],
  ])("isn't, %s", async (_, script) => {
    expect(await script().verdict()).not.toContain("connection-churn");
  });

  test("has its connections in the summary", async () => {
    const bytes = starts(9000, 30).bytes();
    const { stdout } = await kwire(["capture", "-", "--summary", "--json"], bytes);
    expect(JSON.parse(stdout).clients).toMatchObject([{ clientId: "shop", connections: 9000, exchanges: 18_000 }]);
    expect((await kwire(["capture", "-", "--summary"], bytes)).stdout).toMatch(/shop +10\.0\.0\.100 +9,000 /);
  });
});
