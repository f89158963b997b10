import { createHash, createHmac, pbkdf2Sync, randomBytes } from "node:crypto";

/** Kafka allows 4,096 to 16,384. Fewer would make the password easy to guess, and far more would block the process. */
const ITERATIONS = { min: 4096, max: 1_000_000 };

interface ScramLogin {
  mechanism: string;
  username: string;
  password: string;
  isDelegationToken?: boolean | undefined;
}

/**
 * Runs the client's side of SCRAM, and checks that the server knows the password too.
 * @param exchange sends a message and returns the server's
 * @source RFC 5802. Like Kafka, it doesn't normalize the password.
 */
export async function scram(
  { mechanism, username, password, isDelegationToken }: ScramLogin,
  exchange: (message: string) => Promise<string>,
  fail: (reason: string) => Error,
  nonce: string = randomBytes(18).toString("hex"),
): Promise<void> {
  const [hash, size] = mechanism.endsWith("512") ? ["sha512", 64] : ["sha256", 32];
  const hmac = (key: Buffer, text: string): Buffer => createHmac(hash, key).update(text).digest();
  const extension = isDelegationToken ? ",tokenauth=true" : "";
  const first = `n=${username.replaceAll("=", "=3D").replaceAll(",", "=2C")},r=${nonce}${extension}`;
  const challenge = await exchange(`n,,${first}`);
  const [, bothNonces, salt, count] = /^r=([^,]+),s=([^,]+),i=(\d+)/.exec(challenge) ?? [];
  if (!bothNonces?.startsWith(nonce)) throw fail("expected a SCRAM challenge with our nonce");
  const iterations = Number(count);
  if (iterations < ITERATIONS.min || iterations > ITERATIONS.max)
    throw fail(`expected ${ITERATIONS.min} to ${ITERATIONS.max} SCRAM iterations, got ${iterations}`);
  const salted = pbkdf2Sync(password, Buffer.from(salt!, "base64"), iterations, size, hash);
  const clientKey = hmac(salted, "Client Key");
  const last = `c=biws,r=${bothNonces}`;
  const signed = `${first},${challenge},${last}`;
  const signature = hmac(createHash(hash).update(clientKey).digest(), signed);
  const proof = Buffer.from(clientKey.map((byte, i) => byte ^ signature[i]!));
  const [verifier] = (await exchange(`${last},p=${proof.toString("base64")}`)).split(",");
  if (verifier !== `v=${hmac(hmac(salted, "Server Key"), signed).toString("base64")}`)
    throw fail("the broker's SCRAM signature is wrong, so it doesn't know the password");
}
