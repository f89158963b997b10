import type { Socket } from "node:net";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { negotiate, requests, responses } from "../../../src/core/messages/index.ts";
import { connect } from "../../../src/public/live.ts";
import { kwire, kwireBytes } from "../../cli/run.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { startExample, startScripted, startServer, type TestBroker } from "./brokers.ts";

let broker: TestBroker;
beforeAll(async () => {
  broker = await startExample();
});
afterAll(() => broker[Symbol.dispose]());

const send = (args: string, input?: string) => kwire(["send", ...args.split(" "), "--to", broker.to], input);
const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");

describe("kwire send", () => {
  test("negotiates the version, and prints what kwire decode prints", async () => {
    const { stdout: bytes } = await kwireBytes(["send", "Metadata", "--binary", "--to", broker.to]);
    for (const form of [[], ["--json"], ["--hex"]])
      expect(await send(["Metadata", ...form].join(" "))).toEqual(
        await kwire(["decode", "Metadata", "12", "--response", ...form], bytes),
      );
  });

  test("takes values, JSON that names its message, and bytes", async () => {
    const expected = await send("Metadata 1 --set topics=[]");
    expect(expected.stdout).toContain('Host string = "127.0.0.1"');
    expect(await send("Metadata v1", '{"topics": []}')).toEqual(expected);
    expect(await send("-", '{"message": "MetadataRequest", "version": 1, "body": {"topics": []}}')).toEqual(expected);
    expect(await send("--split 1", "0000000e 0003 0001 00000001 ffff 00000000")).toEqual(expected);
    expect(await send("--bytes 0000000e0003000100000001ffff00000000")).toEqual(expected);
  });

  test("sends nothing that can change the cluster without --allow-changes", async () => {
    let connections = 0;
    using server = await startServer(() => connections++);
    for (const args of [
      ["DeleteTopics", "6"],
      ["Metadata", "3", "--set", "topics[0].name=a"],
      ["--bytes", "0000000a7fff000000000001ffff"],
    ])
      expect(await kwire(["send", ...args, "--to", server.to])).toMatchObject({
        code: 2,
        stderr: expect.stringMatching(/add --allow-changes\n$/),
      });
    expect(connections).toBe(0);
    expect((await send("Produce --preset realistic")).code).toBe(2);
    expect((await send("Produce --preset realistic --allow-changes")).stdout).toContain("ProduceResponse");
  });

  test("--values prints a struct on one line, without types and positions", async () => {
    const { stdout } = await send("Metadata 1 --set topics=[] --values");
    expect(stdout).toMatch(/^Metadata response v1\nBrokers\[0\]: NodeId \d+, Host "127.0.0.1", Port \d+, Rack null\n/);
  });

  test.each([[[]], [["--allow-changes"]]])("prints the fix for a header without its tags, with %j", async (flags) => {
    using server = await startServer((socket) => socket.once("data", () => socket.end()));
    const request = "0000001f 002e 0000 00000001 0002 6d65 00001388 02 076f7264657273 02 00000000 00 00";
    const { stderr } = await kwire(["send", ...flags, "--to", server.to], request);
    expect(stderr).toContain("Fix: Insert 00 at 0x10, and set the size to 32.");
  });

  test("doesn't wait for a response to acks=0", async () => {
    expect(await send("Produce --preset realistic --set acks=0 --allow-changes")).toMatchObject({
      code: 0,
      stdout: "",
      stderr: expect.stringMatching(/no response/),
    });
  });

  test("reads the response to an ApiVersions version that is too high as v0", async () => {
    expect((await send("ApiVersions 4")).stdout).toMatch(/^ApiVersionsResponse message v0[\s\S]*UNSUPPORTED_VERSION/);
  });

  test("takes a lower version if the highest needs a topic ID", async () => {
    using server = await startScripted((request) =>
      request.is("ApiVersions")
        ? responses.ApiVersions(4).encodeFrame(request, { apiKeys: [{ apiKey: 1, minVersion: 4, maxVersion: 17 }] })
        : responses.Fetch(request.apiVersion as 12).encodeFrame(request, {}),
    );
    const topics = 'topics=[{"topic": "orders", "partitions": [{"partition": 0}]}]';
    const { stdout } = await kwire(["send", "Fetch", "--set", topics, "--to", server.to]);
    expect(stdout).toMatch(/^FetchResponse message v12/);
    expect((await kwire(["send", "ListGroups", "--to", server.to])).stderr).toContain("no known version of ListGroups");
  });
});

