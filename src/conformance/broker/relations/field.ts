import { joinPath } from "../../../core/trace/index.ts";
import type { Body } from "../model/check.ts";
import { formatWithHash } from "../model/observe.ts";

/** A value of a message, with its path. The value is undefined if the version lacks the field. */
export class MessageField {
  readonly value: Body[string];
  readonly path: string;
  readonly isSent: boolean;

  /** @param isSent whether it is in the request */
  constructor(value: unknown, path = "", isSent = false) {
    this.value = value;
    this.path = path;
    this.isSent = isSent;
  }

  /** The value as it is compared and shown. */
  get text(): string {
    return formatWithHash(this.value);
  }

  /** Returns the first of these fields that the struct has. */
  get(...names: string[]): MessageField {
    return this.#find(names);
  }

  #find(names: readonly string[]): MessageField {
    const name = names.find((key) => this.value?.[key] !== undefined) ?? names[0]!;
    return new MessageField(this.value?.[name], joinPath(this.path, name), this.isSent);
  }

  /** Returns another value in the same place, such as the length of an array. */
  as(value: unknown): MessageField {
    return new MessageField(value, this.path, this.isSent);
  }

  /** Returns the elements of this array, or of the first of these arrays that the struct has. */
  list(...names: string[]): MessageField[] {
    if (names.length > 0) return this.#find(names).list();
    const elements: unknown[] = Array.isArray(this.value) ? this.value : [];
    return elements.map((element, i) => new MessageField(element, `${this.path}[${i}]`, this.isSent));
  }

  /** Like `list`, without the entries that have an error. */
  listSuccessful(...names: string[]): MessageField[] {
    return (names.length > 0 ? this.#find(names) : this).list().filter(({ value }) => !value.errorCode);
  }

  /** Returns the fields with such a name at any depth. An array gives its elements. */
  search(name: RegExp): MessageField[] {
    if (typeof this.value !== "object" || this.value === null || this.value instanceof Uint8Array) return [];
    return Object.keys(this.value).flatMap((key) => {
      const fields = Array.isArray(this.value[key]) ? this.list(key) : [this.get(key)];
      return name.test(key) ? fields : fields.flatMap((field) => field.search(name));
    });
  }
}
