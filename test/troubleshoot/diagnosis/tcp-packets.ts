// Takes a recording apart into its TCP packets, and writes changed ones as a new capture.
import { WholeCapture } from "./partial-captures.ts";

export interface IpPacket {
  /** Its place in the capture. */
  order: number;
  /** In microseconds. */
  time: number;
  isRequest: boolean;
  route: { clientAddress: Buffer; brokerAddress: Buffer; brokerPort: number };
  clientPort: number;
  flags: number;
  tcpHeader: Buffer;
  data: Buffer;
  /** How much of the data the capture has, if not all. */
  keptBytes?: number;
}

const RAW_IP = 101;

export function readPackets(capture: Buffer): IpPacket[] {
  return new WholeCapture(capture).packets.map(({ ip, microseconds, isRequest, brokerPort, clientPort }, order) => {
    const isV6 = ip[0]! >> 4 === 6;
    const [source, target] = isV6
      ? [ip.subarray(8, 24), ip.subarray(24, 40)]
      : [ip.subarray(12, 16), ip.subarray(16, 20)];
    const tcp = isV6 ? ip.subarray(40, 40 + ip.readUInt16BE(4)) : ip.subarray(20, ip.readUInt16BE(2) || ip.length);
    const dataStart = 4 * (tcp[12]! >> 4);
    return {
      order,
      time: microseconds,
      isRequest,
      route: { clientAddress: isRequest ? source : target, brokerAddress: isRequest ? target : source, brokerPort },
      clientPort,
      flags: tcp[13]!,
      tcpHeader: tcp.subarray(0, dataStart),
      data: tcp.subarray(dataStart),
    };
  });
}

export function writePcap(packets: IpPacket[]): Buffer {
  return Buffer.concat([words(0xa1b2c3d4, 0x40002, 0, 0, 0x40000, RAW_IP), ...packets.flatMap(toRecord)]);
}

function toRecord({ time, isRequest, route, clientPort, tcpHeader, data, keptBytes }: IpPacket): Buffer[] {
  const ordered = <Value>(client: Value, broker: Value) => (isRequest ? [client, broker] : [broker, client]);
  const tcp = Buffer.from(tcpHeader);
  for (const [i, port] of ordered(clientPort, route.brokerPort).entries()) tcp.writeUInt16BE(port, 2 * i);
  const isV6 = route.clientAddress.length === 16;
  const start = Buffer.from(isV6 ? "6000000000000640" : "450000000000400040060000", "hex");
  const size = tcp.length + data.length;
  start.writeUInt16BE(isV6 ? size : size + 20, isV6 ? 4 : 2);
  const headers = Buffer.concat([start, ...ordered(route.clientAddress, route.brokerAddress), tcp]);
  const kept = data.subarray(0, keptBytes);
  const sizes = [headers.length + kept.length, headers.length + data.length];
  return [words(Math.floor(time / 1e6), time % 1e6, ...sizes), headers, kept];
}

function words(...values: number[]): Buffer {
  return Buffer.from(Uint32Array.from(values).buffer);
}
