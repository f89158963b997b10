import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { recognizeForeign } from "../../core/conversation/index.ts";
import { KwireError, WireError } from "../../core/error/index.ts";
import type { ElementLimit, FrameCodec, Input, RequestCodec } from "../../core/messages/index.ts";
import { counted } from "../../core/text/index.ts";
import { NO_ELEMENT_LIMIT } from "../../core/wire/index.ts";
import { describeSocketError, socketFailureOf, startsLikeTls, timeoutError } from "../net/index.ts";

const MAX_RESPONSE_MIB = 100;
/** Long enough for the peer to read a piece before the next one comes. */
const PAUSE_MS = 2;

/** A response that didn't come, or isn't a frame. The connection is closed after it. */
export class ChannelError extends KwireError {
  /** `closed` and `silent` mean that no byte of the response came. */
  readonly kind: "closed" | "silent" | "broken";
  /** The start of the response. */
  readonly received: Uint8Array;

  constructor(kind: ChannelError["kind"], reason: string, location: string, received: Uint8Array, cause?: unknown) {
    super(reason, { code: kind === "broken" ? "malformed" : "truncated", location, cause });
    this.kind = kind;
    this.received = received;
  }

  /** Whether TLS has ended the connection, as for a missing client certificate. */
  get isTlsAlert(): boolean {
    return String((this.cause as NodeJS.ErrnoException | undefined)?.code).startsWith("ERR_SSL");
  }
}

class EndOfStream extends Error {}

/** Writes bytes to a broker and reads frames. It reads only on demand, so a peer can't fill the memory. */
export class Channel {
  readonly address: string;
  /** How long the login is valid (KIP-368). 0 if it doesn't expire, or the broker wasn't asked. */
  sessionLifetimeMs = 0;
  readonly #socket: Socket;
  readonly #chunks: AsyncIterator<Buffer>;
  readonly #timeoutMs: number;
  readonly #clientId: string;
  #held: Buffer[] = [];
  #heldBytes = 0;
  #correlationId = 0;
  #maxMiB = MAX_RESPONSE_MIB;

  /** @internal Its type needs @types/node. */
  constructor(socket: Socket, address: string, { timeoutMs, clientId }: { timeoutMs: number; clientId: string }) {
    // The next read reports the error.
    this.#socket = socket.on("error", () => {});
    this.#chunks = socket[Symbol.asyncIterator]();
    this.address = address;
    this.#timeoutMs = timeoutMs;
    this.#clientId = clientId;
  }

  /** Whether bytes came after the last response that was read. */
  get hasUnreadBytes(): boolean {
    return this.#heldBytes > 0;
  }

  /** Whether a read would find bytes at once. */
  get hasArrivedBytes(): boolean {
    return this.hasUnreadBytes || this.#socket.readableLength > 0;
  }

