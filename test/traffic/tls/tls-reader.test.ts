// Node's crypto encrypts these records, and derives the keys of TLS 1.3 with the steps of RFC 8446.
import { createCipheriv, createHmac } from "node:crypto";
import { describe, expect, test } from "vitest";
import type { ConnectionEnd, SideIndex } from "../../../src/traffic/capture/index.ts";
import { KeyLog, type TlsOutcome, TlsReader } from "../../../src/traffic/tls/index.ts";

const hex = (text: string): Buffer => Buffer.from(text, "hex");
const uint = (value: number, size: number): Buffer => hex(value.toString(16).padStart(2 * size, "0"));
const join = (...parts: Uint8Array[]): Buffer => Buffer.concat(parts);
const sized = (size: number, ...parts: Uint8Array[]): Buffer => join(uint(join(...parts).length, size), ...parts);
const record = (type: number, body: Uint8Array): Buffer => join(uint(type, 1), hex("0303"), sized(2, body));
const message = (type: number, ...parts: Uint8Array[]): Buffer => join(uint(type, 1), sized(3, ...parts));

const RANDOMS = [Buffer.alloc(32, 0x0a), Buffer.alloc(32, 0xb0)] as const;
const ALGORITHMS = {
  aes128: { cipher: "aes-128-gcm", hash: "sha256", keySize: 16, hashSize: 32 },
  aes256: { cipher: "aes-256-gcm", hash: "sha384", keySize: 32, hashSize: 48 },
  chacha: { cipher: "chacha20-poly1305", hash: "sha256", keySize: 32, hashSize: 32 },
};
type Algorithm = keyof typeof ALGORITHMS;

function clientHello(name = ""): Buffer {
  const serverName = name ? join(uint(0, 2), sized(2, sized(2, uint(0, 1), sized(2, Buffer.from(name))))) : hex("");
  const body = join(hex("0303"), RANDOMS[0], sized(1, hex("0102")), sized(2, hex("13011302")), hex("0100"));
  return record(22, message(1, body, sized(2, hex("0017000100"), serverName)));
}

function serverHello(suite: number, version: number): Buffer {
  const extensions = sized(2, version === 0x304 ? hex("002b00020304") : hex(""));
  const legacy = uint(Math.min(version, 0x303), 2);
  return record(22, message(2, legacy, RANDOMS[1], hex("00"), uint(suite, 2), hex("00"), extensions));
}

/** A reader under test, and both ends of its connection. */
class Wire {
  readonly keys = new KeyLog();
  /** What the next reader got. */
  readonly got: string[] = [];
  readonly ends: ConnectionEnd[] = [];
  outcome: TlsOutcome | undefined;
  readonly reader = new TlsReader(
    this.keys,
    {
      data: (side, bytes) => void this.got.push(`${side} ${Buffer.from(bytes).toString("latin1")}`),
      gap: (side, size) => void this.got.push(`${side} gap of ${size}`),
      end: (ending) => void this.ends.push(ending),
    },
    (outcome) => {
      this.outcome = outcome;
    },
  );
  readonly #seal: ((type: number, content: Uint8Array) => Buffer)[] = [];
  readonly #secrets: Buffer[] = [];
  readonly #algorithm: (typeof ALGORITHMS)[Algorithm];

  constructor(algorithm: Algorithm = "aes128") {
    this.#algorithm = ALGORITHMS[algorithm];
  }

  send(side: SideIndex, bytes: Uint8Array): this {
    this.reader.data(side, bytes, 1);
    return this;
  }

  sealed(side: SideIndex, content: string | Uint8Array, type = 23): Buffer {
    return this.#seal[side]!(type, Buffer.from(content as string));
  }

  say(side: SideIndex, content: string | Uint8Array, type = 23): this {
    return this.send(side, this.sealed(side, content, type));
  }

  end(changes: Partial<ConnectionEnd> = {}): TlsOutcome {
    this.reader.end({ how: "closed", by: 0, time: 2, isRefused: false, isOneWay: false, isHangUp: true, ...changes });
    return this.outcome!;
  }

