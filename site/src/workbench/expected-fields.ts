import type { Catalog, Direction } from "../../../src/core/catalog/index.ts";
import type { ExpectedMessage, Subject } from "../../../src/inspect/edit/index.ts";
import { toExpected } from "./subjects.ts";

/** The line "I expected [API] [version] [direction] [framing]". What the reader didn't choose shows how the bytes are read. */
export class ExpectedFields {
  readonly #catalog: Catalog;
  readonly #box: HTMLElement;
  readonly #name: HTMLSelectElement;
  readonly #version: HTMLSelectElement;
  readonly #direction: HTMLSelectElement;
  readonly #framing: HTMLSelectElement;
  #expected: ExpectedMessage = {};

  /** @param changed is called with what the reader expects now */
  constructor(catalog: Catalog, box: HTMLElement, changed: (expected: ExpectedMessage) => void) {
    this.#catalog = catalog;
    this.#box = box;
    const [name, version, direction, framing] = box.querySelectorAll("select");
    [this.#name, this.#version, this.#direction, this.#framing] = [name!, version!, direction!, framing!];
    this.#name.addEventListener("change", () => {
      // Another API has other versions.
      this.#expected = { ...this.#expected, name: this.#name.value || undefined, version: undefined };
      changed(this.#expected);
    });
    this.#version.addEventListener("change", () => {
      const { value } = this.#version;
      // A version alone says little, so the API that is shown goes with it.
      this.#expected = {
        ...this.#expected,
        name: this.#name.value || undefined,
        version: value ? Number(value) : undefined,
      };
      changed(this.#expected);
    });
    this.#direction.addEventListener("change", () => {
      this.#expected = { ...this.#expected, direction: (this.#direction.value as Direction) || undefined };
      changed(this.#expected);
    });
    this.#framing.addEventListener("change", () => {
      this.#expected = { ...this.#expected, framing: (this.#framing.value as ExpectedMessage["framing"]) || undefined };
      changed(this.#expected);
    });
  }

  /** Undefined if the reader expects nothing. */
  get expected(): ExpectedMessage | undefined {
    return Object.values(this.#expected).some((part) => part !== undefined) ? this.#expected : undefined;
  }

  /** Shows what is expected and, for the rest, how the bytes are read. */
  show(expected: ExpectedMessage, subject: Subject | undefined): void {
    this.#expected = expected;
    const read: ExpectedMessage = subject?.kind === "frame" ? { ...subject, name: subject.api } : {};
    if (subject?.kind === "message") {
      const api = this.#catalog.apiOf(this.#catalog.message(subject.name));
      Object.assign(read, { name: api?.name, version: subject.version });
      if (api) read.direction = api.request.name === subject.name ? "request" : "response";
    }
    const name = expected.name ?? read.name ?? "";
    const api = this.#catalog.findApi(name);
    const versions = api ? this.#catalog.versions(api.request.name) : [];
    this.#version.replaceChildren(new Option("any version", ""));
    for (const version of versions.toReversed()) this.#version.add(new Option(`v${version}`, String(version)));
    this.#name.value = api?.name ?? "";
    this.#version.value = String(expected.version ?? (name === read.name ? read.version : undefined) ?? "");
    this.#direction.value = expected.direction ?? read.direction ?? "";
    this.#framing.value = expected.framing ?? (subject && toExpected(subject).framing) ?? "";
    this.#box.hidden = false;
  }

  hide(): void {
    this.#box.hidden = true;
  }
}
