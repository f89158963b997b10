import type { ObservedTap } from "../../../troubleshoot/tap/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { bootstrapOf, type TapFlags } from "./tap-flags.ts";
import type { TapServers } from "./tap-servers.ts";

/** Tells people and programs how to reach a tap. */
export class Announcer {
  readonly #terminal: Terminal;
  readonly #tap: ObservedTap;
  readonly #servers: TapServers;
  readonly #flags: TapFlags;
  readonly #bootstrap: string;

  constructor(terminal: Terminal, tap: ObservedTap, servers: TapServers, flags: TapFlags) {
    this.#terminal = terminal;
    this.#tap = tap;
    this.#servers = servers;
    this.#flags = flags;
    this.#bootstrap = bootstrapOf(tap.address, flags);
  }

  /** The variables for the program after `--`. */
  get env(): NodeJS.ProcessEnv {
    return {
      KWIRE_BOOTSTRAP: this.#bootstrap,
      KWIRE_SECURITY_PROTOCOL: this.#tap.security.protocol,
      ...this.#servers.env,
    };
  }

  /** Writes the line of `--ready-json`, if that flag is set. */
  writeReadyLine(): void {
    if (!this.#flags.readyJson) return;
    const { seed, security } = this.#tap;
    const { KWIRE_CONTROL: control, KWIRE_TOKEN: token } = this.#servers.env;
    const ready = { bootstrap: this.#bootstrap, control, token, seed, securityProtocol: security.protocol };
    void this.#terminal.write(`${JSON.stringify(ready)}\n`);
  }

  /** Prints the addresses, the links and the seed. */
  printAddresses(to: string, hasProgram: boolean): void {
    this.#terminal.note(`Listening on ${this.#tap.address} for ${to}.${hasProgram ? "" : " Press Ctrl-C to stop."}`);
    this.#servers.announce();
    if (usesSeed(this.#tap, this.#flags)) this.#terminal.note(`Seed: ${this.#tap.seed}`);
  }

  /** Prints what an application must change. A program gets another port in each run. */
  printSettings(hasProgram: boolean): void {
    const { hasLogin, setting } = this.#tap.security;
    const lines = [
      `Give your application these settings${hasLogin ? ", and keep its login" : ""}:`,
      `  bootstrap.servers=${hasProgram ? "$KWIRE_BOOTSTRAP" : this.#bootstrap}`,
      `  ${setting}`,
    ];
    if (this.#flags.listenCert) lines.push(`It must trust the certificate in ${this.#flags.listenCert}.`);
    this.#terminal.note(lines.join("\n"));
  }
}

/** With `--control` and `--ui`, a random rule can come later. */
function usesSeed({ rules }: ObservedTap, { seed, scenario, control, ui }: TapFlags): boolean {
  return rules.some(({ isRandom }) => isRandom) || [seed, scenario, control, ui].some((flag) => flag !== undefined);
}
