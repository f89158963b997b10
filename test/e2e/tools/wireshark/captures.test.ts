import { beforeAll, describe, expect, test } from "vitest";
import type { JsonObject } from "../../../../src/core/codec/index.ts";
import { linesBy, readData } from "../../../traffic/dissect/data.ts";
import { compareBody } from "./compare-body.ts";
import { joinCaptures, packetsOf } from "./pcap.ts";
import { type Item, readPdml } from "./pdml.ts";
import { runTshark, TSHARKS } from "./tshark.ts";

const MESSAGES = linesBy("messages.tsv", (line) => line.split("\t", 1)[0]!);
const CAPTURES = [...MESSAGES.keys()].map((name) => ({ name, bytes: readData(`${name}.pcap`) }));
const JOINED = joinCaptures(CAPTURES.map(({ bytes }) => bytes));
/** The capture of each packet, and the client's port, which is the higher one. */
const ORIGINS = CAPTURES.flatMap(({ name, bytes }) =>
  packetsOf(bytes).map((packet) => ({ name, port: Math.max(packet.readUInt16BE(50), packet.readUInt16BE(52)) })),
);
const PORTS = ["-d", "tcp.port==19092-19095,kwire"];

const shown = (message: Item, field: string): string | undefined =>
  message.items.find(({ name }) => name === `kwire.${field}`)?.show;
const headerOf = (message: Item) => ["api_key", "api_version", "correlation_id"].map((field) => shown(message, field));
const directionOf = (message: Item): string => (shown(message, "request_in") ? "R" : "Q");
const flatten = (item: Item): Item[] => [item, ...item.items.flatMap(flatten)];

/** Keeps the digits of numbers that are too large for JavaScript. */
function exactly(_: string, value: unknown, context?: { source: string }): unknown {
  return typeof value === "number" && /^-?\d{16,}$/.test(context!.source) ? BigInt(context!.source) : value;
}

describe.for(TSHARKS)("in captures of real clients, the %s tshark", (tshark) => {
  let packets: Item[][];
  let messages: { name: string; port: number; item: Item }[];
  beforeAll(async () => {
    const pdml = await runTshark(tshark, JOINED, [...PORTS, "-T", "pdml", "-J", "kwire"]);
    packets = readPdml(pdml);
    messages = packets
      .flatMap((items, i) => items.map((item) => ({ ...ORIGINS[i]!, item })))
      .filter(({ item }) => shown(item, "length"));
  });

  test("finds and pairs every message", () => {
    const lines = messages.map(({ name, item }) => [name, directionOf(item), shown(item, "length"), ...headerOf(item)]);
    expect(lines.map((line) => line.join("\t")).sort()).toEqual([...MESSAGES.values()].flat().sort());
  });

  test("flags only the messages that are wrong on purpose", () => {
    const flags = messages.flatMap(({ name, item }) =>
      flatten(item)
        .filter((inner) => /^kwire\.(malformed|unknown|left_over)$/.test(inner.name))
        .map(({ text }) => `${name}: ${text}`),
    );
    expect(flags).toEqual([
      "raw-unknown: kwire doesn't know Produce v99 request",
      "raw-unknown: kwire doesn't know API 999 v0 request",
      "raw-unknown: Byte 17, topics: expected 2147483647 elements, got 0 bytes",
      "raw-version99: kwire doesn't know ApiVersions v99 request",
    ]);
  });

  test("shows every field as the broker's request log has it", () => {
    const byKey = Map.groupBy(messages, ({ name, port, item }) =>
      [name, port, directionOf(item), headerOf(item)].join(),
    );
    const lines = readData("request-log.jsonl").toString().trimEnd().split("\n");
    const problems = lines.flatMap((line) => {
      const { capture, port, apiKey, apiVersion, correlationId, request, response } = JSON.parse(line, exactly);
      return Object.entries<JsonObject | null>({ Q: request, R: response }).flatMap(([direction, json]) => {
        const key = [capture, port, direction, apiKey, apiVersion, correlationId].join();
        const message = byKey.get(key)?.shift();
        if (!json || !message) return json || message ? [`${key} is only in ${json ? "Kafka" : "Wireshark"}`] : [];
        return compareBody(json, message.item).problems.map((problem) => `${key}: ${problem}`);
      });
    });
    const differences = [
      // The broker hides values of configurations,
      /,Q,(33|44),.*value: expected \[hidden\]/,
      // leaves out a tagged field that was sent with its default,
      /^sweep.*,Q,1,.*replicaState is only in Wireshark/,
      // and logs a version that doesn't exist without any field.
      /,Q,18,99,/,
    ];
    expect(problems.filter((problem) => !differences.some((pattern) => pattern.test(problem)))).toEqual([]);
    expect(problems).toHaveLength(39);
  });

  test("has the same text in the packet list as in the details, also in a second pass", async () => {
    const list = await runTshark(tshark, JOINED, [
      ...PORTS,
      "-2",
      "-Y",
      "kwire",
      "-o",
      'gui.column.format:"Info","%i"',
    ]);
    const titles = packets.map((items) => items.map(({ text }) => text.replace(/^Kafka:? /, "")).join("; "));
    expect(list.trimEnd().split("\n")).toEqual(titles.filter(Boolean));
  });

  test.for(["topic", "error", "record.header_key"])("finds kwire.%s with a filter, without details", async (field) => {
    const filter = `kwire.${field}`;
    const list = await runTshark(tshark, JOINED, [...PORTS, "-Y", filter, "-o", 'gui.column.format:"No.","%m"']);
    const numbers = packets.flatMap((items, i) =>
      items.flatMap(flatten).some(({ name }) => name === filter) ? [i + 1] : [],
    );
    expect(list.trimEnd().split("\n").map(Number)).toEqual(numbers);
  });
});