  handshake(suite: number): this {
    const is13 = suite >> 8 === 0x13;
    this.send(0, clientHello()).send(1, serverHello(suite, is13 ? 0x304 : 0x303));
    for (const side of [1, 0] as const) {
      const name = side === 0 ? "CLIENT" : "SERVER";
      const secret = (fill: number): Buffer => Buffer.alloc(this.#algorithm.hashSize, fill + side);
      if (is13) this.#keys13(side, this.#logged(`${name}_HANDSHAKE_TRAFFIC_SECRET`, secret(1)));
      else this.#keys12(side, this.#logged("CLIENT_RANDOM", Buffer.alloc(48, 9)));
      this.send(side, record(20, hex("01"))).say(side, message(20, Buffer.alloc(12)), 22);
      if (is13) this.#keys13(side, this.#logged(`${name}_TRAFFIC_SECRET_0`, secret(3)));
    }
    return this;
  }

  updateKey(side: SideIndex): this {
    this.say(side, message(24, hex("00")), 22);
    this.#keys13(side, this.#expand(this.#secrets[side]!, "traffic upd", this.#algorithm.hashSize));
    return this;
  }

  #logged(label: string, secret: Buffer): Buffer {
    this.keys.add(`${label} ${RANDOMS[0].toString("hex")} ${secret.toString("hex")}\n`);
    return secret;
  }

  #mac(key: Buffer, ...parts: Buffer[]): Buffer {
    return createHmac(this.#algorithm.hash, key)
      .update(join(...parts))
      .digest();
  }

  #expand(secret: Buffer, label: string, size: number): Buffer {
    return this.#mac(secret, uint(size, 2), sized(1, Buffer.from(`tls13 ${label}`)), hex("0001")).subarray(0, size);
  }

  #encrypt(key: Buffer, nonce: Buffer, header: Buffer, plain: Uint8Array): Buffer {
    const cipher = createCipheriv(this.#algorithm.cipher as "aes-128-gcm", key, nonce).setAAD(header);
    return join(cipher.update(plain), cipher.final(), cipher.getAuthTag());
  }

  #keys13(side: SideIndex, secret: Buffer): void {
    const key = this.#expand(secret, "key", this.#algorithm.keySize);
    const iv = this.#expand(secret, "iv", 12);
    let sequence = 0;
    this.#secrets[side] = secret;
    this.#seal[side] = (type, content) => {
      const plain = join(content, uint(type, 1), Buffer.alloc(sequence % 3));
      const header = join(hex("170303"), uint(plain.length + 16, 2));
      return join(header, this.#encrypt(key, xor(iv, sequence++), header, plain));
    };
  }

  /** @source RFC 5246, 5 and 6.3 */
  #keys12(side: SideIndex, master: Buffer): void {
    const { cipher, keySize } = this.#algorithm;
    const seed = join(Buffer.from("key expansion"), RANDOMS[1], RANDOMS[0]);
    let link = seed;
    const block = join(
      ...[1, 2, 3].map(() => {
        link = this.#mac(master, link);
        return this.#mac(master, link, seed);
      }),
    );
    const isGcm = cipher.endsWith("gcm");
    const ivSize = isGcm ? 4 : 12;
    const key = block.subarray(side * keySize, (side + 1) * keySize);
    const iv = block.subarray(2 * keySize + side * ivSize, 2 * keySize + (side + 1) * ivSize);
    let sequence = 0;
    this.#seal[side] = (type, content) => {
      const explicit = isGcm ? uint(5000 + sequence, 8) : hex("");
      const nonce = isGcm ? join(iv, explicit) : xor(iv, sequence);
      const header = join(uint(sequence++, 8), uint(type, 1), hex("0303"), uint(content.length, 2));
      return record(type, join(explicit, this.#encrypt(key, nonce, header, content)));
    };
  }
}

function xor(iv: Buffer, sequence: number): Buffer {
  const nonce = Buffer.from(iv);
  nonce.writeBigUInt64BE(iv.readBigUInt64BE(4) ^ BigInt(sequence), 4);
  return nonce;
}

const open13 = (): Wire => new Wire().handshake(0x1301);
const asGot = (side: SideIndex, bytes: Buffer): string => `${side} ${bytes.toString("latin1")}`;

