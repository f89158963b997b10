import { createHash, createHmac, pbkdf2Sync } from "node:crypto";
import type { StructValue } from "../../../../src/core/layout/index.ts";
import { encodeUtf8 } from "../../../../src/core/wire/index.ts";
import { exercise } from "../exercise/exercise.ts";
import { chapter, code, codes, type Guide, python, section, talk, text } from "../guide.ts";
import { type Message, plainBytes, request, response } from "../message.ts";
import { clientId } from "../orders.ts";

const password = "alice-secret";
const handshake = (correlationId: number, mechanism: string): Message =>
  request("SaslHandshake", 1, { correlationId, clientId }, { mechanism });
const shaken = response("SaslHandshake", 1, 1, { mechanisms: ["PLAIN", "SCRAM-SHA-512", "SCRAM-SHA-256"] });
const login = (correlationId: number, token: string): Message =>
  request("SaslAuthenticate", 2, { correlationId, clientId }, { authBytes: encodeUtf8(token) });
const reply = (correlationId: number, token: string, more: StructValue = {}): Message =>
  response("SaslAuthenticate", 2, correlationId, { errorMessage: "", authBytes: encodeUtf8(token), ...more });

/* SCRAM with the nonce and the salt that a broker sent. It accepted this proof. */
const clientNonce = "Wq3Ty8uHn0ZkV5sJb7RmXg";
const nonce = `${clientNonce}1cryinzutvogp34nnhkdnno5cj`;
const salt = "MWhzOTNiemtpdmo0Nm45ZTI4eXZwb2RqNHk=";
const first = `n=alice,r=${clientNonce}`;
const challenge = `r=${nonce},s=${salt},i=4096`;
const last = `c=biws,r=${nonce}`;
const authMessage = `${first},${challenge},${last}`;

const hmac = (key: Uint8Array, message: string): Buffer => createHmac("sha256", key).update(message).digest();
const salted = pbkdf2Sync(password, Buffer.from(salt, "base64"), 4096, 32, "sha256");
const clientKey = hmac(salted, "Client Key");
const storedKey = createHash("sha256").update(clientKey).digest();
const clientSignature = hmac(storedKey, authMessage);
const proof = Buffer.from(clientKey.map((byte, i) => byte ^ clientSignature[i]!));
const serverSignature = hmac(hmac(salted, "Server Key"), authMessage);

const talks = {
  hello: plainBytes(
    "160303 01b3 01 0001af 0303 525ae274e8",
    [
      ["size", 4, 369296129, "frame"],
      ["TLS", 12, "handshake"],
    ],
    { direction: "request", says: "start of a TLS ClientHello, 16 of 440 bytes" },
  ),
  alert: plainBytes(
    "15030300020250",
    [
      ["size", 4, 352518912, "frame"],
      ["alert", 3, "fatal, 80"],
    ],
    { direction: "response", says: "TLS alert, 7 bytes" },
  ),
  choose: handshake(1, "PLAIN"),
  chosen: shaken,
  plain: login(2, `\0alice\0${password}`),
  welcome: reply(2, "", { sessionLifetimeMs: 3600000n }),
  scram1: login(2, `n,,${first}`),
  scram2: reply(2, challenge),
  scram3: login(3, `${last},p=${proof.toString("base64")}`),
  scram4: reply(3, `v=${serverSignature.toString("base64")}`, { sessionLifetimeMs: 3600000n }),
  token: plainBytes(
    `00000013 00 ${Buffer.from(`alice\0${password}`).toString("hex")}`,
    [
      ["size", 4, 19, "frame"],
      ["authzid", 1, ""],
      ["user", 6, "alice"],
      ["password", 12, password],
    ],
    { direction: "request", says: "token without a header, 23 bytes" },
  ),
  empty: plainBytes("00000000", [["size", 4, 0, "frame"]], { direction: "response", says: "empty token, 4 bytes" }),
  refused: reply(2, "", { errorCode: 58, errorMessage: "Authentication failed: Invalid username or password" }),
};

const scram = `import hashlib, hmac

def scram_proof(password, salt, iterations, auth_message):
    salted_password = hashlib.pbkdf2_hmac("sha256", password, salt, iterations)
    client_key = hmac.digest(salted_password, b"Client Key", "sha256")
    stored_key = hashlib.sha256(client_key).digest()
    client_signature = hmac.digest(stored_key, auth_message, "sha256")
    return bytes(a ^ b for a, b in zip(client_key, client_signature))`;

/** The values on the way to the proof: 32 bytes in two lines each. */
const arithmetic = [
  ...Object.entries({ salted_password: salted, client_key: clientKey, stored_key: storedKey }),
  ["auth_message, without the line breaks", authMessage.replace(/,/g, ",\n  ")] as const,
  ...Object.entries({ client_signature: clientSignature, client_proof: proof }),
]
  .map(([name, value]) => `${name}\n  ${typeof value === "string" ? value : inTwoLines(value)}`)
  .join("\n\n");

function inTwoLines(bytes: Buffer): string {
  return [bytes.subarray(0, 16), bytes.subarray(16)]
    .map((half) => half.toString("hex").replace(/.{8}(?=.)/g, "$& "))
    .join("\n  ");
}

