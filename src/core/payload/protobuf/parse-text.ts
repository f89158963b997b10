import { MAX_DEPTH } from "../limits.ts";
import { checkedName } from "../schema-source.ts";
import { quote } from "../text.ts";
import type { EnumDeclaration, FieldDeclaration, MessageDeclaration, ProtoFile, Scope } from "./declarations.ts";
import { Tokens } from "./tokens.ts";

const MAX_FIELD_NUMBER = 2 ** 29 - 1;
const LABELS = ["optional", "required", "repeated"];
/** The characters in the names and values of options, and in ranges of numbers. */
const PLAIN_SIGNS = [".", "-", "+", ",", "(", ")"];

/** The message or `extend` that a field is in. */
interface FieldPlace {
  /** Gets the messages of groups and maps. */
  scope: Scope;
  depth: number;
  oneof?: string | undefined;
}

/**
 * Parses the declarations in `.proto` text, in linear time. It skips options and services, which reading doesn't need.
 * @throws KwireError `schema` with the line of the mistake
 * @source protobuf.com, "Language Specification"
 */
export function parseProtoText(name: string, text: string): ProtoFile {
  return new TextParser(name, text).parse();
}

class TextParser {
  readonly #tokens: Tokens;
  readonly #file: ProtoFile;

  constructor(name: string, text: string) {
    this.#tokens = new Tokens(name, text);
    this.#file = { name, package: "", imports: [], messages: [], enums: [], extensions: [] };
  }

  parse(): ProtoFile {
    const tokens = this.#tokens;
    while (tokens.current !== "") {
      if (tokens.accept(";") || this.#definition(this.#file, 0)) continue;
      if (tokens.accept("service")) {
        this.#name();
        this.#skipBrackets("{", "}");
        continue;
      }
      if (tokens.accept("syntax") || tokens.accept("edition")) {
        tokens.expect("=");
        this.#string();
      } else if (tokens.accept("import")) {
        if (["public", "weak", "option"].includes(tokens.current)) tokens.take();
        this.#file.imports.push(this.#string());
      } else if (tokens.accept("package")) this.#file.package = this.#typeName();
      else if (tokens.accept("option")) this.#option();
      else tokens.unexpected("a message or another declaration");
      tokens.expect(";");
    }
    return this.#file;
  }

  /** Reads what both a file and a message can have. Returns false if something else is next. */
  #definition(scope: Scope, depth: number): boolean {
    const tokens = this.#tokens;
    // Elsewhere, these words of edition 2024 begin the type of a field.
    const hasVisibility = tokens.current === "export" || tokens.current === "local";
    if (hasVisibility && ["message", "enum"].includes(tokens.following)) tokens.take();
    if (tokens.accept("message")) scope.messages.push(this.#message(this.#name(), depth + 1));
    else if (tokens.accept("enum")) scope.enums.push(this.#enum());
    else if (tokens.accept("extend")) {
      const extendee = this.#typeName();
      this.#block(() => scope.extensions.push({ extendee, field: this.#field({ scope, depth }) }));
    } else return false;
    return true;
  }

  #message(name: string, depth: number): MessageDeclaration {
    const tokens = this.#tokens;
    if (depth > MAX_DEPTH) tokens.fail(`expected at most ${MAX_DEPTH} levels of nesting, got more`);
    const message = messageOf(name, [], false);
    const taken = new Set<string | number>();
    const addField = (oneof?: string): void => {
      const field = this.#field({ scope: message, depth, oneof });
      for (const key of [field.name, field.number]) {
        if (taken.has(key)) tokens.fail(`expected one field ${quote(String(key))} in message ${name}, got two`);
        taken.add(key);
      }
      message.fields.push(field);
    };
    this.#block(() => {
      if (this.#definition(message, depth)) return;
      if (tokens.accept("option")) message.isMapEntry = this.#option() === "map_entry=true" || message.isMapEntry;
      else if (tokens.accept("reserved") || tokens.accept("extensions")) this.#skipRanges();
      else if (tokens.accept("oneof")) {
        const oneof = this.#name();
        this.#block(() => (tokens.accept("option") ? this.#option() : addField(oneof)));
      } else addField();
    });
    // Serializers that count the messages in text don't see the entries of maps.
    message.messages.sort((a, b) => Number(a.isMapEntry) - Number(b.isMapEntry));
    return message;
  }

