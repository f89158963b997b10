import { askTap, sendToTap } from "../tap-client.ts";
import type { SeenValues, TapRule, TapSetup } from "./rule-terms.ts";

/** Reads and changes the rules of `kwire tap --ui`. Each method rejects with a sentence for the page. */
export class RulesClient {
  readonly #token: string;
  readonly #signal: AbortSignal;

  constructor(token: string, signal: AbortSignal) {
    this.#token = token;
    this.#signal = signal;
  }

  setup(): Promise<TapSetup> {
    return this.#get("setup");
  }

  seen(): Promise<SeenValues> {
    return this.#get("seen");
  }

  async list(): Promise<TapRule[]> {
    return (await this.#get<{ faults: TapRule[] }>("faults")).faults;
  }

  /** Adds all of these rules, or none. */
  async add(rules: readonly string[]): Promise<void> {
    const added: TapRule[] = [];
    for (const rule of rules) {
      const body = JSON.stringify({ rule });
      const response = await sendToTap("faults", this.#token, { method: "POST", body, signal: this.#signal });
      if (response.ok) added.push(await response.json());
      else {
        for (const { id } of added) await this.remove(id);
        throw new Error((await response.json()).error);
      }
    }
  }

  /** Returns the rule with its last count; undefined if another page or a test has already removed it. */
  async remove(id: number): Promise<TapRule | undefined> {
    const response = await sendToTap(`faults/${id}`, this.#token, { method: "DELETE", signal: this.#signal });
    return response.ok ? response.json() : undefined;
  }

  async #get<Body>(path: string): Promise<Body> {
    return (await askTap(path, this.#token, this.#signal)).json();
  }
}