describe.each([["send", "ApiVersions", "0"], ["compat"]])("%s prints the cause in one line for", (...command) => {
  const pointer = command[0] === "compat" ? [expect.stringContaining("run: kwire diagnose --to 127.0.0.1:")] : [];
  const flood = (socket: Socket): void => {
    socket.write(hex("00100000"));
    const timer = setInterval(() => socket.write("x"), 5);
    socket.on("close", () => clearInterval(timer));
  };
  test.each<[string, (socket: Socket) => unknown, RegExp, string[]?]>([
    ["silence", () => {}, /no response within 1 s/, ["--timeout", "1"]],
    [
      "an endless response",
      flood,
      /expected 1,?048,?580 bytes, got .* within 1 s|no response within/,
      ["--timeout", "1"],
    ],
    ["a huge response", (socket) => socket.write(hex("7fffffff")), /to 100 MiB, got 2147483647/],
    [
      "a broker that dies",
      (socket) => socket.end(hex("00000010 0000")),
      /expected 20 bytes, got 6 bytes, then the broker closed/,
    ],
    ["a TLS port", (socket) => socket.end(hex("15 0303 0002 0250")), /got a TLS alert. This port needs TLS: add --tls/],
    ["a plaintext port", (socket) => socket.destroy(), /leave out --tls/, ["--tls"]],
    ["a web server", (socket) => socket.end("HTTP/1.1 400 Bad Request\r\n"), /got an HTTP response/],
  ])("%s", async (_, respond, cause, flags = []) => {
    using server = await startServer((socket) => socket.once("data", () => respond(socket)));
    const { code, stderr } = await kwire([...command, "--to", server.to, ...flags]);
    expect([code, stderr.split("\n")]).toEqual([1, [expect.stringMatching(cause), ...pointer, ""]]);
  });

  test("a refused connection", async () => {
    const to = `127.0.0.1:${await freePort()}`;
    const { code, stderr } = await kwire([...command, "--to", to]);
    expect([code, stderr.split("\n")]).toEqual([1, [`cannot connect to ${to}: connection refused`, ...pointer, ""]]);
  });
});

test("a response to another request is printed, and is an error", async () => {
  using server = await startServer((socket) => socket.write(hex("0000000a 00000007 0000 00000000")));
  const run = await kwire(["send", "ListGroups", "0", "--to", server.to]);
  expect(run).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/ListGroupsResponse/),
    stderr: expect.stringMatching(/expected correlation ID 1, got 7/),
  });
});

describe("kwire compat --to", () => {
  test("shows the versions and addresses of a broker", async () => {
    const { code, stdout } = await kwire(["compat", "--to", broker.to]);
    expect(code).toBe(0);
    expect(stdout).toMatch(new RegExp(`1 +${broker.to} +yes[\\s\\S]*Metadata +12`));
    expect(stdout).toContain(`\n  kwire diagnose --to ${broker.to}\n`);
  });

  test("points to diagnose if it can't connect, with the flags that diagnose takes", async () => {
    const to = `127.0.0.1:${await freePort()}`;
    expect(await kwire(["compat", "--to", to, "--tls", "--client-id", "a", "--json"])).toMatchObject({
      code: 1,
      stdout: "",
      stderr: `cannot connect to ${to}: connection refused\nTo find the cause, run: kwire diagnose --to ${to} --tls\n`,
    });
  });

  test("finds an address that can't be reached", async () => {
    const port = await freePort();
    const features = { finalizedFeatures: [{ name: "group.version", maxVersionLevel: 1 }] };
    using server = await startScripted((request) =>
      request.is("ApiVersions")
        ? responses.ApiVersions(4).encodeFrame(request, { apiKeys: [{ apiKey: 3, maxVersion: 1 }], ...features })
        : responses.Metadata(1).encodeFrame(request, { brokers: [{ nodeId: 2, host: "127.0.0.1", port }] }),
    );
    const { code, stdout } = await kwire(["compat", "--to", server.to, "--json"]);
    expect(code).toBe(3);
    expect(JSON.parse(stdout)).toMatchObject({
      features: [{ name: "group.version", level: 1 }],
      brokers: [{ nodeId: 2, address: `127.0.0.1:${port}`, reachable: false, problem: "connection refused" }],
    });
  });
});

describe("connect()", () => {
  test("sends typed requests in turn", async () => {
    await using connection = await connect({ to: broker.to });
    const { Metadata } = negotiate({ Metadata: [9, 13] }, connection.apiVersions);
    const [metadata, versions] = await Promise.all([
      connection.send(requests.Metadata(Metadata), { topics: [] }),
      connection.send(requests.ApiVersions(0), {}),
    ]);
    expect([Metadata, metadata.brokers[0]!.host, versions.errorCode]).toEqual([12, "127.0.0.1", 0]);
  });

  test("refuses a response with more than maxElements, and stays usable", async () => {
    await using connection = await connect({ to: broker.to });
    const ask = (maxElements: number) => connection.send(requests.Metadata(12), { topics: [] }, { maxElements });
    await expect(ask(0)).rejects.toMatchObject({ code: "limit", location: broker.to });
    expect((await ask(1)).brokers).toHaveLength(1);
  });

  test("refuses writes by default, and stays usable", async () => {
    await using connection = await connect({ to: broker.to });
    await expect(connection.send(requests.Produce(9), { acks: 1 })).rejects.toThrow("write: true");
    await expect(connection.sendFrame(hex("00000001 00"))).rejects.toThrow("write: true");
    expect((await connection.send(requests.ApiVersions(0), {})).errorCode).toBe(0);
  });

  test("sends acks=0 as a frame, and fails after close()", async () => {
    const connection = await connect({ to: broker.to, write: true });
    const frame = requests.Produce(9).encodeFrame({ correlationId: 9 }, { acks: 0 });
    expect(await connection.sendFrame(frame)).toBeUndefined();
    await connection.close();
    await expect(connection.send(requests.ApiVersions(0), {})).rejects.toThrow("no response");
  });

  test("rejects a misspelled option", async () => {
    await expect(connect({ to: broker.to, ssl: {} } as object)).rejects.toThrow('"ssl"');
  });
});