  #field({ scope, depth, oneof }: FieldPlace): FieldDeclaration {
    const tokens = this.#tokens;
    const isRepeated = LABELS.includes(tokens.current) && tokens.take() === "repeated";
    const typeName = this.#typeName();
    const entry = typeName === "map" && tokens.accept("<") ? this.#entryFields() : undefined;
    const name = this.#name();
    tokens.expect("=");
    const number = this.#integer(`a field number from 1 to ${MAX_FIELD_NUMBER}`, 1, MAX_FIELD_NUMBER);
    if (tokens.current === "[") this.#skipBrackets("[", "]");
    if (typeName === "group" && tokens.current === "{") {
      scope.messages.push(this.#message(name, depth + 1));
      return { name: name.toLowerCase(), number, typeName: name, isRepeated, oneof };
    }
    if (tokens.current !== ";") tokens.unexpected('";"');
    if (!entry) return { name, number, typeName, isRepeated, oneof };
    // A map is a repeated message with a key and a value. It's named as protoc names it.
    const entryName = `${`_${name}`.replace(/_+(.?)/g, (_, first: string) => first.toUpperCase())}Entry`;
    scope.messages.push(messageOf(entryName, entry, true));
    return { name, number, typeName: entryName, isRepeated: true, oneof };
  }

  #entryFields(): FieldDeclaration[] {
    return ["key", "value"].map((name, i) => {
      const typeName = this.#typeName();
      this.#tokens.expect(i === 0 ? "," : ">");
      return { name, number: i + 1, typeName, isRepeated: false, oneof: undefined };
    });
  }

  #enum(): EnumDeclaration {
    const tokens = this.#tokens;
    const declaration: EnumDeclaration = { name: this.#name(), values: [] };
    this.#block(() => {
      const name = this.#name();
      if (name === "option" && tokens.current !== "=") return this.#option();
      if (name === "reserved" && tokens.current !== "=") return this.#skipRanges();
      tokens.expect("=");
      const sign = tokens.accept("-") ? -1 : 1;
      declaration.values.push({ name, number: sign * this.#integer("an integer of 32 bits", 0, 2 ** 32) });
      if (tokens.current === "[") this.#skipBrackets("[", "]");
      return tokens.expect(";");
    });
    return declaration;
  }

  /** Reads statements in braces, and skips the semicolons between them. */
  #block(readStatement: () => unknown): void {
    const tokens = this.#tokens;
    tokens.expect("{");
    while (!tokens.accept("}")) {
      if (tokens.current === "") tokens.unexpected('"}"');
      if (!tokens.accept(";")) readStatement();
    }
  }

  /** Reads an option up to its semicolon. Returns the last word of its name and of its value: `map_entry=true`. */
  #option(): string {
    const tokens = this.#tokens;
    const name = this.#skipPlain();
    tokens.expect("=");
    if (tokens.current === "{") this.#skipBrackets("{", "}");
    else if (tokens.current === "[") this.#skipBrackets("[", "]");
    const value = this.#skipPlain();
    if (tokens.current !== ";") tokens.unexpected('";"');
    return `${name}=${value}`;
  }

  #skipRanges(): void {
    this.#skipPlain();
    if (this.#tokens.current === "[") this.#skipBrackets("[", "]");
    this.#tokens.expect(";");
  }

  /** Skips names, numbers and strings, and returns the last token. It stops before the next declaration's `=` or `{`. */
  #skipPlain(): string {
    const tokens = this.#tokens;
    let last = "";
    while (tokens.isWord || tokens.isString || PLAIN_SIGNS.includes(tokens.current)) last = tokens.take();
    return last;
  }

  #skipBrackets(opening: string, closing: string): void {
    const tokens = this.#tokens;
    tokens.expect(opening);
    for (let depth = 1; depth > 0;) {
      if (tokens.current === "") tokens.unexpected(`"${closing}"`);
      const token = tokens.take();
      depth += Number(token === opening) - Number(token === closing);
    }
  }

  #name(): string {
    if (!/^[A-Za-z_]/.test(this.#tokens.current)) this.#tokens.unexpected("a name");
    return checkedName(this.#file.name, this.#tokens.take());
  }

  #typeName(): string {
    let name = this.#tokens.accept(".") ? `.${this.#name()}` : this.#name();
    while (this.#tokens.accept(".")) name = checkedName(this.#file.name, `${name}.${this.#name()}`);
    return name;
  }

  #integer(expected: string, lowest: number, highest: number): number {
    const { current, isWord } = this.#tokens;
    const number = /^0[0-7]+$/.test(current) ? Number.parseInt(current, 8) : Number(current);
    if (!isWord || !(number >= lowest && number <= highest)) this.#tokens.unexpected(expected);
    this.#tokens.take();
    return number;
  }

  /** Strings next to each other are one. Escapes stay, because only paths are used. */
  #string(): string {
    const tokens = this.#tokens;
    if (!tokens.isString) tokens.unexpected("a string");
    let text = "";
    while (tokens.isString) text += tokens.take().slice(1, -1);
    return text;
  }
}

function messageOf(name: string, fields: FieldDeclaration[], isMapEntry: boolean): MessageDeclaration {
  return { name, fields, isMapEntry, messages: [], enums: [], extensions: [] };
}
