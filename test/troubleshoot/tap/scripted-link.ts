import { requests, responses } from "../../../src/core/messages/index.ts";
import { Injector } from "../../../src/live/faults/injector.ts";
import { encodeBatch } from "../../../src/public/records.ts";
import type { Peer } from "../../../src/traffic/dissect/index.ts";
import { ClientSecurity } from "../../../src/troubleshoot/tap/client-security.ts";
import { Link } from "../../../src/troubleshoot/tap/link.ts";
import type { ConnectionObserver } from "../../../src/troubleshoot/tap/observer.ts";

/** A link whose peers and clock are the test. Each node gets the address `tap:1`. */
export function scriptedLink(
  rules: string[] = [],
  injector = new Injector(),
  observer?: ConnectionObserver,
  onlyWatches = false,
) {
  const faults = rules.map((rule) => injector.rules.add(rule));
  const got: Record<Peer, Buffer[]> = { client: [], broker: [] };
  const events: string[] = [];
  const timers: (() => void)[] = [];
  const routed: (() => void)[] = [];
  const clock = { ms: 0 };
  const link = new Link(
    {
      addresses: { client: "127.0.0.1:5000", broker: "kafka:9092" },
      nodeId: () => 1,
      observer,
      onlyWatches,
      send: (to, frame) => {
        got[to].push(Buffer.concat(frame.parts));
        frame.free();
      },
      endRequests: () => events.push("end"),
      close: () => events.push("close"),
      startOutage: (ms) => events.push(`outage ${ms}`),
      refuseTls: () => new ClientSecurity(false).refuse("127.0.0.1", "TLS"),
      killProgram: () => events.push("kill"),
      stopProgram: () => events.push("stop"),
      wait: (ms, then) => {
        events.push(`wait ${ms}`);
        timers.push(then);
      },
      route: (nodes, then) => {
        for (const { entry } of nodes) Object.assign(entry, { host: "tap", port: 1 });
        routed.push(then);
      },
      now: () => clock.ms * 1000,
      warn: (line) => events.push(line),
      notice: (line) => events.push(line),
    },
    injector,
  );
  const from =
    (peer: Peer) =>
    (...frames: Uint8Array[]): void => {
      link.push(peer, Buffer.concat(frames));
      for (const then of routed.splice(0)) then();
    };
  return {
    link,
    injector,
    faults,
    got,
    events,
    clock,
    client: from("client"),
    broker: from("broker"),
    wake: () => timers.shift()!(),
  };
}

/** A batch of one record. With a sequence, its producer is idempotent. */
export function batch(baseSequence = -1, producerEpoch = 0, size = 10): Uint8Array {
  const records = [{ timestamp: 1n, key: null, value: new Uint8Array(size), headers: [] }];
  return encodeBatch({ producerId: baseSequence < 0 ? -1n : 7n, producerEpoch, baseSequence, records });
}

/** Produce v9 for `orders`, with a batch for each partition. */
export function produce(correlationId: number, batches = [batch()], acks = -1): Uint8Array {
  const partitionData = batches.map((records, index) => ({ index, records }));
  return requests.Produce(9).encodeFrame({ correlationId }, { acks, topicData: [{ name: "orders", partitionData }] });
}

/** The response for partition 0. */
export function produced(correlationId: number): Uint8Array {
  return responses
    .Produce(9)
    .encodeFrame({ correlationId }, { responses: [{ name: "orders", partitionResponses: [{ index: 0 }] }] });
}

/** Describes a Produce response as `CORRELATION_ID: PARTITION=ERROR,…`. */
export function outcome(frame: Uint8Array): string {
  const { header, body } = responses.Produce(9).decodeFrame(frame);
  return `${header.correlationId}: ${body.responses[0]!.partitionResponses.map((one) => `${one.index}=${one.errorCode}`)}`;
}
