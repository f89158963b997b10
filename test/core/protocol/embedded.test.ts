import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decodeFrame, decodeMessage, encodeFrame, encodeMessage } from "../../../src/core/protocol/index.ts";
import type { Node } from "../../../src/core/trace/index.ts";
import { encodeUtf8, fromHex } from "../../../src/core/wire/index.ts";
import { nameOf, renderTree } from "../../../src/inspect/render/index.ts";
import { nodesOf, tilingProblems } from "../../trace.ts";

const catalog = defaultCatalog();

function names(root: Node): string[] {
  return nodesOf(root, () => true).map(nameOf);
}

function saslTree(token: string): Node {
  const layout = catalog.layout("SaslAuthenticateRequest", 2);
  const { root } = decodeMessage(catalog, layout, encodeMessage(layout, { authBytes: encodeUtf8(token) }));
  expect(tilingProblems(root)).toEqual([]);
  return root;
}

describe("SASL tokens", () => {
  test.each([
    ["PLAIN", "\0alice\0secret", ["authzid", "authcid", "password"]],
    ["PLAIN with an authzid", "bob\0alice\0secret", ["authzid", "authcid", "password"]],
    ["SCRAM's first message of the client", "n,,n=alice,r=abc", ["gs2_flag", "authzid", "username", "nonce"]],
    ["SCRAM's first message of the server", "r=abcdef,s=c2FsdA==,i=4096", ["nonce", "salt", "iterations"]],
    ["SCRAM's last message of the client", "c=biws,r=abcdef,p=cHJvb2Y=", ["channel_binding", "nonce", "proof"]],
    ["SCRAM's last message of the server", "v=c2lnbmF0dXJl", ["verifier"]],
    ["OAUTHBEARER", "n,,\u0001auth=Bearer abc.def\u0001\u0001", ["gs2_header", "pair"]],
  ])("%s is taken apart", (_title, token, parts) => {
    const field = saslTree(token)
      .children.at(-1)!
      .children.find((node) => nameOf(node) === "AuthBytes")!;
    const found = field.children.slice(1).map(nameOf);
    expect(found.slice(0, parts.length)).toEqual(parts);
  });

  test.each(["hello", "a\0b", "\0\0\0\0", '{"a":1}', "n=1"])("%j is none", (token) => {
    const field = saslTree(token)
      .children.at(-1)!
      .children.find((node) => nameOf(node) === "AuthBytes")!;
    expect(field.children).toEqual([]);
  });

  test("a password is marked as a secret", () => {
    const secrets = nodesOf(saslTree("\0alice\0secret"), ({ of }) => "secret" in of && of.secret);
    expect(secrets.map(nameOf)).toEqual(["password"]);
  });
});

describe("what group members agree on", () => {
  /** A subscription of version 1 as a client of AWS's printed it, and as Kafka reads it. */
  const cut = fromHex("000100000001000974657374746f70696300000000")!;
  const whole = fromHex("000100000001000974657374746f7069630000000000000000")!;

  function joinTree(metadata: Uint8Array, protocolType: string): Node {
    const layout = catalog.layout("JoinGroupRequest", 9);
    const value = { groupId: "g", protocolType, protocols: [{ name: "range", metadata }] };
    const { root, error } = decodeMessage(catalog, layout, encodeMessage(layout, value));
    expect(error).toBeUndefined();
    expect(tilingProblems(root)).toEqual([]);
    return root;
  }

  test("a subscription opens in place", () => {
    expect(names(joinTree(whole, "consumer"))).toContain("OwnedPartitions");
    expect(renderTree(joinTree(whole, "consumer"))).toContain("Topics []string = 1 element");
  });

  test("one that cannot be read says why, and the request is whole all the same", () => {
    expect(renderTree(joinTree(whole.subarray(0, -1), "consumer"))).toMatch(
      /not a readable ConsumerProtocolSubscription: .*ownedPartitions/,
    );
  });

  test("one with the fields of an older version opens, and says that Java can't read it", () => {
    const tree = renderTree(joinTree(cut, "consumer"));
    expect(tree).toContain("only the fields of version 0 follow, so Kafka's Java code can't read it");
    expect(tree).toContain('"testtopic"');
  });

  test("of another kind of group it stays bytes", () => {
    expect(names(joinTree(whole, "connect"))).not.toContain("OwnedPartitions");
  });

  test("bytes behind what a version has are Kafka's way to grow", () => {
    const grown = new Uint8Array(whole.length + 4);
    grown.set(whole);
    expect(renderTree(joinTree(grown, "consumer"))).toContain("not in version 1");
  });
});

test("an envelope shows the request that it carries", () => {
  const inner = encodeFrame(catalog, {
    api: catalog.api("CreateTopics"),
    direction: "request",
    version: 7,
    header: { correlationId: 7, clientId: "admin" },
    body: { topics: [] },
  }).subarray(4);
  const api = catalog.api("Envelope");
  const body = { requestData: inner, requestPrincipal: null, clientHostAddress: new Uint8Array(4) };
  const bytes = encodeFrame(catalog, { api, direction: "request", version: 0, header: {}, body });
  const { root, error } = decodeFrame(catalog, api, "request", 0, bytes);
  expect(error).toBeUndefined();
  expect(tilingProblems(root)).toEqual([]);
  expect(names(root)).toContain("CreateTopicsRequest");
});
