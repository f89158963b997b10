import { describe, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { batch, range, Script } from "../diagnosis/script.ts";
import { freePort } from "../tap/sockets.ts";
import { startCluster } from "./shop.ts";

const ORDERS_ID = "GcYdAuzfSbuYsc8J0UGreQ";

type Member = { groupId: string; clientId?: string; clientHost?: string; topic?: string };

/** A late capture on a leader: a consumer fetches a topic by its ID, and its coordinator is elsewhere. */
function captureOf({ isStuck = true, clusterId = "prod" as string | null, topicId = ORDERS_ID } = {}): Buffer {
  const script = new Script();
  const app = script.connect("app").speaks({ Fetch: 13 });
  if (clusterId) app.ask(0, "Metadata", {}, { clusterId });
  for (const at of range(40)) {
    const offset = isStuck ? 0 : at;
    const partitions = [{ highWatermark: BigInt(isStuck ? 9 : at + 1), records: batch({ offset }) }];
    const topics = [{ topicId, partitions: [{ fetchOffset: BigInt(offset) }] }];
    app.ask(at, "Fetch", { maxWaitMs: 500, topics }, { responses: [{ topicId, partitions }] });
  }
  return script.bytes();
}

async function diagnosed(capture: Buffer, members: Member[], flags: string[] = ["--json"], otherPort?: number) {
  using broker = await startCluster();
  const { cluster, script, calls: requests } = broker;
  cluster.createTopic("orders", [0n]).topicId = ORDERS_ID;
  cluster.coordinator = 1;
  if (otherPort) cluster.findNode(2)!.port = otherPort;
  const idle = { epoch: 1, previousEpoch: 0, assignedAt: new Map(), assigned: [], owned: [], target: [] };
  for (const { groupId, clientId = "app", topic = "orders" } of members) {
    const identity = { clientId, instanceId: null, rackId: null };
    cluster.getGroup(groupId).heartbeatMembers.set(clientId, { ...idle, identity, topics: [topic] });
  }
  script.after("Metadata", "each", (response) => Object.assign(response, { clusterId: "prod" }));
  script.after("ConsumerGroupDescribe", "each", ({ groups }) => {
    for (const [i, group] of groups!.entries()) group.members![0]!.clientHost = members[i]!.clientHost ?? "/10.0.0.100";
  });
  const run = await kwire(["diagnose", "-", "--to", broker.to, ...flags], capture);
  return { ...run, requests, json: flags.includes("--json") ? JSON.parse(run.stdout) : undefined };
}

const BILLING = [{ groupId: "billing" }];
const NAME = "The name of topic `orders`.";

describe("with --to next to a capture", () => {
  test("a finding gets the topic's name and the group, from requests that change nothing", async () => {
    const { json, requests, code } = await diagnosed(captureOf(), BILLING);
    expect(json.findings).toMatchObject([{ id: "stuck-consumer", subjects: ["orders", "billing", "app"] }]);
    expect(json.fromCluster).toEqual([NAME, "Client `app` is in group `billing` now."]);
    expect(code).toBe(3);
    expect([...new Set(requests.map(({ api }) => api))].sort()).toEqual([
      "ApiVersions",
      "ConsumerGroupDescribe",
      "ListGroups",
      "Metadata",
    ]);
    // Only a request that names a topic can create it.
    for (const request of requests)
      if (request.api === "Metadata") expect(request.decoded!.body.topics ?? []).toEqual([]);
  });

  test("a healthy consumer gets no finding for the commits that the capture lacks, and --group finds it", async () => {
    const { json, code } = await diagnosed(captureOf({ isStuck: false }), BILLING, ["--json", "--group", "billing"]);
    expect(json).toMatchObject({ findings: [], flows: [{ topic: "orders", group: "billing" }] });
    expect(code).toBe(0);
  });

  test("the text says what is from the cluster, and doesn't suggest the same again", async () => {
    const { stdout } = await diagnosed(captureOf({ clusterId: null }), BILLING, []);
    expect(stdout).toContain(`From the cluster\n  ${NAME}\n  Client \`app\` is in group \`billing\` now.\n\n`);
    expect(stdout).not.toContain("kwire diagnose FILE");
  });

  test("the first line names the group whose commits are missing, and the command checks it", async () => {
    const { stdout } = await diagnosed(captureOf({ isStuck: false, clusterId: null }), [{ groupId: "my group" }], []);
    expect(stdout.split("\n")[0]).toMatch(/from 1 client\. Not seen: the commits of group `my group`$/);
    expect(stdout).toMatch(/ask the cluster:\n {2}kwire diagnose --to 127\.0\.0\.1:\d+ --group 'my group'\n/);
  });

  test.for([
    [null, "It may be another cluster. A topic may also have been deleted"],
    ["prod", "A topic may have been deleted"],
  ] as const)("a topic ID is unknown to the cluster, and the capture's cluster ID is %s", async ([clusterId, text]) => {
    const { json } = await diagnosed(captureOf({ clusterId, topicId: "xe4_IedsSaGSby35v64uHA" }), BILLING);
    expect(json.fromCluster).toEqual([expect.stringContaining(`doesn't know 1 topic ID of the capture. ${text}`)]);
  });

  test.for<[string, Member[]]>([
    ["two groups", [...BILLING, { groupId: "audit" }]],
    ["another host", [{ groupId: "billing", clientHost: "/10.0.0.101" }]],
    ["another client ID", [{ groupId: "billing", clientId: "web" }]],
    ["another topic", [{ groupId: "billing", topic: "refunds" }]],
  ])("a client gets no group from %s", async ([, members]) => {
    expect((await diagnosed(captureOf(), members)).json.fromCluster).toEqual([NAME]);
  });

  test("a client gets no group if a broker can't be asked", async () => {
    const { json, code } = await diagnosed(captureOf({ isStuck: false }), BILLING, ["--json"], await freePort());
    expect(json.fromCluster).toEqual([NAME]);
    expect([json.notChecked[0], code]).toEqual([
      "The groups of clients: kwire couldn't get the groups of broker 2.",
      1,
    ]);
  });

  test("another cluster adds no group", async () => {
    const { json } = await diagnosed(captureOf({ clusterId: "staging" }), BILLING);
    expect(json.findings[0].subjects).not.toContain("billing");
    expect(json.notChecked[0]).toContain("the capture is from cluster `staging`, but kwire reached cluster `prod`");
  });

  test("the file is diagnosed although the cluster can't be reached", async () => {
    const args = ["diagnose", "-", "--to", `127.0.0.1:${await freePort()}`];
    const { stdout, stderr, code } = await kwire(args, captureOf({ isStuck: false }));
    expect(stdout).toMatch(/^No problem proven/);
    expect(stdout.match(/kwire couldn't ask it\. .*127\.0\.0\.1/g)).toHaveLength(1);
    expect([stderr, code]).toEqual([
      expect.stringMatching(/^warning: kwire couldn't ask the cluster.*127\.0\.0\.1/),
      1,
    ]);
  });

  test("a login needs the address of a cluster", async () => {
    const { stderr, code } = await kwire(["diagnose", "broker.pcap", "--tls"]);
    expect([stderr, code]).toEqual([expect.stringContaining("--tls needs --to or --config"), 2]);
  });
});

test("without --to, the output has the command for the names", async () => {
  expect((await kwire(["diagnose", "-"], captureOf())).stdout).toContain(
    "To add the names of topic IDs and the groups of consumers, ask the cluster:\n  kwire diagnose FILE --to 10.0.0.1:9092\n",
  );
});