/** The reader logs in with TLS, PLAIN and SCRAM. */
export const authentication: Guide = {
  slug: "authentication",
  title: "Log in to Kafka, byte by byte: TLS, PLAIN and SCRAM",
  lead: [
    "Log in to a broker with a password: over TLS, with PLAIN or with SCRAM. You see every byte, and what a mistake looks like.",
  ],
  ends: ["You", "broker"],
  diagram: [
    {
      ends: ["You", "Broker"],
      lines: [
        ["tls", "TLS", "out"],
        ["choose", "SaslHandshake", "out"],
        ["chosen", "3 mechanisms", "in"],
        ["plain", "PLAIN", "out"],
        ["welcome", "welcome", "in"],
        ["scram1", "SCRAM: nonce", "out"],
        ["scram2", "salt", "in"],
        ["scram3", "proof", "out"],
        ["scram4", "signature", "in"],
        ["token", "old token", "out"],
        ["refused", "error 58", "in"],
        ["session", "log in again", "out"],
      ],
    },
  ],
  // biome-ignore format: a step is a line
  parts: [
    chapter("tls", "TLS comes first", "A port of a Kafka broker either speaks TLS from the first byte, or never. You can't switch later. On a TLS port, finish the TLS handshake, then send the same bytes as always. If only one side speaks TLS, you see one of these:"),
    talk("hello", "You speak TLS, the port doesn't", talks.hello, [
      [1, "Size?", "369,296,129", "The broker expects a request, so it reads the first four bytes as a size. That's over its limit of 100 MB. It closes the connection and sends nothing."],
      [1, "The rest", "", "A TLS handshake starts with `16 03`. Kafka never gets that far."],
    ]),
    talk("alert", "The port speaks TLS, you don't", talks.alert, [
      [1, "Size?", "352,518,912", "Your first request wasn't TLS. The broker sends a TLS alert and closes the connection. If your client takes it for a response, it waits for 352 MB."],
      [1, "Alert", "fatal, 80", "The last two bytes. `50` is 80, “internal error”."],
    ], { after: "A size around [369 million](gotchas/#size-tls) in the broker's log, or [352 million](gotchas/#size-tls-alert) in yours, means that one side has no TLS." }),
    chapter("mechanism", "Choose a mechanism", "Some ports need a login. Kafka calls it SASL. On such a port, you can send ApiVersions once. Then SaslHandshake says how you want to log in. After any other request, the broker closes the connection."),
    talk("choose", "“I have a password.”", talks.choose, [
      [5, "Size and header", "", "API key 17, version 1, correlation ID 1. There's no tag count, because this API isn't [flexible](guides/messages/#flexible)."],
      [1, "Mechanism", "PLAIN", "Two bytes of length, then the name. Use capitals."],
    ]),
    talk("chosen", "“Go ahead.”", talks.chosen, [
      [2, "Size and header", "", "Correlation ID 1."],
      [1, "Error", "0", "If you get 33, the broker doesn't support this mechanism. Connect again and choose one from the list."],
      [4, "Mechanisms", "3", "Everything that this port accepts."],
    ]),
    chapter("password", "PLAIN: send the password", "PLAIN takes one message. Anyone who can read the connection can read the password, so use it with TLS."),
    talk("plain", "“I'm alice.”", talks.plain, [
      [6, "Size and header", "", "API key 36, version 2, correlation ID 2. This one is flexible, so there's a tag count."],
      [1, "Size of the token", "19", "`14` is 20, minus one."],
      [1, "Act as", "none", "You could name another user here. Kafka only accepts your own name, or nothing. `00` ends the field."],
      [1, "User", "alice", "UTF-8, then `00`."],
      [1, "Password", password, "UTF-8, up to the end of the token."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    talk("welcome", "“Welcome.”", talks.welcome, [
      [3, "Size and header", "", "Correlation ID 2."],
      [2, "Error", "0", "You're logged in. The error message is empty."],
      [1, "Token", "none", "PLAIN has nothing more to say."],
      [1, "Session lifetime", "1 hour", "In milliseconds: the lower of `connections.max.reauth.ms`, if set, and a token's remaining life. 0 means no limit. [Log in again](#session) before it's over."],
      [1, "Tagged fields", "0", "The end. From now on, send any request you like."],
    ]),
    exercise("log-in", "Log in as somebody else", "Below is alice's request. Change it so that *bob* logs in with the password *tea*, with correlation ID {ID}.", login(300, "\0bob\0tea"), {
      given: talks.plain.traced.bytes,
      why: {
        authcid: "The user name, then 00.",
        password: "The password isn't followed by anything. The token ends with it.",
      },
      done: "Anybody who reads these bytes can log in as bob. That's why PLAIN needs TLS.",
    }),
    chapter("scram", "SCRAM: prove that you know it", "With SCRAM the password never leaves your machine. Choose SCRAM-SHA-256 in SaslHandshake. Then you and the broker exchange four messages, all of them text inside SaslAuthenticate."),
    talk("scram1", "“I'm alice. Here's a random text.”", talks.scram1, [
      [6, "Size and header", "", "As before."],
      [1, "Size of the token", String(`n,,${first}`.length), "`24` is 36, minus one."],
      [2, "Options", "none", "`n,,` means no channel binding, and no other user to act as."],
      [1, "User", "alice", "Write `=2C` for a comma and `=3D` for an equals sign."],
      [1, "Your nonce", "", "Random text without commas, new for every login."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    talk("scram2", "“Here's a longer one, and your salt.”", talks.scram2, [
      [3, "Size and header", "", "Correlation ID 2."],
      [2, "Error", "0", "The broker knows the user, but hasn't checked the password yet. An unknown user gets error 58 here."],
      [1, "Size of the token", String(challenge.length), ""],
      [1, "Nonce", "", "Yours, plus the broker's. If it doesn't start with yours, hang up."],
      [1, "Salt", "", "Base64. Decode it before you use it."],
      [1, "Iterations", "4096", "How often to hash the password."],
      [2, "The rest", "", "No session lifetime yet, and a tag count."],
    ]),
    chapter("proof", "Compute the proof", "AuthMessage is your first message without `n,,`, the broker's, and your next one without the proof, joined with commas. HMAC and PBKDF2 use SHA-256. Put this password, nonce and salt into your code, and compare each value.", python(scram), code(arithmetic)),
    talk("scram3", "“This proves it.”", talks.scram3, [
      [6, "Size and header", "", "Correlation ID 3."],
      [1, "Size of the token", String(last.length + 47), "Above 126, the size takes two bytes. It's a [varint](guides/messages/#varints)."],
      [1, "Options again", "biws", "That's `n,,` in Base64."],
      [1, "Nonce", "", "The long one, complete."],
      [1, "Proof", "", "ClientProof in Base64."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    talk("scram4", "“Right. And this proves that I know you.”", talks.scram4, [
      [3, "Size and header", "", "Correlation ID 3."],
      [2, "Error", "0", "The proof is right."],
      [1, "Size of the token", "46", ""],
      [1, "Signature", "", "Compute `HMAC(HMAC(SaltedPassword, \"Server Key\"), AuthMessage)` and compare. If it differs, this isn't your broker."],
      [2, "The rest", "", "The session lifetime and a tag count. You're logged in."],
    ], { after: "SCRAM-SHA-512 works the same way, with SHA-512 everywhere." }),
    chapter("v0", "Old clients: tokens without a header", "After SaslHandshake version 0, [tokens travel alone](gotchas/#sasl-raw): four bytes of size, then the token. Use version 1. You only need this if you read the traffic of old clients, or write a broker."),
    talk("token", "The token, alone", talks.token, [
      [1, "Size", "19", "No API key, no correlation ID."],
      [3, "Token", "", "The same bytes as in SaslAuthenticate."],
    ]),
    talk("empty", "An empty one comes back", talks.empty, [
      [1, "Size", "0", "An empty token: you're logged in. If the password is wrong, the broker just closes the connection."],
    ]),
    section("formats", "Each mechanism's rules", "The reference has the exact messages of [PLAIN](formats/plain/) and [SCRAM](formats/scram/). To log in with an OAuth token, see [OAUTHBEARER](formats/oauthbearer/)."),
    chapter("failure", "When it fails", "The broker responds after a short delay, then closes the connection. The same password won't work the second time, so don't retry. Show the message."),
    talk("refused", "“No.”", talks.refused, [
      [3, "Size and header", "", "Correlation ID 2."],
      [1, "Error", "58", "SASL_AUTHENTICATION_FAILED."],
      [1, "Error message", "", "It doesn't say whether the name or the password is wrong."],
      [3, "The rest", "", "An empty token, no session, no tags."],
    ]),
    section("failures", "Other ways to fail", "", codes([
      [33, "UNSUPPORTED_SASL_MECHANISM", "The port doesn't accept this mechanism. The response lists those that it does."],
      [34, "ILLEGAL_SASL_STATE", "You sent a SASL request at the wrong time, or to a port without SASL."],
      ["", "Closed, no response", "You sent another request before the login, or a wrong token after handshake version 0. Or one side has no TLS."],
    ])),
    chapter("session", "Stay logged in", "If the session lifetime isn't 0, log in again on the same connection before it's over: SaslHandshake, then SaslAuthenticate, with the same mechanism and user. Send nothing else until that's done. If you're late, the broker closes the connection at your next request.", text("The Java client logs in again after 85% to 95% of that time. The random part keeps a thousand clients from doing it at once.")),
    section("try", "Try it", "Choose a mechanism on a SASL port of your own, and read what it accepts:", code(`kwire encode SaslHandshake 1 --set mechanism=PLAIN --frame --binary |
  nc -w 1 localhost 9093 |
  kwire decode SaslHandshake 1 --response`)),
  ],
  connections: [
    [talks.choose, talks.chosen, talks.plain, talks.welcome],
    [handshake(1, "SCRAM-SHA-256"), shaken, talks.scram1, talks.scram2, talks.scram3, talks.scram4],
    [talks.choose, talks.chosen, login(2, "\0alice\0wrong"), talks.refused],
  ],
};
