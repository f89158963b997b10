import { execFileSync } from "node:child_process";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster } from "../../kafka/cluster.ts";
import { createUsers, passwordOf, USERS, type User } from "./users.ts";

export const NODES = [1, 2, 3];

/**
 * Three brokers with SASL_SSL, ACLs and the request log. Node 1 is the only controller, and node 3 has two log folders.
 * The plaintext listener stays open for the tests' own clients, which are super users there.
 */
export class SecuredCluster extends Cluster {
  constructor() {
    super({ KAFKA_REQUEST_LOG: "1" });
  }

  /** The second log folder of node 3. */
  get secondFolder(): string {
    return join(this.directory, "3/more-data");
  }

  /** Starts the brokers, creates the users, and writes USER.properties for each. */
  async startAll(): Promise<void> {
    this.#certify();
    await this.start(1, this.#settings());
    await createUsers(this.address());
    const folders = [`log.dirs=${join(this.directory, "3/data")},${this.secondFolder}`];
    await Promise.all([
      this.start(2, [...this.#settings(), ...this.#listeners(2)]),
      this.start(3, [...this.#settings(), ...this.#listeners(3), ...folders]),
    ]);
    for (const user of USERS) this.writeConfig(user, user);
  }

  /** Returns the path of a user's client.properties. */
  configOf(user: User): string {
    return join(this.directory, `${user}.properties`);
  }

  /** Writes NAME.properties, and returns its path. */
  writeConfig(name: string, user: User, { password = passwordOf(user), nodes = NODES } = {}): string {
    const file = join(this.directory, `${name}.properties`);
    const login = `org.apache.kafka.common.security.scram.ScramLoginModule required username="${user}" password="${password}";`;
    const lines = [
      `bootstrap.servers=${nodes.map((node) => this.address("sasl", node))}`,
      "security.protocol=SASL_SSL",
      "sasl.mechanism=SCRAM-SHA-512",
      `sasl.jaas.config=${login}`,
      "ssl.truststore.type=PEM",
      `ssl.truststore.location=${join(this.directory, "ca.pem")}`,
    ];
    writeFileSync(file, `${lines.join("\n")}\n`);
    return file;
  }

  /** Puts a file in the place of the second log folder. The broker notices that at its next checkpoint. */
  breakSecondFolder(): void {
    renameSync(this.secondFolder, `${this.secondFolder}.gone`);
    writeFileSync(this.secondFolder, "");
  }

  #settings(): string[] {
    return [
      "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SASL_SSL,TLS:SSL",
      "sasl.enabled.mechanisms=SCRAM-SHA-512",
      "listener.name.sasl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;",
      "listener.name.sasl.ssl.keystore.type=PEM",
      `listener.name.sasl.ssl.keystore.location=${join(this.directory, "keystore.pem")}`,
      "allow.everyone.if.no.acl.found=false",
      "auto.create.topics.enable=true",
      "default.replication.factor=3",
      "offsets.topic.replication.factor=3",
      "transaction.state.log.replication.factor=3",
      "share.coordinator.state.topic.replication.factor=3",
      "transaction.max.timeout.ms=3600000",
      // With the check, no transaction can hang.
      "transaction.partition.verification.enable=false",
      "replica.high.watermark.checkpoint.interval.ms=1000",
    ];
  }

  #listeners(node: number): string[] {
    const listeners = `PLAINTEXT://${this.address("plain", node)},SASL://${this.address("sasl", node)}`;
    return [`listeners=${listeners}`, `advertised.listeners=${listeners}`];
  }

  /** Writes ca.pem, and keystore.pem with a certificate that it has signed. */
  #certify(): void {
    const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365";
    const leaf = "-addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE";
    for (const line of [
      `${request} -subj /CN=private-ca -keyout ca.key -out ca.pem`,
      `${request} -subj /CN=broker -keyout broker.key -out broker.pem -CA ca.pem -CAkey ca.key ${leaf}`,
    ])
      execFileSync("openssl", line.split(" "), { cwd: this.directory, stdio: "pipe" });
    const parts = ["broker.key", "broker.pem"].map((file) => readFileSync(join(this.directory, file), "utf8"));
    writeFileSync(join(this.directory, "keystore.pem"), parts.join(""));
  }
}
