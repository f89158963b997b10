import type { Endpoint } from "../../traffic/capture/index.ts";
import type { Peer } from "../../traffic/dissect/index.ts";
import {
  type CapturedMessage,
  type ClientConnection,
  type Closing,
  type CopyNote,
  commentOf,
  type Exchange,
  INJECTED,
  sizeOnWire,
} from "../../traffic/dissect/index.ts";
import { PacketWriter } from "./packet-writer.ts";
import type { Slot, StepQueue } from "./step-queue.ts";
import { addressBytes, type End, TcpStream } from "./tcp-stream.ts";

const PEERS = ["client", "broker"] as const;
/** Longer names of libraries are truncated, so that their note can be read. */
const MAX_SOFTWARE = 100;
/** Stands for responses of unknown size. A gap of one byte would look like a FIN. */
const SMALLEST_GAP = 8;

/** Where the packets of a copy go. */
export interface CopyTarget {
  queue: StepQueue;
  write(block: Uint8Array): void;
  /** Whether a time belongs to the copy. */
  isInTime(time: number): boolean;
  leftOut: CopyNote["leftOut"];
  hasStandIns: boolean;
}

/** One connection of a capture, from which some exchanges are copied. It only appears in the copy once it is kept. */
export class CopiedConnection {
  isKept = false;
  readonly #target: CopyTarget;
  readonly #packets: PacketWriter;
  readonly #opening: { slot: Slot; time: number };
  /** The places of the requests that wait, by their position in the stream. */
  readonly #requests = new Map<number, Slot>();
  /** Where the last frame of each side ended in the capture. */
  readonly #ends: Partial<Record<Peer, number>> = {};
  readonly #resends = { client: 0, broker: 0 };
  /** The note of a connection without a start. It comes right before the first request. */
  #firstNote: CopyNote | undefined;
  #lastRequestTime = Number.NaN;
  #missingBytes = 0;
  /** Whether the capture lacks a response that the copy has no gap for yet. */
  #lacksResponse = false;

  constructor(target: CopyTarget, { client, broker }: ClientConnection, time: number) {
    this.#target = target;
    this.#packets = new PacketWriter(new TcpStream(endOf(client), endOf(broker)), target.write);
    this.#opening = { slot: target.queue.reserve(), time };
  }

