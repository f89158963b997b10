import type { Socket } from "node:net";
import { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { Channel, ChannelError } from "../../../../src/live/client/index.ts";

const TIMEOUT_MS = 10_000;
/** A finished read leaves a timer behind for at most this long. */
const POLL_MS = 100;
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** A real channel without a socket, whose timeouts also work in virtual time. */
export class VirtualChannel extends Channel {
  /** The broker's end of the connection. */
  readonly peer: Duplex;

  constructor(address: string) {
    const own: Duplex = makeEnd(() => peer);
    const peer: Duplex = makeEnd(() => own);
    super(own as Socket, address, { timeoutMs: TIMEOUT_MS, clientId: "kwire" });
    this.peer = peer;
  }

  override async read(timeoutMs: number = TIMEOUT_MS): Promise<Uint8Array> {
    const reading = super.read(LONGEST_TIMER_MS);
    for (let leftMs = Math.ceil(timeoutMs); leftMs > 0; leftMs -= POLL_MS) {
      const bytes = await Promise.race([reading, sleep(Math.min(leftMs, POLL_MS))]);
      if (bytes) return bytes;
    }
    this.close();
    return reading.catch((error: ChannelError) => {
      if (error.kind !== "closed") throw error;
      throw new ChannelError("silent", `no response within ${timeoutMs / 1000} s`, this.address, error.received);
    });
  }
}

function makeEnd(getPeer: () => Duplex): Duplex {
  return new Duplex({
    read() {},
    write(chunk, _encoding, done) {
      getPeer().push(chunk);
      done();
    },
  }).on("close", () => getPeer().push(null));
}
