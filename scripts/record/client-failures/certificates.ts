import { execFileSync } from "node:child_process";
import { copyFileSync } from "node:fs";
import { join } from "node:path";

/** The password of all key stores. */
export const STORE_PASSWORD = "changeit";

/** Writes `ca.pem`, and two key stores that it signed for `kafka.test`: `valid.p12` and `expired.p12`. */
export function writeCertificates(directory: string): void {
  const keytool = (store: string, words: string): unknown =>
    execFileSync("keytool", [...words.split(" "), "-keystore", store, "-storepass", STORE_PASSWORD], {
      cwd: directory,
      stdio: "pipe",
    });
  const newKey = "-genkeypair -keyalg EC -groupname secp256r1";
  keytool("ca.p12", `${newKey} -alias ca -dname CN=Example-CA -ext bc:c -startdate -3y -validity 3650`);
  keytool("ca.p12", "-exportcert -rfc -alias ca -file ca.pem");
  for (const [store, start] of Object.entries({ "valid.p12": "-1d", "expired.p12": "-100d" })) {
    copyFileSync(join(directory, "ca.p12"), join(directory, store));
    const subject = "-dname CN=kafka.test -ext san=dns:kafka.test";
    keytool(store, `${newKey} -alias broker -signer ca ${subject} -startdate ${start} -validity 90`);
    keytool(store, "-delete -alias ca");
  }
}
