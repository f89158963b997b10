import { describe, expect, test } from "vitest";
import { LOGIN, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { connect } from "../../../src/live/client/index.ts";
import { kwire } from "../../cli/run.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { startShop } from "./shop.ts";

const { file } = temporaryFiles();
const groups = ["billing"];

describe.concurrent("during the watch", { timeout: 60_000 }, () => {
  test("a broker that restarts is named, and its group is found at the next coordinator", async () => {
    using shop = await startShop();
    const node = shop.cluster.findNode(2)!;
    shop.script.after("OffsetFetch", 1, () => shop.cluster.stopNode(2));
    shop.script.after("OffsetFetch", 2, async () => {
      shop.cluster.nodes.push({ ...node });
      await new Promise((resolve) => shop.script.after("ApiVersions", 2, resolve));
    });
    // The port must not close for good.
    shop.cluster.misdirectedCount = Number.NEGATIVE_INFINITY;
    const { headline, brokers } = await shop.probe({ groups, seconds: 6 });
    expect(brokers).toMatchObject({
      result: "ok",
      text: expect.stringMatching(/^3 of 3 .*broker 2 closed .* was back/),
    });
    expect(headline).toMatch(/^No problems found/);
  });

  test("a broker that dies is a problem, also with a login", async () => {
    using shop = await startShop({ sessionLifetimeMs: 0 });
    shop.script.after("OffsetFetch", 2, () => shop.cluster.setListening(shop.cluster.findNode(3)!.port, false));
    const { findings, statuses } = await shop.probe({ groups, seconds: 3 });
    expect(findings).toMatchObject([{ id: "broker-unreachable", severity: "problem" }]);
    expect(statuses!.slice(0, 2)).toMatchObject([{ result: "failed" }, { result: "failed" }]);
  });

  test("a broker that leads nothing must still respond at the end", async () => {
    using shop = await startShop();
    shop.cluster.getPartition("orders-2").moveLeader(1);
    shop.script.after("OffsetFetch", 1, () => shop.cluster.hungNodes.push(shop.cluster.findNode(3)!));
    const { findings } = await shop.probe({ groups, seconds: 3, broker: { timeoutMs: 3000 } });
    expect(findings).toMatchObject([{ id: "broker-stalled", summary: expect.stringMatching(/^Broker 3/) }]);
  });

  test("a broker that stalls and recovers is no problem", async () => {
    using shop = await startShop();
    shop.script.after("OffsetFetch", 2, (_, call) => Object.assign(call, { delivery: "none" }));
    const { headline, brokers } = await shop.probe({ groups, seconds: 8, broker: { timeoutMs: 3000 } });
    expect(headline).toMatch(/^No problems found/);
    expect(brokers).toMatchObject({ result: "ok", text: expect.stringMatching(/broker 2 stopped .* was back/) });
  });

  test("a broker that was down at the start is checked at the end", async () => {
    using shop = await startShop();
    const { port } = shop.cluster.findNode(3)!;
    shop.cluster.setListening(port, false);
    shop.script.after("OffsetFetch", 2, () => shop.cluster.setListening(port, true));
    expect((await shop.probe({ seconds: 4 })).headline).toMatch(/^No problems found/);
  });

  test("the controllers are asked at the end, like the partitions", async () => {
    using shop = await startShop();
    await shop.probe({ groups, seconds: 2 });
    const apis = shop.calls.map(({ api }) => api);
    // This cluster has no DescribeQuorum, so only the greeting of that connection shows.
    expect(apis.lastIndexOf("ApiVersions")).toBeGreaterThan(apis.lastIndexOf("OffsetFetch"));
  });

  test("a session that expires is renewed and named", async () => {
    using shop = await startShop({ sessionLifetimeMs: 2000 });
    const { headline, statuses } = await shop.probe({ groups, seconds: 3 });
    expect(headline).toMatch(/^No problems found/);
    expect(statuses![0]!.text).toMatch(/the session expired after 2.* logged in again/);
  });

  test("a login that can't be renewed is sent once, and isn't the brokers' fault", async () => {
    using shop = await startShop({ sessionLifetimeMs: 3000 });
    let refusalCount = 0;
    shop.script.after("ListOffsets", 9, () =>
      shop.script.after("SaslAuthenticate", "each", (response) => {
        response.errorCode = errorCodes.SASL_AUTHENTICATION_FAILED;
        refusalCount++;
      }),
    );
    const { findings, brokers, gaps } = await shop.probe({ groups, seconds: 4 });
    expect([findings, brokers!.result, refusalCount]).toEqual([[], "unknown", 1]);
    expect(gaps).toMatch(/refused the login.* expire after 3/);
  });

  test("a partition that fails in every sample is a problem", async () => {
    using shop = await startShop();
    shop.script.refuse("ListOffsets orders-2", "each", errorCodes.OFFSET_NOT_AVAILABLE);
    const { findings, brokers } = await shop.probe({ groups, seconds: 4 });
    expect(findings).toMatchObject([
      { severity: "problem", summary: "Partition `orders-2` fails with OFFSET_NOT_AVAILABLE" },
    ]);
    expect(brokers!.result).toBe("failed");
  });

  test("a throttle is a note", async () => {
    using shop = await startShop();
    shop.script.after("OffsetFetch", 1, (response) => Object.assign(response, { throttleTimeMs: 50 }));
    expect((await shop.probe()).findings).toMatchObject([{ id: "throttled", severity: "note" }]);
  });

  test("a slow group is shown the quotas that can apply to it", async () => {
    using shop = await startShop();
    shop.produce(1000);
    shop.script.before("OffsetFetch", "each", () => {
      shop.produce(50);
      for (const commit of shop.billing.offsets.values()) commit.committedOffset++;
    });
    const entries = ["billing-1", "other"].map((entityName) => ({
      entity: [{ entityType: "client-id", entityName }],
      values: [{ key: "consumer_byte_rate", value: 40_000 }],
    }));
    shop.script.after("DescribeClientQuotas", "each", (response) => Object.assign(response, { entries }));
    const { findings } = await shop.probe({ groups, seconds: 8 });
    expect(findings[0]!.details.join()).toContain("consumer_byte_rate is 40000 for client `billing-1`.");
  });

  test("so is a group with too few commits", async () => {
    using shop = await startShop();
    shop.produce(1000);
    shop.script.before("OffsetFetch", "each", () => shop.produce(50));
    const entity = [{ entityType: "client-id", entityName: "billing-1" }];
    const entries = [{ entity, values: [{ key: "consumer_byte_rate", value: 40_000 }] }];
    shop.script.after("DescribeClientQuotas", "each", (response) => Object.assign(response, { entries }));
    expect((await shop.probe({ groups, seconds: 2 })).notChecked.join()).toContain("consumer_byte_rate is 40000");
  });

  test("DescribeLogDirs without a response costs no other check", async () => {
    using shop = await startShop();
    shop.script.after("DescribeLogDirs", "each", (_, call) => Object.assign(call, { delivery: "none" }));
    const { headline, gaps } = await shop.probe({ broker: { timeoutMs: 4000 } });
    expect(headline).toMatch(/^No problems found/);
    expect(gaps).toContain("Log directories: DescribeLogDirs got no response in time.");
  });
});

// Recorded on Kafka 4.4, with a consumer_byte_rate for the probe's user.
test.for(["empty-fetch", "long-pause"])("a quota isn't a missing ACL or a stalled broker: %s", async (name) => {
  const { stdout } = await kwire(["diagnose", `${import.meta.dirname}/data/quota-${name}.pcapng.gz`]);
  expect(stdout).toMatch(/The waiting records of .* a quota throttled kwire/);
  expect(stdout).not.toMatch(/needs Read|garbage collection/);
});

test("a refused token is followed by the closing message of RFC 7628", async () => {
  using shop = await startShop({ sessionLifetimeMs: 0 });
  const challenge = { errorCode: 0, authBytes: Buffer.from('{"status":"invalid_token"}') };
  shop.script.after("SaslHandshake", 1, (response) => Object.assign(response, { errorCode: 0 }));
  shop.script.after("SaslAuthenticate", 1, (response) => Object.assign(response, challenge));
  await expect(connect({ to: shop.to, sasl: { token: "t0ken" } })).rejects.toThrow("invalid_token");
  expect([...(shop.calls.at(-1)!.decoded!.body.authBytes as Uint8Array)]).toEqual([1]);
});

describe("a compatible service", () => {
  test.for([
    [{ DescribeLogDirs: -1 }, "Log directories: the cluster doesn't offer DescribeLogDirs."],
    [{ Metadata: 2 }, "kwire needs Metadata v4 or later, and the cluster only has v2."],
  ] as const)("with the versions %j gets the true reason", async ([maxVersions, reason]) => {
    using shop = await startShop({ maxVersions });
    expect((await shop.probe()).gaps).toContain(reason);
  });

  test("may close the connection at ApiVersions v4", async () => {
    using shop = await startShop();
    shop.script.after("ApiVersions", "each", (_, call) => {
      if (call.version >= 4) call.delivery = "close";
    });
    expect((await shop.probe()).headline).toMatch(/^No problems found/);
    expect((await kwire(["send", "Metadata", "--to", shop.to])).code).toBe(0);
  });

  test("may add a byte to Metadata", async () => {
    using shop = await startShop();
    const server = await serveCluster(shop.cluster, {
      onError: (error) => expect.unreachable(error.message),
      onCall(call) {
        if (call.api !== "Metadata") return;
        const longer = Buffer.concat([call.responseBytes!, Buffer.of(0)]);
        longer.writeInt32BE(longer.length - 4);
        call.responseBytes = longer;
      },
    });
    const { brokers } = await shop.probe({ broker: { to: server.bootstrap } }).finally(server.close);
    expect(brokers).toMatchObject({ result: "ok", text: expect.stringContaining("extra bytes after Metadata") });
  });

  test.for(["Empty", "Dead"])("may not list an idle group, and call it %s", async (groupState) => {
    using shop = await startShop();
    shop.billing.members.clear();
    shop.produce();
    shop.script.after("ListGroups", "each", (response) => Object.assign(response, { groups: [] }));
    shop.script.after("DescribeGroups", "each", (response) => Object.assign(response.groups![0]!, { groupState }));
    const { flows, findings } = await shop.probe({ groups });
    expect(flows).toMatchObject([{ group: "billing", lag: 3 }]);
    expect(findings.map(({ id }) => id)).not.toContain("unknown-group");
  });

  test("gets the file's client ID in each request", async () => {
    using shop = await startShop();
    const { brokers } = await shop.probe({ broker: { configFile: file("client.id=app,ws_az=a") } });
    expect(brokers!.result).toBe("ok");
    for (const { decoded } of shop.calls) expect(decoded!.header.clientId).toMatch(/^kwire-diagnose.*,app,ws_az=a$/);
  });

  test("may repeat the password, which no error then has", async () => {
    using shop = await startShop({ sessionLifetimeMs: 0 });
    const refusal = { errorCode: errorCodes.SASL_AUTHENTICATION_FAILED, errorMessage: `Not valid: ${LOGIN.password}` };
    shop.script.after("SaslAuthenticate", "each", (response) => Object.assign(response, refusal));
    await expect(connect({ to: shop.to, sasl: LOGIN })).rejects.toThrow(/SASL_AUTHENTICATION_FAILED$/);
  });
});

test.each([
  ["", 1],
  ["group.id=new", 1],
  ["group.id=other", 2],
])("a refused session timeout explains why its own group is missing: %j", async (line, count) => {
  using shop = await startShop();
  const configs = [{ name: "group.min.session.timeout.ms", value: "6000" }];
  const results = [{ errorCode: 0, resourceType: 4, resourceName: "1", configs }];
  shop.script.after("DescribeConfigs", "each", (response) => Object.assign(response, { results }));
  const broker = { configFile: file(`session.timeout.ms=5000\n${line}`) };
  const { findings } = await shop.probe({ groups: ["new"], broker });
  expect(findings.map(({ id }) => id)).toEqual(["session-timeout-out-of-range", "unknown-group"].slice(0, count));
});
