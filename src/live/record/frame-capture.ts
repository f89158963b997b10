import { fileHead, packetBlock } from "./pcapng-blocks.ts";
import { addressBytes, MAX_SEGMENT, TCP, TcpStream } from "./tcp-stream.ts";

/** Something that one side of a connection on loopback did. */
interface LoopbackFrame {
  clientPort: number;
  port: number;
  from: "client" | "broker";
  /** In ms since 1970. */
  time: number;
  /** Undefined if it closed the connection. */
  bytes: Uint8Array | undefined;
}

const NO_DATA = new Uint8Array(0);

/** Writes frames as pcapng, exactly as they are. So use it only for traffic without secrets. */
export function writeFrameCapture(frames: readonly LoopbackFrame[]): Uint8Array {
  const address = addressBytes("127.0.0.1");
  const streams = new Map<string, TcpStream>();
  const blocks = [fileHead()];
  for (const { clientPort, port, from, time, bytes } of frames.toSorted((a, b) => a.time - b.time)) {
    const key = `${clientPort} ${port}`;
    const addPacket = (sender: LoopbackFrame["from"], flags: number, data: Uint8Array = NO_DATA): void =>
      void blocks.push(packetBlock(time * 1000, streams.get(key)!.segment(sender, flags, data.length), data));
    if (!streams.has(key)) {
      streams.set(key, new TcpStream({ address, port: clientPort }, { address, port }));
      addPacket("client", TCP.syn);
      addPacket("broker", TCP.syn | TCP.ack);
    }
    if (!bytes) addPacket(from, TCP.fin | TCP.ack);
    else
      for (let at = 0; at < bytes.length; at += MAX_SEGMENT)
        addPacket(from, TCP.push | TCP.ack, bytes.subarray(at, at + MAX_SEGMENT));
  }
  return Buffer.concat(blocks);
}
