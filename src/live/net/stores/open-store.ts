import { KwireError } from "../../../core/error/index.ts";
import { readJks } from "./jks.ts";
import { type Identity, type KeyStore, WrongPassword } from "./key-store.ts";
import { readPkcs12 } from "./pkcs12.ts";

/** The first bytes of each format, in hex. PKCS #12 is a sequence that begins with the version 3. */
const JKS = /^feedfeed/;
const JCEKS = /^cececece/;
const PKCS12 = /^30(?:[0-7].|80|81..|82.{4}|83.{6}|84.{8})020103/;

const CONVERT = "keytool -importkeystore -srckeystore STORE -destkeystore new.p12 -deststoretype PKCS12";

/** Whether a file is a store of Java or PKCS #12, whatever its name and its declared type are. */
export function isStore(bytes: Uint8Array): boolean {
  return [JKS, JCEKS, PKCS12].some((format) => format.test(headOf(bytes)));
}

/**
 * Returns the certificates that Java trusts with this store, as PEM text.
 * @throws KwireError
 */
export function trustOfStore(bytes: Uint8Array, password: string | undefined): string {
  const { trusted } = withClearErrors(() => openStore(bytes, password));
  if (trusted.length > 0) return trusted.join("");
  throw new KwireError("expected a trusted certificate in the store, got none", {
    code: "file",
    hint: "Add one with: keytool -importcert -keystore STORE -alias ca -file ca.pem",
  });
}

/**
 * Returns the one private key of a store, with its chain. Returns undefined if the store has no key.
 * @param keyPassword tried before the store's password
 * @throws KwireError
 */
export function identityOfStore(
  bytes: Uint8Array,
  password: string | undefined,
  keyPassword?: string,
): Identity | undefined {
  const { keys } = withClearErrors(() => openStore(bytes, password));
  if (keys.length === 0) return undefined;
  // Java chooses a key during the handshake, and Node can't. A guess could log in as another user.
  if (keys.length > 1)
    throw new KwireError(`expected one private key in the store, got ${keys.length}`, {
      code: "file",
      hint: `Copy one to a new store with: ${CONVERT} -srcalias ALIAS`,
    });
  const unlock = (secret = ""): Identity => withClearErrors(() => keys[0]!(secret));
  try {
    return unlock(keyPassword ?? password);
  } catch (error) {
    if (keyPassword === undefined || !(error instanceof WrongPassword)) throw error;
    return unlock(password);
  }
}

function headOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.subarray(0, 12)).toString("hex");
}

function openStore(bytes: Uint8Array, password: string | undefined): KeyStore {
  if (JCEKS.test(headOf(bytes)))
    throw new KwireError("expected a JKS or PKCS #12 store, got JCEKS", {
      code: "file",
      hint: `Convert it with: ${CONVERT}`,
    });
  return JKS.test(headOf(bytes)) ? readJks(bytes, password) : readPkcs12(bytes, password);
}

function withClearErrors<Result>(read: () => Result): Result {
  try {
    return read();
  } catch (cause) {
    const isMissingPackage = (cause as NodeJS.ErrnoException).code === "MODULE_NOT_FOUND";
    if (cause instanceof KwireError || isMissingPackage) throw cause;
    throw new KwireError("the store is damaged, or uses an algorithm that kwire doesn't have", {
      code: "file",
      hint: `If Java reads it, convert it with: ${CONVERT}`,
      cause,
    });
  }
}
