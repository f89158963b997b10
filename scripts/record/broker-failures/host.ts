import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";

/** The key store of the TLS listener. Its certificate is self-signed. */
export const KEYSTORE = resolve("broker.p12");
/** The logging configuration. Its format and its level are those of Kafka's distribution. */
export const LOG4J_FILE = resolve("log4j2.properties");

const LOG4J = `appender.out.type = Console
appender.out.name = out
appender.out.layout.type = PatternLayout
appender.out.layout.pattern = [%d] %p %m (%c)%n
rootLogger.level = INFO
rootLogger.appenderRef.out.ref = out
`;

/** Sets up the loopback network, the host names and the files that all brokers share. Only call it in new namespaces. */
export function setUpHost(): void {
  writeFileSync("hosts", "127.0.0.1 localhost\n127.0.0.1 broker-1\n127.0.0.1 broker-2\n");
  writeFileSync(LOG4J_FILE, LOG4J);
  const commands = [
    "ip link set lo up",
    "hostname broker-1",
    "mount --bind hosts /etc/hosts",
    "keytool -genkeypair -keyalg EC -dname CN=broker-1 -keystore broker.p12 -storepass changeit",
  ];
  for (const line of commands) run(line.split(" "));
}

/** Lets a process open only a few more files and sockets. */
export function limitOpenFiles(pid: number, spareCount: number): void {
  const openCount = readdirSync(`/proc/${pid}/fd`).length;
  run(["prlimit", `--pid=${pid}`, `--nofile=${openCount + spareCount}`]);
}

/** Creates a directory with room for 4 MB. */
export function mountSmallDisk(directory: string): void {
  mkdirSync(directory);
  run(["mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", directory]);
}

function run([program, ...args]: readonly string[]): void {
  execFileSync(program!, args, { stdio: "pipe" });
}
