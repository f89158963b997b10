import { defaultCatalog } from "../../../../../src/core/catalog/index.ts";
import { withCopyButton } from "../../../troubleshoot/copy-button.ts";
import { make } from "../../dom.ts";
import { withStatus } from "../../status.ts";
import { followOptions, optionOf, setOption } from "../../view-options.ts";
import { RuleBox } from "./rule-box.ts";
import { RuleList } from "./rule-list.ts";
import type { SeenValues, TapRule, TapSetup } from "./rule-terms.ts";
import type { RulesClient } from "./rules-client.ts";
import { suggest } from "./suggest.ts";

/** The controls of a tap: a box for new rules, the address for clients, and the rules with their hits. */
export class RulesPanel {
  readonly element: HTMLElement = make("section", { className: "tap", ariaLabel: "Faults" });
  readonly #client: RulesClient;
  readonly #setup: TapSetup;
  readonly #box: RuleBox;
  readonly #list: RuleList;
  readonly #submit = make("button", { className: "button" }, "Add rule");
  readonly #address: HTMLElement;
  readonly #stopped = make("p", {}, "The tap has stopped, so you can't change its rules.");
  readonly #error = make("p", { id: "rule-error", className: "no", role: "alert" });
  /** Only your own changes are announced. Hits change too often for that. */
  readonly #status = make("p", { className: "sr", role: "status" });
  #seen: SeenValues = {};
  #refreshCount = 0;
  #isAdding = false;

  constructor(client: RulesClient, setup: TapSetup) {
    const { address, seed, words, scenarios } = setup;
    this.#client = client;
    this.#setup = setup;
    this.#box = new RuleBox((text, cursor) =>
      suggest(text, cursor, { catalog: defaultCatalog(), words, scenarios, seen: this.#seen }),
    );
    const { input, list } = this.#box;
    this.#list = new RuleList((rule) => void this.#remove(rule), input);
    this.#address = withCopyButton(make("p", {}, "Bootstrap server ", make("code", {}, address)));
    const form = make("form", {}, input, this.#submit, this.#error, list);
    const seedText = make("p", { title: `To repeat the random faults, pass --seed ${seed}.` }, "Seed ");
    seedText.append(make("code", {}, String(seed)));
    this.element.append(form, make("div", {}, this.#address, seedText), this.#list.element, this.#status);
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      void this.#add();
    });
    input.setAttribute("aria-describedby", this.#error.id);
    // If the tap has stopped, the next refresh says so.
    input.addEventListener("focus", () => this.#loadSeen().catch(() => {}));
    input.addEventListener("input", () => {
      setOption("rule", input.value);
      if (input.value === "") this.#showError("");
    });
    const showDraft = (): void => {
      input.value = optionOf("rule", "");
    };
    followOptions(input, showDraft);
    showDraft();
  }

  /**
   * Gets the rules and their hits. At the start and while you type, it also gets the values for suggestions.
   * @throws Error if the tap has stopped
   */
  async refresh(): Promise<void> {
    const turn = ++this.#refreshCount;
    const rules = await this.#client.list();
    // An earlier response may still have a rule that was just removed.
    if (turn === this.#refreshCount) this.#list.show(rules);
    if (turn === 1 || document.activeElement === this.#box.input) await this.#loadSeen();
  }

  /** Says that the tap has stopped, or takes that back. The rules and the text in the box stay, so you can copy them. */
  setStopped(hasStopped: boolean): void {
    this.#box.close();
    this.#box.input.readOnly = hasStopped;
    this.#submit.disabled = hasStopped;
    this.#list.setDisabled(hasStopped);
    this.#showError("");
    if (hasStopped) this.#address.replaceWith(this.#stopped);
    else this.#stopped.replaceWith(this.#address);
  }

  async #loadSeen(): Promise<void> {
    this.#seen = await this.#client.seen();
  }

  async #add(): Promise<void> {
    const { input } = this.#box;
    const text = input.value.trim();
    if (this.#isAdding) return;
    if (text === "") {
      input.focus();
      return input.click();
    }
    const rules = this.#setup.scenarios.find(({ name }) => name === text)?.rules ?? [text];
    this.#box.close();
    this.#isAdding = true;
    try {
      this.#showError("");
      await withStatus("Adding the rule", this.#client.add(rules));
      if (input.value.trim() === text) input.value = "";
      setOption("rule", input.value);
      this.#status.textContent = `Added ${text}`;
      await this.refresh();
    } catch (error) {
      this.#showError((error as Error).message);
      input.ariaInvalid = "true";
    } finally {
      this.#isAdding = false;
    }
  }

  async #remove({ id, rule }: TapRule): Promise<void> {
    try {
      const removed = await withStatus("Removing the rule", this.#client.remove(id));
      if (removed) this.#list.showRemoved(removed);
      this.#status.textContent = `Removed ${rule}`;
      await this.refresh();
    } catch (error) {
      this.#showError((error as Error).message);
    }
  }

  #showError(text: string): void {
    this.#error.textContent = text;
    this.#box.input.ariaInvalid = null;
  }
}
