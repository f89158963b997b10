import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster } from "../../kafka/cluster.ts";

/** `privateCa` has a certificate that only `ca.pem` vouches for. `mutual` has `public.pem`, and requires the client's. */
export type TlsListener = "privateCa" | "mutual";

/** A broker that a client only reaches if its certificate settings work. The files that they name are in `directory`. */
export class TlsBroker implements AsyncDisposable {
  readonly cluster = new Cluster();
  readonly directory = this.cluster.directory;

  address(listener: TlsListener): string {
    // A node has no port to spare, so the listener named SASL speaks TLS here.
    return this.cluster.address(listener === "mutual" ? "tls" : "sasl");
  }

  async start(): Promise<void> {
    const path = (file: string) => join(this.directory, file);
    for (const name of ["ca", "client", "public"]) this.#certify(name);
    this.#openssl("pkcs12 -export -in public.pem -inkey public.key -out public.p12 -passout pass:changeit");
    this.#openssl("pkcs12 -export -in client.pem -inkey client.key -out client.p12 -passout pass:alice-secret");
    writeFileSync(path("server.pem"), `${readFileSync(path("ca.key"))}${readFileSync(path("ca.pem"))}`);
    await this.cluster.start(1, [
      "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SSL,TLS:SSL",
      "listener.name.sasl.ssl.keystore.type=PEM",
      `listener.name.sasl.ssl.keystore.location=${path("server.pem")}`,
      `listener.name.tls.ssl.keystore.location=${path("public.p12")}`,
      "listener.name.tls.ssl.client.auth=required",
      "listener.name.tls.ssl.truststore.type=PEM",
      `listener.name.tls.ssl.truststore.location=${path("client.pem")}`,
    ]);
  }

  /** Writes the self-signed certificate NAME.pem, and NAME.key. */
  #certify(name: string): void {
    const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${name}.key`;
    this.#openssl(`req -x509 ${key} -subj /CN=${name} -addext subjectAltName=IP:127.0.0.1 -out ${name}.pem`);
  }

  #openssl(line: string): void {
    execFileSync("openssl", line.split(" "), { cwd: this.directory, stdio: "pipe" });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.cluster[Symbol.asyncDispose]();
  }
}