describe("records", () => {
  // From IANA's list of TLS cipher suites.
  const SUITES: Record<Algorithm, number[]> = {
    aes128: [0x1301, 0x009c, 0x009e, 0x00a2, 0xc02b, 0xc02f],
    aes256: [0x1302, 0x009d, 0x009f, 0x00a3, 0xc02c, 0xc030],
    chacha: [0x1303, 0xcca8, 0xcca9, 0xccaa],
  };
  const cases = Object.entries(SUITES).flatMap(([name, ids]) => ids.map((id) => [id, name as Algorithm] as const));

  test.each(cases)("suite %i (%s) is read beyond 256 records of each side", (suite, algorithm) => {
    const wire = new Wire(algorithm).handshake(suite);
    const sent = Array.from({ length: 600 }, (_, i) => [(i % 2) as SideIndex, `${i}`.padEnd(i, ".")] as const);
    for (const [side, text] of sent) wire.say(side, text);
    expect(wire.end().problem).toBeUndefined();
    expect(wire.got).toEqual(sent.map((pair) => pair.join(" ")));
  });

  test("a key can be updated several times", () => {
    const wire = new Wire("aes256").handshake(0x1302);
    wire.say(0, "a").updateKey(0).say(0, "b").say(1, "c").updateKey(0).say(0, "d");
    expect([wire.end().problem, wire.got]).toEqual([undefined, ["0 a", "0 b", "1 c", "0 d"]]);
  });

  test("a record can come byte by byte, and an empty one is skipped", () => {
    const wire = open13();
    for (const byte of join(wire.sealed(0, ""), wire.sealed(0, "abc"))) wire.send(0, Uint8Array.of(byte));
    expect([wire.end().problem, wire.got]).toEqual([undefined, ["0 abc"]]);
  });

  test("all bytes except the data count as kept", () => {
    const before = open13().end().keptBytes;
    // The header, the type and the tag.
    expect(open13().say(0, "abc").end().keptBytes - before).toBe(5 + 1 + 16);
  });

  test.each<[string, (wire: Wire) => Buffer]>([
    ["a record is too short", () => record(23, Buffer.alloc(15))],
    ["the key is wrong, or a record is damaged", () => record(23, Buffer.alloc(16))],
    ["the key is wrong, or a record is damaged", () => record(23, Buffer.alloc(18_432))],
    ["expected a length of at most 18432, got 18433", () => record(23, Buffer.alloc(18_433))],
    ["a record has no type", (wire) => wire.sealed(0, "", 0)],
    ["unexpected record of type 24", (wire) => wire.sealed(0, "x", 24)],
    ["expected a length of at most 262144, got 262145", (wire) => wire.sealed(0, hex("0b040001"), 22)],
  ])("reading stops with %j, and the broker isn't blamed for the rest", (reason, bytesOf) => {
    const wire = open13().say(1, "before");
    const bytes = bytesOf(wire);
    expect(wire.send(0, bytes).say(1, "after").end({ by: 1 }).problem).toBe(`TLS 1.3, ${reason}`);
    expect(wire.got).toEqual(["1 before"]);
    expect(wire.ends).toEqual([
      { how: "capture-ended", by: undefined, time: 1, isRefused: false, isOneWay: false, isHangUp: false },
    ]);
  });

  test("a handshake message can have 256 KiB", () => {
    expect(open13().say(0, hex("0b040000"), 22).end().problem).toBeUndefined();
  });
});