  /** Adds the bytes that came after a response. If no other response is due, they belong to it, and its size is too low. */
  withUnreadBytes(response: Uint8Array): Uint8Array {
    return this.hasUnreadBytes ? Buffer.concat([response, this.#joined()]) : response;
  }

  /** Sets the size limit of the next responses. Without an argument, it is the usual 100 MiB again. */
  limitResponses(maxMiB: number = MAX_RESPONSE_MIB): void {
    this.#maxMiB = maxMiB;
  }

  /** Returns the header for a new request. */
  nextHeader(): { correlationId: number; clientId: string } {
    return { correlationId: ++this.#correlationId, clientId: this.#clientId };
  }

  /** Writes bytes at once, or in pieces of this size with pauses between them. */
  async write(bytes: Uint8Array, pieceSize: number = bytes.length): Promise<void> {
    for (let start = 0; start < bytes.length && !this.#socket.destroyed; start += pieceSize) {
      if (start > 0) await sleep(PAUSE_MS);
      this.#socket.write(bytes.subarray(start, start + pieceSize));
    }
  }

  /** Waits until the system has all written bytes. Closing would drop them otherwise. */
  async flush(): Promise<void> {
    const timer = setTimeout(() => this.#socket.destroy(timeoutError()), this.#timeoutMs);
    const error = await new Promise((resolve) => this.#socket.write("", resolve));
    clearTimeout(timer);
    if (error) throw this.#fail("closed", `cannot send the request: ${describeSocketError(error)}`);
  }

  /**
   * Reads the next frame, with its size. The timeout is for the whole frame.
   * @throws ChannelError
   */
  async read(timeoutMs: number = this.#timeoutMs): Promise<Uint8Array> {
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      this.#socket.destroy();
    }, timeoutMs);
    let size = 4;
    const followsFrame = this.hasUnreadBytes;
    try {
      await this.#fill(size);
      size += this.#announcedSize(followsFrame);
      await this.#fill(size);
    } catch (cause) {
      if (cause instanceof ChannelError) throw cause;
      const wait = `${timeoutMs / 1000} s`;
      const isClosed = cause instanceof EndOfStream || socketFailureOf(cause) === "reset";
      const end = isClosed ? "the broker closed the connection" : describeSocketError(cause);
      if (this.#heldBytes === 0)
        throw isLate
          ? this.#fail("silent", `no response within ${wait}`)
          : this.#fail("closed", `no response: ${end}`, cause);
      const got = `expected ${size === 4 ? "a response" : counted(size, "byte")}, got ${counted(this.#heldBytes, "byte")}`;
      const doubt = this.#heldBytes === size - 4 ? ". The size may count its own four bytes" : "";
      throw this.#fail("broken", (isLate ? `${got} within ${wait}` : `${got}, then ${end}`) + doubt);
    } finally {
      clearTimeout(timer);
    }
    const all = this.#joined();
    this.#held = all.length > size ? [all.subarray(size)] : [];
    this.#heldBytes -= size;
    return all.subarray(0, size);
  }

  /**
   * Reads a response that kwire will decode. It checks the size first, because values take many times as much memory.
   * @throws KwireError `limit`
   */
  async readSmall(what: string, maxMiB = 1): Promise<Uint8Array> {
    const bytes = await this.read();
    if (bytes.length <= maxMiB << 20) return bytes;
    const reason = `expected ${what} of at most ${maxMiB} MiB, got ${bytes.length} bytes`;
    throw new KwireError(reason, { code: "limit", location: this.address });
  }

  /** Sends a request, and decodes its small response. It doesn't check that the request is read-only. */
  async ask<Request, Response>(
    codec: RequestCodec<Request, Response>,
    body: Input<Request>,
    maxMiB?: number,
  ): Promise<Response> {
    const header = this.nextHeader();
    await this.write(codec.encodeFrame(header, body));
    return this.decodeLeniently(codec.response, header.correlationId, await this.readSmall("a response", maxMiB));
  }

  /** Decodes a response. Errors name the broker. */
  decode<Response>(
    codec: Pick<FrameCodec<Response>, "decodeFrame">,
    correlationId: number,
    bytes: Uint8Array,
    limit?: ElementLimit,
  ): Response {
    try {
      const { header, body } = codec.decodeFrame(bytes, limit);
      if (header.correlationId === correlationId) return body;
      throw new Error(`expected correlation ID ${correlationId}, got ${header.correlationId}`);
    } catch (cause) {
      if (cause instanceof WireError && cause.code === "limit")
        throw new KwireError(cause.message, { code: "limit", location: this.address, hint: cause.hint, cause });
      throw this.#fail("broken", (cause as Error).message);
    }
  }

  /** Like `decode`, but ignores bytes after the last field, as clients do. Only `readSmall` limits the response. */
  decodeLeniently<Response>(codec: FrameCodec<Response>, correlationId: number, bytes: Uint8Array): Response {
    const decodeFrame: typeof codec.decodeFrame = (frame) => {
      try {
        return codec.decodeFrame(frame, NO_ELEMENT_LIMIT);
      } catch (error) {
        if (!(error instanceof WireError) || error.code !== "leftover") throw error;
        const trimmed = Buffer.from(frame.subarray(0, error.byteOffset));
        trimmed.writeInt32BE(trimmed.length - 4);
        return codec.decodeFrame(trimmed, NO_ELEMENT_LIMIT);
      }
    };
    return this.decode({ decodeFrame }, correlationId, bytes);
  }

  close(): void {
    this.#socket.destroy();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  async #fill(count: number): Promise<void> {
    while (this.#heldBytes < count) {
      const { done, value } = await this.#chunks.next();
      if (done) throw new EndOfStream();
      this.#held.push(value);
      this.#heldBytes += value.length;
    }
  }

  #joined(): Buffer {
    if (this.#held.length !== 1) this.#held = [Buffer.concat(this.#held)];
    return this.#held[0]!;
  }

  /** @param followsFrame whether these bytes came together with the last response */
  #announcedSize(followsFrame: boolean): number {
    const start = this.#joined();
    const size = start.readInt32BE();
    if (size >= 4 && size <= this.#maxMiB << 20) return size;
    const what = recognizeForeign(start)?.what;
    const doubt = followsFrame ? ". The size of the response before it may be too low" : "";
    if (!what) throw this.#fail("broken", `expected a size from 4 bytes to ${this.#maxMiB} MiB, got ${size}${doubt}`);
    const advice = startsLikeTls(start)
      ? "This port needs TLS: add --tls, or change security.protocol in --config"
      : "Check the port";
    throw this.#fail("broken", `expected a Kafka response, got ${what}. ${advice}`);
  }

  #fail(kind: ChannelError["kind"], reason: string, cause?: unknown): ChannelError {
    this.#socket.destroy();
    return new ChannelError(kind, reason, this.address, this.#joined(), cause);
  }
}
