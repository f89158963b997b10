/** Usual and unusual SASL messages, with what Kafka 4.4 does about each. */
import { createHash, createHmac, pbkdf2Sync } from "node:crypto";

/** A message, or a function that writes it from the server's last one. */
export type Message = string | ((challenge: string) => string);
/** Kafka refuses a row with a `situation`, which explains its log. The error is SASL_AUTHENTICATION_FAILED by default. */
type Row = [name: string, messages: Message[], situation?: string, error?: "closed"];

/** Returns both messages of a SCRAM-SHA-256 login. The proof covers them as they are sent. */
export function scramMessages({
  header = "n,,",
  first = "n=alice,r=abc",
  final = (nonce: string) => `c=biws,r=${nonce}`,
  password = "alice-secret",
  encodeProof = (proof: Buffer) => proof.toString("base64"),
} = {}): Message[] {
  const writeFinal = (challenge: string): string => {
    const [nonce, salt, iterations] = challenge.split(",").map((attribute) => attribute.slice(2));
    const salted = pbkdf2Sync(password, Buffer.from(salt!, "base64"), Number(iterations), 32, "sha256");
    const clientKey = createHmac("sha256", salted).update("Client Key").digest();
    const storedKey = createHash("sha256").update(clientKey).digest();
    const signature = createHmac("sha256", storedKey)
      .update(`${first},${challenge},${final(nonce!)}`)
      .digest();
    return `${final(nonce!)},p=${encodeProof(Buffer.from(clientKey.map((byte, i) => byte ^ signature[i]!)))}`;
  };
  return [header + first, writeFinal];
}

function unsecuredToken(claims: object = {}, alg = "none"): string {
  const parts = [{ alg }, { sub: "alice", iat: 1_700_000_000, exp: 4_000_000_000, ...claims }];
  return `${parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".")}.`;
}

const AUTH = `auth=Bearer ${unsecuredToken()}`;
/** The broker first returns its error as a challenge. The login fails when the client confirms it with 0x01. */
const rejectedToken = (token: string): Message[] => [`n,,\x01auth=Bearer ${token}\x01\x01`, "\x01"];

const ROWS: Record<string, Row[]> = {
  PLAIN: [
    ["no authorization ID", ["\0alice\0alice-secret"]],
    ["the user as the authorization ID", ["alice\0alice\0alice-secret"]],
    ["another authorization ID", ["bob\0alice\0alice-secret"], "authorization-id-differs"],
    ["no first separator", ["alice\0alice-secret"], "plain-malformed"],
    ["a separator at the end", ["\0alice\0alice-secret\0"], "plain-malformed"],
    ["base64", [btoa("\0alice\0alice-secret")], "plain-malformed"],
    ["an empty user", ["\0\0alice-secret"], "plain-part-empty"],
    ["an empty password", ["\0alice\0"], "plain-part-empty"],
    ["a wrong password", ["\0alice\0wrong"], "auth-failed"],
  ],
  "SCRAM-SHA-256": [
    ["the usual messages", scramMessages()],
    [
      "the user as the authorization ID",
      scramMessages({ header: "n,a=alice,", final: (nonce) => `c=${btoa("n,a=alice,")},r=${nonce}` }),
    ],
    ["an unknown extension", scramMessages({ first: "n=alice,r=abc,x=1" })],
    ["a c= that differs from the header", scramMessages({ final: (nonce) => `c=eSws,r=${nonce}` })],
    ["another authorization ID", ["n,a=bob,n=alice,r=abc"], "authorization-id-differs"],
    ["no header", ["n=alice,r=abc"], "auth-failed"],
    ["the header y", ["y,,n=alice,r=abc"], "auth-failed"],
    ["channel binding", ["p=tls-server-end-point,,n=alice,r=abc"], "auth-failed"],
    ["a space in the nonce", ["n,,n=alice,r=a c"], "auth-failed"],
    ["an unknown user", ["n,,n=nobody,r=abc"], "auth-failed"],
    ["an extension in the final message", scramMessages({ final: (nonce) => `c=biws,r=${nonce},x=1` }), "auth-failed"],
    ["the client's nonce twice", scramMessages({ final: (nonce) => `c=biws,r=abc${nonce}` }), "auth-failed"],
    ["only the client's nonce", scramMessages({ final: () => "c=biws,r=abc" }), "auth-failed"],
    ["a proof without padding", scramMessages({ encodeProof: (proof) => proof.toString("base64url") }), "auth-failed"],
    ["a wrong password", scramMessages({ password: "wrong" }), "auth-failed"],
  ],
  OAUTHBEARER: [
    ["the usual message", [`n,,\x01${AUTH}\x01\x01`]],
    ["the subject as the authorization ID", [`n,a=alice,\x01${AUTH}\x01\x01`]],
    ["extensions", [`n,,\x01host=a\x01${AUTH}\x01traceId=1\x01\x01`]],
    ["the scheme in lower case", [`n,,\x01${AUTH.replace("Bearer", "bearer")}\x01\x01`]],
    ["a token without iat", [`n,,\x01auth=Bearer ${unsecuredToken({ iat: undefined })}\x01\x01`]],
    ["another authorization ID", [`n,a=bob,\x01${AUTH}\x01\x01`], "authorization-id-differs"],
    ["only the token", [unsecuredToken()], "auth-failed"],
    ["the header y", [`y,,\x01${AUTH}\x01\x01`], "auth-failed"],
    ["one separator at the end", [`n,,\x01${AUTH}\x01`], "auth-failed"],
    ["an underscore in a key", [`n,,\x01${AUTH}\x01trace_id=1\x01\x01`], "auth-failed"],
    ["a digit in a key", [`n,,\x01${AUTH}\x01key1=1\x01\x01`], "auth-failed"],
    ["an empty value", [`n,,\x01${AUTH}\x01traceId=\x01\x01`], "auth-failed"],
    ["no auth key", ["n,,\x01host=a\x01\x01"], "auth-failed"],
    ["no scheme", [`n,,\x01auth=${unsecuredToken()}\x01\x01`], "auth-failed"],
    ["another scheme", [`n,,\x01${AUTH.replace("Bearer", "Basic")}\x01\x01`], "oauthbearer-malformed", "closed"],
    ["a line break after the token", [`n,,\x01${AUTH}\n\x01\x01`], "auth-failed"],
    ["an expired token", rejectedToken(unsecuredToken({ exp: 1_700_000_001 })), "token-rejected"],
    ["a token without exp", rejectedToken(unsecuredToken({ exp: undefined })), "token-rejected"],
    ["a token without sub", rejectedToken(unsecuredToken({ sub: undefined })), "token-rejected"],
    ["a token without its last dot", rejectedToken(unsecuredToken().slice(0, -1)), "token-rejected"],
    ["a signed token", rejectedToken(`${unsecuredToken({}, "HS256")}c2ln`), "token-rejected"],
  ],
};

/** Logins for the accounts of broker.sh. OAUTHBEARER has Kafka's default validator, which takes unsecured tokens. */
export const LOGIN_CASES = Object.entries(ROWS).flatMap(([mechanism, rows]) =>
  rows.map(([name, messages, situation, error = situation ? "SASL_AUTHENTICATION_FAILED" : "NONE"]) => ({
    mechanism,
    name,
    messages,
    situation,
    error,
  })),
);