  /** Puts the connection into the copy, with its start if that is in time. */
  keep(connection: ClientConnection, result: "accepted" | "reset" | "silence" = "accepted"): void {
    if (this.isKept) return;
    this.isKept = true;
    const { slot, time } = this.#opening;
    // The capture can be a filtered copy itself.
    const leftOut = connection.leftOut === "exchanges" ? "exchanges" : (this.#target.leftOut ?? connection.leftOut);
    const note = { ...noteOn(connection), leftOut, hasStandIns: this.#target.hasStandIns || undefined };
    if (connection.hasStart && this.#target.isInTime(time))
      return slot(() => this.#packets.connect(result, time, commentOf(note)));
    slot();
    this.#firstNote = note;
  }

  /** Ends a connection that wasn't kept. */
  drop(): void {
    this.#opening.slot();
  }

  /** Keeps the place of a request, until it is clear whether its exchange is copied. */
  request({ connection, sent }: Exchange): void {
    this.#followGaps("client", connection, sent.frame!);
    this.#requests.set(sent.frame!.byteOffset, this.#target.queue.reserve());
  }

  /** Takes an exchange that has ended. Call {@link copy} or {@link leaveOut} next. */
  end({ connection, received, outcome }: Exchange): void {
    if (received) this.#followGaps("broker", connection, received.frame!);
    else if (outcome === "not-captured") this.#lacksResponse = true;
  }

  /** Gives up the place of an exchange, unless it was copied. */
  leaveOut({ sent }: Exchange): void {
    this.#requests.get(sent.frame!.byteOffset)?.();
    this.#requests.delete(sent.frame!.byteOffset);
  }

  /** Copies an exchange with these frames. The notes get packets of their own before its request. */
  copy(exchange: Exchange, [request, response]: Uint8Array[], notes: readonly CopyNote[]): void {
    const { connection, sent, received, time, latencyMs, injected } = exchange;
    const packets = this.#packets;
    const mark = injected && INJECTED + injected;
    const requestGap = gapIn(sent.frame!, request!.length, connection);
    this.keep(connection);
    const comments = [this.#firstNote ?? [], notes].flat().map(commentOf);
    this.#firstNote = undefined;
    this.#lastRequestTime = time;
    this.#requests.get(sent.frame!.byteOffset)!(() => {
      for (const comment of comments) packets.acknowledge(time, comment);
      packets.send("client", request!, time, mark);
      packets.lose("client", requestGap, time);
    }, request!.length);
    this.#requests.delete(sent.frame!.byteOffset);
    this.#followResends(connection, time);
    if (!response) return;
    const { queue } = this.#target;
    // A client that has hung up doesn't get the response.
    const closedAt = connection.tcp?.client.closedAt;
    if (closedAt !== undefined) queue.add(() => packets.finish("client", closedAt));
    const responseGap = gapIn(received!.frame!, response.length, connection);
    const end = time + Math.round((latencyMs ?? 0) * 1000);
    queue.add(() => {
      packets.send("broker", response, end, mark);
      packets.lose("broker", responseGap, end);
    }, response.length);
  }

  /** Ends the connection. Without a side that closed it, a last packet shows how long it was watched. */
  close({ missingBytes }: ClientConnection, { how, by, time }: Closing): void {
    const packets = this.#packets;
    const { queue, isInTime } = this.#target;
    if (this.#lacksResponse) this.#skip("broker", Math.max(missingBytes - this.#missingBytes, SMALLEST_GAP));
    // A client can send a request long after the broker has closed the connection.
    if (!isInTime(time) && !(time < this.#lastRequestTime)) return;
    if (by) queue.add(() => packets.close(by, how === "reset", time));
    else queue.add(() => packets.acknowledge(time));
  }

  /** Bytes that the capture lacks stay missing. Other bytes between frames, such as SASL tokens, leave no gap. */
  #followGaps(from: Peer, connection: ClientConnection, frame: CapturedMessage): void {
    const distance = frame.byteOffset - (this.#ends[from] ?? (connection.hasStart ? 0 : frame.byteOffset));
    if (connection.missingBytes > 0 && distance > 0) this.#skip(from, distance);
    const gap = gapIn(frame, frame.bytes.length, connection);
    this.#missingBytes += gap;
    this.#ends[from] = frame.byteOffset + frame.bytes.length + gap;
  }

  #skip(from: Peer, size: number): void {
    this.#missingBytes += size;
    if (from === "broker") this.#lacksResponse = false;
    this.#target.queue.add(() => this.#packets.skip(from, size));
  }

  /** The copy has each byte once, so a note says how often TCP had to repeat them. */
  #followResends({ client, broker, tcp }: ClientConnection, requestTime: number): void {
    for (const by of PEERS) {
      const { resends: count = 0, lastResend: time = Number.NaN } = tcp?.[by] ?? {};
      if (count === this.#resends[by] || !this.#target.isInTime(time)) continue;
      this.#resends[by] = count;
      const comment = commentOf({ connection: [client.text, broker.text], resends: { by, count, time } });
      this.#target.queue.add(() => this.#packets.acknowledge(Math.max(time, requestTime), comment));
    }
  }
}

/** How much of a frame is missing after its first bytes. Without lost packets, the connection ended there. */
function gapIn(frame: CapturedMessage, keptBytes: number, { missingBytes }: ClientConnection): number {
  return frame.isTruncated && missingBytes > 0 ? sizeOnWire(frame) - keptBytes : 0;
}

function endOf({ address, port }: Endpoint): End {
  return { address: addressBytes(address), port };
}

/** Returns what is known about a connection from bytes that the copy may lack. */
function noteOn({ client, broker, software, foreign, sentBytes, tlsAlert }: ClientConnection): CopyNote {
  // Without its bytes, a server that replied in another protocol would look like a broker that refuses TLS.
  const isOtherServer = sentBytes.broker > 0 && foreign.broker !== "TLS";
  const tls = PEERS.filter((side) => foreign[side] === "TLS" && !isOtherServer);
  return {
    connection: [client.text, broker.text],
    software: software.slice(0, MAX_SOFTWARE) || undefined,
    tls: tls.length > 0 ? tls : undefined,
    tlsAlert,
  };
}
