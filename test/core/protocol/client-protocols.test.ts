import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { decodeMessage, encodeMessage } from "../../../src/core/protocol/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { renderTree } from "../../../src/inspect/render/index.ts";
import { tilingProblems } from "../../trace.ts";

const catalog = defaultCatalog();

/** Written by the code of Connect and Streams: `oracle/client-protocols`. */
const lines = readFileSync(new URL("data/client-protocols.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => {
    const [name, version, hex] = line.split(" ");
    return { name: name!, version: Number(version), bytes: fromHex(hex!)! };
  });

function treeOf(message: string, version: number, value: StructValue): { text: string } {
  const layout = catalog.layout(message, version);
  const { root, error } = decodeMessage(catalog, layout, encodeMessage(layout, value));
  expect(error).toBeUndefined();
  expect(tilingProblems(root)).toEqual([]);
  return { text: renderTree(root, { catalog }) };
}

/** The message in which a group's member sends it, or is sent it. */
function carried(name: string, bytes: Uint8Array): string {
  switch (name) {
    case "ConnectMetadata":
      return treeOf("JoinGroupRequest", 9, {
        protocolType: "connect",
        protocols: [{ name: "sessioned", metadata: bytes }],
      }).text;
    case "ConnectAssignment":
      return treeOf("SyncGroupResponse", 5, {
        protocolType: "connect",
        protocolName: "sessioned",
        assignment: bytes,
      }).text;
    case "SubscriptionInfoData":
      return treeOf("JoinGroupRequest", 9, {
        protocolType: "consumer",
        protocols: [{ name: "stream", metadata: inConsumerProtocol("ConsumerProtocolSubscription", bytes) }],
      }).text;
    default:
      return treeOf("SyncGroupResponse", 5, {
        protocolType: "consumer",
        protocolName: "stream",
        assignment: inConsumerProtocol("ConsumerProtocolAssignment", bytes),
      }).text;
  }
}

function inConsumerProtocol(message: string, userData: Uint8Array): Uint8Array {
  const body = encodeMessage(catalog.layout(message, 1), { userData });
  return Uint8Array.of(0, 1, ...body);
}

describe.each(lines)("$name v$version", ({ name, version, bytes }) => {
  test("is read to its last byte", () => {
    const text = carried(name, bytes);
    expect(text).toMatch(new RegExp(`${name} struct .* version ${version}\\b`));
    expect(text).not.toMatch(/not a readable|content bytes/);
  });

  test("with a byte more, or one less, it stays bytes that say so", () => {
    expect(carried(name, Uint8Array.of(...bytes, 0))).toMatch(/not a readable \w+: 1 byte left after it/);
    expect(carried(name, bytes.subarray(0, -1))).toMatch(/not a readable \w+: .*left/);
  });
});

test("values are what was written", () => {
  const text = (name: string, version: number): string =>
    carried(name, lines.find((line) => line.name === name && line.version === version)!.bytes);
  const expectAll = (tree: string, parts: readonly string[]): void => {
    for (const part of parts) expect(tree).toContain(part);
  };
  expectAll(text("ConnectMetadata", 2), [
    'Url string = "http://w1:8083/"',
    "ConfigOffset int64 = 43",
    'Connector string = "source"',
    "Delay int32 = 300000",
  ]);
  expectAll(text("AssignmentInfo", 7), [
    'host string = "app-1"',
    "port int32 = 7071",
    "2026-11-30",
    'topic string = "orders"',
  ]);
  expectAll(text("SubscriptionInfoData", 11), [
    "userEndPoint bytes = 10 bytes 61 70 70 2d 31",
    "4 bytes 72 61 63 6b",
    "2 bytes 72 31",
  ]);
});
