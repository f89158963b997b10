import { describe, expect, onTestFinished, test } from "vitest";
import { CrashError } from "../../../src/conformance/broker/connections/crash-error.ts";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import { type RequestFrame, responses } from "../../../src/core/messages/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { startScripted } from "../../live/client/brokers.ts";
import { ADDRESS, MadeUpBroker, type MadeUpReply } from "./made-up-broker.ts";

async function startLinks(to = ADDRESS): Promise<Links> {
  const links = new Links(targetOf({ to }));
  onTestFinished(() => links.close());
  await links.start();
  return links;
}

test.each([
  [0, [0]],
  [1, [0, 2]],
  [2, [0, 2, 3]],
  [3, [0, 2, 3, 4]],
])("after %i broken responses, a run has asked for the versions with %j", async (brokenCount, versions) => {
  const broker = new MadeUpBroker("Metadata:1-2");
  broker.replies.ApiVersions = (_, count) => (count <= brokenCount ? Uint8Array.of(0) : {});
  expect((await startLinks()).versionsOf("Metadata")).toEqual([1, 2]);
  expect(broker.requests.map(({ version }) => version)).toEqual(versions);
});

test("an error in ApiVersions ends the run", async () => {
  new MadeUpBroker("Metadata").replies.ApiVersions = () => ({ errorCode: 42 });
  await expect(startLinks()).rejects.toThrow(`${ADDRESS}: ApiVersions failed with error 42`);
});

describe("a request that isn't a check", () => {
  const WITH_EXTRA_BYTE = new Uint8Array(11);

  test.each<[string, MadeUpReply, number[], RegExp]>([
    ["a closed connection", "closed", [2, 1, 2, 1], /: closed$/],
    ["silence", "silent", [2, 1, 2, 1], /: silent$/],
    ["bytes that don't decode", Uint8Array.of(0), [2, 1], /^\S+: ListGroups: needs 4 bytes/],
  ])("fails after %s, and tries the versions that may still work", async (_, reply, versions, error) => {
    const broker = new MadeUpBroker("ListGroups:1-2");
    broker.replies.ListGroups = () => reply;
    const links = await startLinks();
    await expect(links.ask("ListGroups", {})).rejects.toThrow(error);
    await expect(links.ask("ListGroups", {})).rejects.toThrow();
    expect(broker.list("ListGroups").map(({ version }) => version)).toEqual(versions);
  });

  test("fails without a common version", async () => {
    new MadeUpBroker("Metadata");
    await expect((await startLinks()).ask("ListGroups", {})).rejects.toThrow("has no version of ListGroups that works");
  });

  test("accepts bytes after the response, and keeps the connection", async () => {
    const broker = new MadeUpBroker("ListGroups:2-2");
    broker.replies.ListGroups = () => WITH_EXTRA_BYTE;
    expect(await (await startLinks()).ask("ListGroups", {})).toMatchObject({ groups: [] });
    expect(broker.connections).toMatchObject([{ isOpen: true }]);
  });
});

describe("a broker that stops listening", () => {
  const apiKeys = [{ apiKey: 18 }, { apiKey: 16, maxVersion: 1 }];
  const respond = (request: RequestFrame) =>
    request.is("ApiVersions") ? responses.ApiVersions(0).encodeFrame(request, { apiKeys }) : undefined;

  test("has crashed at the first request that it closed a connection on", async () => {
    using broker = await startScripted(respond);
    const links = await startLinks(broker.to);
    await expect(links.ask("ListGroups", {})).rejects.toThrow("closed the connection");
    broker[Symbol.dispose]();
    const error = await links.open(links.target.endpoint).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(CrashError);
    expect(error.message).toBe(
      `${broker.to}: the broker closed the connection after ListGroups v1, and no longer accepts connections`,
    );
    expect(await links.deathOf(links.target.endpoint)).toBe("connection refused");
  });

  test.each([
    ["a request", (links: Links) => links.start()],
    ["a sign of life", async (links: Links) => expect(await links.deathOf(links.target.endpoint)).toBeUndefined()],
  ])("hasn't crashed at a request if %s has worked since", async (_, succeed) => {
    using broker = await startScripted(respond);
    const links = await startLinks(broker.to);
    await expect(links.ask("ListGroups", {})).rejects.toThrow();
    await succeed(links);
    broker[Symbol.dispose]();
    await expect(links.open(links.target.endpoint)).rejects.toThrow(/^cannot connect to/);
  });
});

test("a broker that closes each new connection is dead", async () => {
  using broker = await startScripted(() => undefined);
  const links = new Links(targetOf({ to: broker.to }));
  expect(await links.deathOf(links.target.endpoint)).toBe("no response: the broker closed the connection");
});
