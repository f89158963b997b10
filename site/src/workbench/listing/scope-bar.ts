import { make } from "../dom.ts";
import { isSameScope, partsOf, type Scope } from "./scope.ts";

const REPLICATION_HINT = "Show the requests with which brokers copy records from each other.";

/** What the reader has chosen in the bar. */
export interface ScopePlace {
  scope: Scope;
  showsReplication: boolean;
}

/** Holds the scope. It shows a button for each of its parts that removes it, and the switch for replication. */
export class ScopeBar {
  readonly element: HTMLElement = make("div", { className: "scope", role: "group", ariaLabel: "Filters for all tabs" });
  readonly #changed: (wasRemoved: boolean) => void;
  readonly #replication = make("input", { type: "checkbox", role: "switch" });
  readonly #switch = make(
    "label",
    { className: "replication", title: REPLICATION_HINT },
    this.#replication,
    "Replication",
  );
  #scope: Scope = {};
  #hasSwitch = false;

  /** @param changed gets true if one of the buttons made the change, and is gone now */
  constructor(changed: (wasRemoved: boolean) => void) {
    this.#changed = changed;
    this.#replication.addEventListener("change", () => changed(false));
  }

  get scope(): Scope {
    const { clientId, connection } = this.#scope;
    // If you choose a follower, you want to see it.
    const isChosen = clientId !== undefined || connection !== undefined;
    return { ...this.#scope, hidesReplication: this.#hasSwitch && !this.#replication.checked && !isChosen };
  }

  get place(): ScopePlace {
    return { scope: this.#scope, showsReplication: this.#replication.checked };
  }

  returnTo({ scope, showsReplication }: ScopePlace): void {
    // Another scope starts the search of the records again.
    if (isSameScope(scope, this.#scope) && showsReplication === this.#replication.checked) return;
    this.#replication.checked = showsReplication;
    this.set(scope);
  }

  set(scope: Scope, wasRemoved = false): void {
    this.#scope = scope;
    this.element.replaceChildren(
      ...partsOf(scope).map(({ kind, name, without }) => {
        const label = `Remove the filter for ${kind} ${name}`;
        const onclick = (): void => this.set(without, true);
        return make(
          "button",
          { type: "button", ariaLabel: label, title: label, onclick },
          `${kind} `,
          make("code", {}, name),
        );
      }),
      ...(this.#hasSwitch ? [this.#switch] : []),
    );
    this.#changed(wasRemoved);
  }

  /** Adds the switch, and hides replication. */
  offerReplication(): void {
    if (this.#hasSwitch) return;
    this.#hasSwitch = true;
    this.set(this.#scope);
  }

  /** Turns the switch on. */
  showReplication(): void {
    this.#replication.checked = true;
    this.#changed(false);
  }
}