describe("the handshake", () => {
  test.each([
    ["Kafka", 0, hex("00000016")],
    ["a broker that speaks first", 1, clientHello()],
  ] as const)("%s passes as it is", (_, side, bytes) => {
    const wire = new Wire().send(side, bytes).send(0, clientHello());
    expect(wire.end()).toEqual({ problem: undefined, keptBytes: 0 });
    expect(wire.got).toEqual([asGot(side, bytes), asGot(0, clientHello())]);
  });

  test.each([
    [0x304, 0x1301, "", "TLS 1.3 for k-1.example, no keys"],
    [0x304, 0x1301, "X", "TLS 1.3 for k-1.example, the key log has no SERVER_HANDSHAKE_TRAFFIC_SECRET for it"],
    [0x303, 0xc02f, "X", "TLS 1.2 for k-1.example, the key log has no CLIENT_RANDOM for it"],
    [0x301, 0xc013, "X", "TLS 1.0 for k-1.example, expected AES-GCM or ChaCha20, got cipher suite 0xc013"],
    [0x300, 0xc02f, "", "TLS for k-1.example, no keys"],
    [0x303, 0xc02f, "", "TLS 1.2 for k-1.example, no keys"],
  ])(
    "version %i, suite %i and the label %j: the next reader gets all bytes, and %j",
    (version, suite, label, problem) => {
      const wire = new Wire();
      wire.keys.add(`${label} ${"0a".repeat(32)} ${"00".repeat(32)}`);
      const hello = clientHello("k-1.example");
      const reply = join(serverHello(suite, version), record(20, hex("01")), record(23, Buffer.alloc(20)));
      expect(wire.send(0, hello).send(1, reply).send(0, hex("41")).end()).toEqual({
        problem,
        keptBytes: 0,
        protocols: [],
      });
      expect([wire.got, wire.ends.length]).toEqual([[asGot(0, hello), asGot(1, reply), "0 A"], 1]);
    },
  );

  test("a server name loses what a terminal could obey, and has at most 255 characters", () => {
    const { problem } = new Wire().send(0, clientHello("a\u001b[ ".padEnd(300, "b"))).end();
    expect(problem).toBe(`TLS for ${"a???".padEnd(255, "b")}, the handshake is incomplete`);
  });

  test("data without encryption isn't taken for decrypted", () => {
    const wire = new Wire()
      .send(0, clientHello())
      .send(0, record(20, hex("01")))
      .send(0, record(23, hex("41")));
    expect(wire.end().problem).toBe("TLS, unexpected record of type 23");
  });

  test.each([
    [0, "the handshake is incomplete"],
    [1, "the handshake is too long"],
  ])("1 MiB and %i bytes, with 256 for each packet: %s", (more, reason) => {
    const wire = new Wire().send(0, clientHello());
    const certificate = (size: number): Buffer => record(22, message(11, Buffer.alloc(size - 256 - 9)));
    for (let i = 0; i < 63; i++) wire.send(1, certificate(16_384));
    wire.send(1, certificate(16_384 - 256 - clientHello().length + more));
    expect(wire.end().problem).toBe(`TLS, ${reason}`);
  });

  test("its bytes count as held until a key fits, and so does an incomplete record", () => {
    const wire = new Wire();
    const large = record(22, message(11, Buffer.alloc(10_000)));
    wire.send(0, large);
    expect(Math.floor(wire.reader.heldBytes / 10_000)).toBe(1);
    wire.handshake(0x1301).say(0, "a");
    expect(Math.floor(wire.reader.heldBytes / 10_000)).toBe(0);
    wire.send(0, wire.sealed(0, Buffer.alloc(10_000)).subarray(0, -1));
    expect(Math.floor(wire.reader.heldBytes / 10_000)).toBe(1);
  });
});

describe("alerts", () => {
  // From RFC 8446, section 6.
  const NAMES = `unexpected_message(10) bad_record_mac(20) handshake_failure(40) bad_certificate(42)
    unsupported_certificate(43) certificate_revoked(44) certificate_expired(45) certificate_unknown(46)
    illegal_parameter(47) unknown_ca(48) access_denied(49) decode_error(50) decrypt_error(51) protocol_version(70)
    insufficient_security(71) internal_error(80) unrecognized_name(112) certificate_required(116) 200(200)`;

  test.each([...NAMES.matchAll(/(\w+)\((\d+)\)/g)].map(([, name, code]) => [Number(code), name!] as const))(
    "alert %i is %s",
    (code, name) => {
      const wire = new Wire().send(0, clientHello()).send(1, record(21, Uint8Array.of(2, code)));
      expect(wire.end().problem).toBe(`TLS, the broker sent the alert ${name}`);
      expect(wire.ends.map(({ tlsAlert }) => tlsAlert)).toEqual([{ by: 1, name }]);
    },
  );

  test.each([0, 90])("alert %i only ends the connection", (code) => {
    const wire = open13().say(0, Uint8Array.of(1, code), 21).say(1, "late");
    expect([wire.end().problem, wire.got, wire.ends[0]!.how]).toEqual([undefined, ["1 late"], "closed"]);
  });

  test.each([
    [[0], { by: 1, name: "certificate_required" }],
    [[1, 0], undefined],
  ] as const)("after data from the sides %j, the handshake counts as refused with %j", (sides, alert) => {
    const wire = open13();
    for (const side of sides) wire.say(side, "data");
    expect(wire.say(1, Uint8Array.of(2, 116), 21).end().alert).toEqual(alert);
    expect(wire.ends.map(({ tlsAlert }) => tlsAlert)).toEqual([alert]);
  });
});

