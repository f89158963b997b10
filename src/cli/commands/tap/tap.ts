import type { Command } from "commander";
import { counted } from "../../../core/error/index.ts";
import { startObservedTap } from "../../../live/index.ts";
import { BoundedMap } from "../../../traffic/analysis/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { createToken } from "../../server/guards.ts";
import { type LocalServer, startLocalServer } from "../../server/local-server.ts";
import { parsePort } from "../../server/parse-port.ts";
import { controlListener } from "./control.ts";
import { type TapFlags, tapOptionsOf } from "./tap-flags.ts";

const EXAMPLES = `
A rule is an API, followed by words:
  select    topic= partition= group= client-id= address=
  fault     error=NAME delay=2s throttle=2s disconnect silence
            truncate wrong-crc
  when      before or after the broker acts
  trigger   skip=N times=N every=N

Examples:
  kwire tap --to broker:9092
  kwire tap --to broker:9092 --fault 'Produce error=NOT_ENOUGH_REPLICAS times=3'
  kwire tap --to broker:9092 --fault 'Fetch topic=orders delay=2s every=5'
  kwire tap --to broker:9093 --tls-ca ca.pem --control 8474`;

const collect = (value: string, values: string[] = []): string[] => [...values, value];

/** Adds `kwire tap`. */
export function addTap(program: Command, terminal: Terminal): void {
  program
    .command("tap")
    .description("Watch the traffic of a live cluster, and inject faults.")
    .requiredOption("--to <host:port>", "a broker of the cluster, or several with commas")
    .option("--listen <host:port>", "the bootstrap address for clients; port 0 is any free one", "127.0.0.1:19092")
    .option("--fault <rule>", "inject a fault; can be repeated", collect)
    .option("--control <port>", "change rules over HTTP; 0 is any free port", parsePort)
    .option("--quiet", "don't print the traffic")
    .optionsGroup("Containers:")
    .option("--advertise <host>", "the host that clients reach the tap at")
    .option("--broker-port <id=port>", "a fixed port for a broker; can be repeated", collect)
    .option("--dial <from=to>", "reach an advertised address at another one; can be repeated", collect)
    .optionsGroup("TLS:")
    .option("--tls", "use TLS to the brokers; each --tls-… implies it")
    .option("--tls-ca <pem>", "the certificates to trust")
    .option("--tls-cert <pem>", "the tap's client certificate")
    .option("--tls-key <pem>", "its private key")
    .option("--tls-server-name <name>", "the name to send and verify, instead of each broker's")
    .option("--tls-insecure", "accept any certificate")
    .option("--listen-cert <pem>", "expect TLS from clients, with this certificate")
    .option("--listen-key <pem>", "its private key")
    .addHelpText("after", EXAMPLES)
    .action((flags) => tapCommand(terminal, flags));
}

async function tapCommand(terminal: Terminal, flags: TapFlags): Promise<void> {
  const tap = await startObservedTap({ ...tapOptionsOf(flags), onWarning: sparseWarnings(terminal) }, undefined);
  const token = process.env.KWIRE_TOKEN || createToken();
  let control: LocalServer | undefined;
  try {
    if (flags.control !== undefined)
      control = await startLocalServer(controlListener(tap.faults, token), { port: flags.control, flag: "--control" });
    const stopped = untilStopped();
    terminal.note(`Listening on ${tap.address} for ${flags.to}. Press Ctrl-C to stop.`);
    if (control) terminal.note(`Control: ${control.url}faults${process.env.KWIRE_TOKEN ? "" : ` token ${token}`}`);
    await stopped;
    for (const { hits, rule } of tap.faults.list()) terminal.note(`${counted(hits, "hit")}: ${rule}`);
  } finally {
    await tap.close();
    await control?.close();
  }
}

/** A second signal ends the process at once. */
function untilStopped(): Promise<void> {
  return new Promise((resolve) => {
    const stop = (): void => {
      process.off("SIGINT", stop).off("SIGTERM", stop);
      resolve();
    };
    process.on("SIGINT", stop).on("SIGTERM", stop);
  });
}

/** Clients retry many times a second. After 10 similar lines, only the 100th, the 1,000th and so on are printed. */
function sparseWarnings(terminal: Terminal): (line: string) => void {
  const kinds = new BoundedMap<string, { count: number }>(1000);
  return (line) => {
    const count = ++kinds.at(line.replace(/\d+/g, ""), () => ({ count: 0 })).count;
    if (count < 10) terminal.warn(line);
    else if (/^10+$/.test(String(count)))
      terminal.warn(`${line} (${count} like this; the next line comes at ${count * 10})`);
  };
}
