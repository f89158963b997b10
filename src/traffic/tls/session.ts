import { freeMemory } from "../../core/wire/index.ts";
import type { SideIndex } from "../capture/index.ts";
import { Alert, isNormalAlert } from "./alert.ts";
import { suiteOf } from "./ciphers.ts";
import { hasWrongLength } from "./has-wrong-length.ts";
import type { KeyLog } from "./key-log.ts";
import { expand, keys12, keys13, type OpenRecord } from "./record-keys.ts";
import { Units, uintAt } from "./units.ts";
import { Unreadable } from "./unreadable.ts";

const RECORD = { changeCipherSpec: 20, alert: 21, handshake: 22, data: 23 };
const MESSAGE = { clientHello: 1, serverHello: 2, finished: 20, keyUpdate: 24 };
const EXTENSION = { serverName: 0, alpn: 16, supportedVersions: 43 };
const TLS_1_3 = 0x304;
/** @source RFC 5246, 6.2.3 */
const MAX_RECORD = (1 << 14) + 2048;
/** Limits memory. A chain of certificates fits. */
const MAX_MESSAGE = 1 << 18;

class Sender {
  readonly records = new Units(5, 2, MAX_RECORD);
  readonly messages = new Units(4, 3, MAX_MESSAGE);
  random: Uint8Array = new Uint8Array(0);
  /** Whether it has sent Finished in TLS 1.3. */
  hasFinished = false;
  /** The TLS 1.3 secret for data, once it was needed. */
  secret: Uint8Array | undefined;
  open: OpenRecord | undefined;
}

/** Follows the handshake and the keys of one connection. Side 0 is the client. */
export class Session {
  /** Whether a key has fit. */
  hasDecrypted = false;
  /** The protocols that the client offers in ALPN. */
  protocols: string[] = [];
  readonly #keys: KeyLog;
  readonly #senders = [new Sender(), new Sender()] as const;
  #version = 0;
  #suite = 0;
  #serverName = "";

  constructor(keys: KeyLog) {
    this.#keys = keys;
  }

  get heldBytes(): number {
    return this.#senders.reduce((sum, { records, messages }) => sum + records.heldBytes + messages.heldBytes, 0);
  }

  get isInsideRecord(): boolean {
    return this.#senders.some(({ records }) => records.rest.length > 0);
  }

  /** Whether a record only looks incomplete, because its length is wrong. Ask only at the end. */
  findWrongLength(): boolean {
    return this.#senders.some(({ records }, side) =>
      hasWrongLength(records.rest, (record) => this.#open(side as SideIndex, record).plain !== undefined),
    );
  }

  /** The version and the server name, as far as they are known. */
  get description(): string {
    const version = this.#version > 0x300 && this.#version <= TLS_1_3 ? `TLS 1.${this.#version - 0x301}` : "TLS";
    return this.#serverName ? `${version} for ${this.#serverName}` : version;
  }

  /** Yields the decrypted data. Each part is valid until the next one. @throws Unreadable */
  *push(side: SideIndex, bytes: Uint8Array): Generator<Uint8Array> {
    const sender = this.#senders[side];
    for (const record of sender.records.push(bytes)) {
      const { type, content, plain } = this.#open(side, record);
      if (type === RECORD.data && sender.open) yield content;
      else if (type === RECORD.handshake)
        for (const message of sender.messages.push(content)) this.#readMessage(side, message);
      else if (type === RECORD.changeCipherSpec) this.#changeCipher(side);
      else if (type !== RECORD.alert) throw new Unreadable(`unexpected record of type ${type}`);
      else if (!isNormalAlert(content)) throw new Alert(side, content);
      if (plain) freeMemory(plain);
    }
  }

  #open(side: SideIndex, record: Uint8Array): ReturnType<OpenRecord> {
    const sender = this.#senders[side];
    const isEncrypted = this.#version === TLS_1_3 ? record[0] === RECORD.data : sender.open !== undefined;
    if (!isEncrypted) return { type: record[0]!, content: record.subarray(5) };
    // A client that rejects the certificate logs no secret for data, so ask for it only when a record needs it.
    if (sender.hasFinished) sender.secret ??= this.#secret(side, "TRAFFIC_SECRET_0");
    sender.open ??= keys13(suiteOf(this.#suite), sender.secret ?? this.#secret(side, "HANDSHAKE_TRAFFIC_SECRET"));
    const opened = sender.open(record);
    this.hasDecrypted = true;
    return opened;
  }

  #changeCipher(side: SideIndex): void {
    if (this.#version === TLS_1_3 || this.#version === 0) return;
    const [client, server] = this.#senders;
    this.#senders[side].open = keys12(
      suiteOf(this.#suite),
      this.#secret(0, "RANDOM"),
      [...server.random, ...client.random],
      side,
    );
  }

  #readMessage(side: SideIndex, message: Uint8Array): void {
    const type = message[0];
    if (type === MESSAGE.clientHello || type === MESSAGE.serverHello) return this.#readHello(side, message);
    if (this.#version !== TLS_1_3) return;
    const sender = this.#senders[side];
    if (type === MESSAGE.finished && !sender.hasFinished) sender.hasFinished = true;
    else if (type === MESSAGE.keyUpdate && sender.secret)
      sender.secret = expand(suiteOf(this.#suite), sender.secret, "traffic upd", sender.secret.length);
    else return;
    sender.open = undefined;
  }

  /** A HelloRetryRequest is a ServerHello that the next one replaces. @source RFC 8446, 4.1 */
  #readHello(side: SideIndex, hello: Uint8Array): void {
    const skip = (at: number, lengthSize: number): number => at + lengthSize + uintAt(hello, at, lengthSize);
    this.#senders[side].random = hello.slice(6, 38);
    const suites = skip(38, 1);
    if (side === 1) {
      this.#version = uintAt(hello, 4, 2);
      this.#suite = uintAt(hello, suites, 2);
    }
    const extensions = side === 0 ? skip(skip(suites, 2), 1) : suites + 3;
    for (let at = extensions + 2; at < hello.length; at = skip(at + 2, 2)) {
      const type = uintAt(hello, at, 2);
      const value = hello.subarray(at + 4, skip(at + 2, 2));
      if (side === 1 && type === EXTENSION.supportedVersions) this.#version = uintAt(value, 0, 2);
      if (side === 0 && type === EXTENSION.alpn) this.protocols = readProtocols(value);
      if (side === 0 && type === EXTENSION.serverName)
        this.#serverName = new TextDecoder().decode(value.subarray(5, 260)).replace(/[^\w.-]/g, "?");
    }
  }

  #secret(side: SideIndex, name: string): Uint8Array {
    const label = `${side === 0 ? "CLIENT" : "SERVER"}_${name}`;
    const secret = this.#keys.find(label, this.#senders[0].random);
    if (!secret) throw new Unreadable(this.#keys.isEmpty ? "no keys" : `the key log has no ${label} for it`);
    return secret;
  }
}

/** @source RFC 7301, 3.1 */
function readProtocols(extension: Uint8Array): string[] {
  const names: string[] = [];
  for (let at = 2; at < extension.length; at += 1 + extension[at]!)
    names.push(new TextDecoder().decode(extension.subarray(at + 1, at + 1 + extension[at]!)));
  return names;
}