describe("gaps and ends", () => {
  test("after a gap at the start, nothing is decrypted", () => {
    const wire = new Wire();
    wire.reader.gap(0, 9, 1);
    expect(wire.send(0, clientHello()).end().problem).toBeUndefined();
    expect(wire.got).toEqual(["0 gap of 9", asGot(0, clientHello())]);
  });

  test("a gap in the handshake comes after the bytes that were held", () => {
    const wire = new Wire().send(0, clientHello());
    wire.reader.gap(1, 9, 1);
    expect(wire.end().problem).toBe("TLS, the capture lacks a record");
    expect(wire.got).toEqual([asGot(0, clientHello()), "1 gap of 9"]);
  });

  test("a gap in the data is reported once, and ends the reading", () => {
    const wire = open13().say(0, "a");
    wire.reader.gap(1, 9, 1);
    wire.reader.gap(1, 8, 1);
    expect(wire.say(0, "b").end().problem).toBe("TLS 1.3, the capture lacks a record");
    expect([wire.got, wire.ends.length]).toEqual([["0 a", "1 gap of 9"], 1]);
  });

  const INSIDE = "TLS 1.3, the connection ends inside a record";

  test.each([
    [{ how: "capture-ended", isHangUp: false }, undefined],
    [{ isHangUp: true }, undefined],
    [{ isHangUp: false }, INSIDE],
  ] as const)("an incomplete record and the end %j: %s", (ending, problem) => {
    const wire = open13();
    expect(wire.send(1, wire.sealed(1, "abc").subarray(0, -1)).end(ending).problem).toBe(problem);
  });

  test.each([0, 20, 21, 22, 23])("a wrong length is noticed in front of a record of type %i, or of the end", (type) => {
    const wire = open13();
    const wrong = wire.sealed(1, "abc").fill(1, 3, 4);
    wire.send(1, type === 0 ? wrong : join(wrong, record(type, hex("01"))));
    expect(wire.end().problem).toBe(INSIDE);
  });
});

describe("the key log", () => {
  const random = "0a".repeat(32);
  const secret = "Cd".repeat(32);

  test.each<[string, string | Uint8Array, number | undefined]>([
    ["a comment, spaces and CRLF", `# keys\r\n \tLABEL ${random.toUpperCase()} ${secret} \r\n`, 32],
    ["UTF-16", Buffer.from(`\uFEFFLABEL ${random} ${secret}\r\n`, "utf16le"), 32],
    ["a byte order mark", `\uFEFFLABEL ${random} ${secret}`, 32],
    ["a secret of 31 bytes", `LABEL ${random} ${"cd".repeat(31)}`, undefined],
    ["a secret of 48 bytes", `LABEL ${random} ${"cd".repeat(48)}`, 48],
    ["a secret of 49 bytes", `LABEL ${random} ${"cd".repeat(49)}`, undefined],
    ["a line that is commented out", `# LABEL ${random} ${secret}`, undefined],
  ])("with %s", (_, log, size) => {
    const keys = new KeyLog();
    keys.add(log);
    expect(keys.find("LABEL", RANDOMS[0])).toEqual(size && new Uint8Array(size).fill(0xcd));
    expect(keys.isEmpty).toBe(size === undefined);
  });

  test("all logs together can have 16 MiB", () => {
    const keys = new KeyLog();
    for (let i = 0; i < 2; i++) keys.add("#".repeat(2 ** 23));
    expect(() => keys.add("#")).toThrow("expected at most 16777216 bytes of TLS keys, got 16777217");
  });
});
