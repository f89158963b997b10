import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { dissectCapture, type Exchange } from "../../../src/traffic/dissect/index.ts";
import { packetsOf, writePcap } from "../../e2e/tools/wireshark/pcap.ts";
import { sample } from "../../long.ts";
import { readData } from "./data.ts";

const catalog = defaultCatalog();
const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");
const API_VERSIONS = hex("0000000b 0012 0000 00000001 0001 63");

/** Returns a line for each message. */
function messagesIn(head: Buffer, packets: Buffer[]): string[] {
  const lines: string[] = [];
  const onExchange = ({
    connection,
    apiKey,
    apiVersion,
    correlationId,
    requestBytes,
    responseBytes,
  }: Exchange): void => {
    const line = JSON.stringify([connection.client.port, apiKey, apiVersion, correlationId, requestBytes]);
    lines.push(line);
    if (responseBytes !== null) lines.push(`${line} ${responseBytes}`);
  };
  const { capture } = dissectCapture({
    catalog,
    onEvent: (event) => event.kind === "exchange" && onExchange(event.exchange),
  });
  capture.push(new Uint8Array(Buffer.concat([head, ...packets])));
  capture.end();
  return lines;
}

describe.each(["kafkajs-none", "franz-old", "franz-gzip", "java-sasl-plain", "kcat-group", "raw-nullclient"])(
  "%s",
  (name) => {
    const file = Buffer.from(readData(`${name}.pcap`));
    const [head, packets] = [file.subarray(0, 24), packetsOf(file)];
    const positions = sample([...packets.keys()], packets.length / 5);
    const whole = messagesIn(head, packets);
    const invented = (part: Buffer[]): string[] => messagesIn(head, part).filter((line) => !whole.includes(line));

    test("a start at any packet invents no message", () => {
      expect(positions.flatMap((i) => invented(packets.slice(i)))).toEqual([]);
    }, 60_000);

    test("the loss of any packet invents no message", () => {
      expect(positions.flatMap((i) => invented(packets.toSpliced(i, 1)))).toEqual([]);
    }, 60_000);

    test("all messages are found without the SYN packets", () => {
      const others = packets.filter((packet) => (packet[63]! & 2) === 0);
      expect(messagesIn(head, others).sort()).toEqual(whole.toSorted());
    });
  },
);

test.each([
  ["many connections", 20_000, API_VERSIONS],
  [
    "incomplete frames",
    2500,
    Buffer.concat([API_VERSIONS, hex("01000000 0000 0007 00000002 0001 63"), Buffer.alloc(60_000, 0xff)]),
  ],
])(
  "%s make the oldest connection end before the capture does",
  (_, length, bytes) => {
    const ports: number[] = [];
    const { capture } = dissectCapture({
      catalog,
      onEvent: (event) => event.kind === "exchange" && ports.push(event.exchange.connection.client.port),
    });
    capture.push(writePcap([]));
    for (let stream = 0; stream < length; stream++)
      capture.push(writePcap([{ stream, isFromClient: true, bytes }]).subarray(24));
    expect(ports[0]).toBe(52_000);
  },
  60_000,
);
