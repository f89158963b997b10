import type { RequestListener } from "node:http";
import { logAccessOf, type ObservedTap, type TapOptions } from "../../../troubleshoot/tap/index.ts";
import { createToken } from "../../server/guards.ts";
import { type LocalServer, startLocalServer } from "../../server/local-server.ts";
import { openBrowser, packagedSite } from "../../server/packaged-site.ts";
import { controlListener } from "./control.ts";
import { ServedVerdicts } from "./served-verdicts.ts";
import { bootstrapOf, type TapFlags } from "./tap-flags.ts";
import type { ViewContext, Views } from "./tap-views.ts";
import { uiListener } from "./ui-listener.ts";

/** The HTTP servers of `--ui` and `--control`. They share a token. */
export class TapServers {
  readonly #token = process.env.KWIRE_TOKEN || createToken();
  readonly #context: ViewContext;
  readonly #flags: TapFlags;
  readonly #site: RequestListener | undefined;
  #ui: LocalServer | undefined;
  #control: LocalServer | undefined;

  /** @throws KwireError if `--ui` has no site */
  constructor(context: ViewContext, flags: TapFlags) {
    this.#context = context;
    this.#flags = flags;
    this.#site = flags.ui === undefined ? undefined : packagedSite();
  }

  /** The variables with which a program finds `--control`. */
  get env(): NodeJS.ProcessEnv {
    return this.#control ? { KWIRE_CONTROL: this.#control.url.replace(/\/$/, ""), KWIRE_TOKEN: this.#token } : {};
  }

  /** @throws KwireError if a port is in use */
  async start(tap: ObservedTap, options: TapOptions, { watch, recent, findings }: Views): Promise<void> {
    const { ui, control, showSecrets = false } = this.#flags;
    if (!watch || !recent) return;
    const verdicts = new ServedVerdicts(tap, watch, recent, logAccessOf(options, this.#flags.config, this.#flags));
    const source = { tap, to: options.to, watch, verdicts, recent, payloads: this.#context.payloads, showSecrets };
    if (this.#site) {
      const address = bootstrapOf(tap.address, this.#flags);
      const listener = uiListener({ ...source, address, findings: findings! }, this.#token, this.#site);
      this.#ui = await startLocalServer(listener, { port: ui === true ? 0 : ui!, flag: "--ui" });
    }
    if (control !== undefined)
      this.#control = await startLocalServer(controlListener(source, this.#token), {
        port: control,
        flag: "--control",
      });
  }

  /** Prints the links, and opens the workbench. */
  announce(): void {
    const { terminal } = this.#context;
    const token = this.#token;
    if (this.#control)
      terminal.note(`Control: ${this.#control.url}faults${process.env.KWIRE_TOKEN ? "" : ` token ${token}`}`);
    if (!this.#ui) return;
    const page = `workbench/#tap=${encodeURIComponent(token)}`;
    terminal.note(`Workbench:\n${this.#ui.url}${page}`);
    if (this.#flags.open && terminal.columns !== undefined) void openBrowser(this.#ui, page);
  }

  async close(): Promise<void> {
    await this.#control?.close();
    await this.#ui?.close();
  }
}
