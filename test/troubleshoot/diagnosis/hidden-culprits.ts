// Makes the culprit of an incident unreadable, and puts a healthy client next to it.
import { diagnose, readCapture } from "../../../src/public/traffic.ts";
import { read } from "./recorded.ts";
import { type IpPacket, readPackets, writePcap } from "./tcp-packets.ts";

type Hide = (packets: IpPacket[], clientId: string | undefined) => IpPacket[];

/** `tcpdump -s 96` leaves this much of a packet's data. */
const TRUNCATED_BYTES = 30;
const UNKNOWN_VERSION = 99;
const SYN = 2;
/** No recording has a client on this port, and no broker has a higher one. */
const HEALTHY_PORT = 65_001;

/** Each way gets the packets of one connection. */
export const WAYS: Record<string, Hide> = {
  "TLS without keys": (packets) => {
    const hello = packets.some(({ flags }) => flags & SYN) && packets.find(({ data }) => data.length > 0);
    return packets.map((packet) => ({ ...packet, data: toTlsRecord(packet.data.length, packet === hello) }));
  },
  "truncated packets": (packets) => packets.map((packet) => ({ ...packet, keptBytes: TRUNCATED_BYTES })),
  "only requests": (packets) => packets.filter(({ isRequest }) => isRequest),
  "only responses": (packets) => packets.filter(({ isRequest }) => !isRequest),
  "an unknown version": (packets, clientId) =>
    packets.map((packet) => (packet.isRequest ? { ...packet, data: raiseVersions(packet.data, clientId) } : packet)),
};

/** An incident, and the connections of the clients that its problems are about. */
export class Incident {
  readonly #packets: IpPacket[];
  /** The client ID of each port of a culprit. */
  readonly #culprits: Map<number, string | undefined>;

  private constructor(packets: IpPacket[], culprits: Map<number, string | undefined>) {
    this.#packets = packets;
    this.#culprits = culprits;
  }

  static async open(file: string): Promise<Incident> {
    const bytes = read(file);
    const problems = (await diagnose(bytes)).findings.filter(({ severity }) => severity === "problem");
    const evidence = new Set(problems.flatMap((problem) => problem.evidence));
    const rows = [];
    for await (const { number, client, clientId } of readCapture(bytes))
      rows.push({ number, clientId: clientId ?? undefined, port: Number(client.split(":").at(-1)) });
    const names = new Set(rows.filter(({ number }) => evidence.has(number)).map(({ clientId }) => clientId));
    const culprits = new Map(rows.filter((row) => names.has(row.clientId)).map((row) => [row.port, row.clientId]));
    if (culprits.size === 0) throw new Error(`${file}: expected a request as evidence, got none`);
    return new Incident(readPackets(bytes), culprits);
  }

  /** @param start `late` also takes the handshakes of the culprit's connections away */
  hide(way: Hide, start: "early" | "late"): Buffer {
    const hidden = [...this.#culprits].flatMap(([port, clientId]) => {
      const own = this.#packets.filter(({ clientPort }) => clientPort === port);
      return way(start === "late" ? own.filter(({ flags }) => !(flags & SYN)) : own, clientId);
    });
    const others = this.#packets.filter(({ clientPort }) => !this.#culprits.has(clientPort));
    return writePcap([...this.#healthyPackets(), ...others, ...hidden].sort((a, b) => a.order - b.order));
  }

  /** A real client's first exchange, with the broker that the culprit uses most. */
  #healthyPackets(): IpPacket[] {
    const sent = this.#packets.filter(
      (one) => one.isRequest && one.data.length > 0 && this.#culprits.has(one.clientPort),
    );
    const [{ route }] = [...Map.groupBy(sent, (one) => one.route.brokerPort).values()].sort(
      (a, b) => b.length - a.length,
    )[0] as [IpPacket];
    const { time } = this.#packets[0]!;
    return FIRST_EXCHANGE.map((packet) => ({ ...packet, route, clientPort: HEALTHY_PORT, time, order: -1 }));
  }
}

const FIRST_EXCHANGE = findFirstExchange(readPackets(read("healthy-first-start.pcap.gz")));

function findFirstExchange(packets: IpPacket[]): IpPacket[] {
  const { clientPort } = packets.find(({ flags }) => flags & SYN)!;
  const own = packets.filter((packet) => packet.clientPort === clientPort);
  return own.slice(0, own.findIndex(({ isRequest, data }) => !isRequest && data.length > 4) + 1);
}

function toTlsRecord(size: number, isHello: boolean): Buffer {
  const header = [isHello ? 0x16 : 0x17, 3, 3, (size - 5) >> 8, size - 5];
  return Buffer.from(Array.from({ length: size }, (_, i) => header[i] ?? (i * 167 + size) % 251));
}

/** In a header, the version and the correlation ID come before the client ID. */
function raiseVersions(data: Buffer, clientId: string | undefined): Buffer {
  const copy = Buffer.from(data);
  const name = Buffer.from(clientId ?? "");
  const field = Buffer.concat([Buffer.of(name.length >> 8, name.length), name]);
  // The search would find an empty ID in many places, so then only the start of the packet counts.
  if (name.length === 0 && copy.length >= 8) copy.writeInt16BE(UNKNOWN_VERSION, 6);
  for (let at = data.indexOf(field, 6); at >= 0 && name.length > 0; at = data.indexOf(field, at + 1))
    copy.writeInt16BE(UNKNOWN_VERSION, at - 6);
  return copy;
}
