import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** Makes a self-signed certificate for localhost and 127.0.0.1. */
export function makeCertificate(cwd: string): { cert: string; key: string; path: string } {
  const names = "-subj /CN=localhost -addext subjectAltName=DNS:localhost,IP:127.0.0.1";
  execFileSync("openssl", `req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem ${names}`.split(" "), {
    cwd,
    stdio: "pipe",
  });
  const path = join(cwd, "cert.pem");
  return { path, cert: readFileSync(path, "utf8"), key: readFileSync(join(cwd, "key.pem"), "utf8") };
}
