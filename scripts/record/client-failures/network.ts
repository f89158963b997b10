// A private network, so that no DNS lookup and no packet leaves the machine.
import { execFileSync, spawnSync } from "node:child_process";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";

/** The address of `kafka.test` and `queue.test`. No other name under `.test` resolves. */
export const BROKER_IP = "192.0.2.10";
/** Packets to this address get no response. */
export const SILENT_IP = "192.0.2.99";
/** The port of a web server on `kafka.test`. */
export const HTTP_PORT = 8080;

const DNS_IP = "127.0.0.53";
const SYSTEM_FILES = {
  hosts: `127.0.0.1 localhost app-1\n${BROKER_IP} kafka.test\n${BROKER_IP} queue.test\n`,
  "resolv.conf": `nameserver ${DNS_IP}\n`,
  "nsswitch.conf": "passwd: files\ngroup: files\nhosts: files dns\n",
};
const IP_COMMANDS = [
  "link set lo up",
  "link add eth0 type veth peer name eth1",
  `address add ${BROKER_IP}/24 dev eth0`,
  "link set eth0 up",
  "link set eth1 up",
  // Without a hardware address, a client would get "No route to host" instead of a timeout.
  `neighbour add ${SILENT_IP} lladdr 02:00:00:00:00:99 dev eth0`,
];

/** Runs Node in new namespaces for the network, mounts, the host name and processes. Returns its exit code. */
export function runIsolated(args: readonly string[], directory: string): number {
  const flags = ["--map-root-user", "--net", "--mount", "--uts", "--pid", "--mount-proc", "--kill-child"];
  const env = { ...process.env, KWIRE_ISOLATED: "1" };
  const { status, error } = spawnSync("unshare", [...flags, process.execPath, ...args], {
    cwd: directory,
    env,
    stdio: "inherit",
  });
  if (error) throw error;
  return status ?? 1;
}

/** Tells whether {@link runIsolated} started this process. */
export function isIsolated(): boolean {
  return process.pid === 1 && process.env.KWIRE_ISOLATED === "1";
}

/** Sets up the addresses, the names and the web server. Only call it if {@link isIsolated}. */
export async function setUpNetwork(directory: string): Promise<void> {
  for (const command of IP_COMMANDS) execFileSync("ip", command.split(" "));
  execFileSync("hostname", ["app-1"]);
  for (const [name, text] of Object.entries(SYSTEM_FILES)) {
    writeFileSync(join(directory, name), text);
    execFileSync("mount", ["--bind", join(directory, name), `/etc/${name}`]);
  }
  const web = createServer((_, response) => response.end()).listen(HTTP_PORT, BROKER_IP);
  await Promise.all([once(web, "listening"), startNameServer()]);
}

/** Responds to each query that the name doesn't exist. */
async function startNameServer(): Promise<void> {
  const nameErrorFlags = 0x8183;
  const socket = createSocket("udp4");
  socket.on("message", (query, { port, address }) => {
    query.writeUInt16BE(nameErrorFlags, 2);
    socket.send(query, port, address);
  });
  await once(socket.bind(53, DNS_IP), "listening");
}
