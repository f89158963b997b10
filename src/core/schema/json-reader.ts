import { type Token, tokenize } from "@humanwhocodes/momoa";
import { quote } from "./java-text.ts";
import type { JsonMember, JsonNode } from "./json-node.ts";
import { lexicalFault } from "./lexical-fault.ts";
import type { TextRange } from "./message-schema.ts";

/**
 * Maximum depth of objects and arrays. This protects the stack.
 * @source Jackson 2.15, `StreamReadConstraints.DEFAULT_MAX_DEPTH`
 */
export const MAX_JSON_DEPTH = 1000;

/** Reason why a text isn't valid JSON. */
export interface JsonFault {
  range: TextRange;
  text: string;
}

/** A JSON value and any fault after it, or only a fault. */
export type ParsedJson = { node: JsonNode; rest?: JsonFault; fault?: never } | { node?: never; fault: JsonFault };

/** Parses JSON with comments (`//` and `/* *\/`), as in Kafka's schema files. Only the first fault is reported. */
export function readJson(text: string): ParsedJson {
  try {
    return new Reader(text).document();
  } catch (error) {
    if (error instanceof SyntaxStop) return { fault: { range: error.range, text: error.message } };
    throw error;
  }
}

/** Stops the recursion in this file. It is always caught here. */
class SyntaxStop extends Error {
  readonly range: TextRange;

  constructor(range: TextRange, message: string) {
    super(message);
    this.range = range;
  }
}

class Reader {
  readonly #text: string;
  readonly #tokens: Token[];
  #next = 0;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
    this.#tokens = significantTokens(text);
  }

  document(): ParsedJson {
    if (this.#tokens.length === 0) throw this.#fault("unexpected end of input: expected a JSON object");
    const node = this.#value();
    const rest = this.#tokens[this.#next];
    if (!rest) return { node };
    return { node, rest: { range: rangeOf(rest), text: "unexpected text after the closing brace of the schema" } };
  }

  #value(): JsonNode {
    const token = this.#tokens[this.#next];
    switch (token?.type) {
      case "LBrace":
        return this.#nested(() => this.#object());
      case "LBracket":
        return this.#nested(() => this.#array());
      case "String": {
        this.#next++;
        return { kind: "string", value: this.#string(token), range: rangeOf(token) };
      }
      case "Number":
      case "Boolean":
      case "Null":
        this.#next++;
        return {
          kind: token.type === "Number" ? "number" : token.type === "Boolean" ? "boolean" : "null",
          value: this.#textOf(token),
          range: rangeOf(token),
        };
      default:
        throw this.#unexpected("a value");
    }
  }

  #nested<T>(read: () => T): T {
    if (++this.#depth > MAX_JSON_DEPTH)
      throw this.#fault(`objects and arrays are nested more than ${MAX_JSON_DEPTH} levels deep`);
    const value = read();
    this.#depth--;
    return value;
  }

  #object(): JsonNode {
    const start = this.#take("LBrace").loc.start.offset;
    const members: JsonMember[] = [];
    while (!this.#at("RBrace") || members.length > 0) {
      if (!this.#at("String")) throw this.#unexpected("a property name in double quotes");
      const name = this.#take("String");
      this.#expect("Colon", `":" after the property name`);
      members.push({ name: this.#string(name), nameRange: rangeOf(name), value: this.#value() });
      if (this.#at("RBrace")) break;
      this.#expect("Comma", `"," or "}"`);
    }
    return { kind: "object", members, range: { start, end: this.#take("RBrace").loc.end.offset } };
  }

  #array(): JsonNode {
    const start = this.#take("LBracket").loc.start.offset;
    const items: JsonNode[] = [];
    while (!this.#at("RBracket") || items.length > 0) {
      items.push(this.#value());
      if (this.#at("RBracket")) break;
      this.#expect("Comma", `"," or "]"`);
    }
    return { kind: "array", items, range: { start, end: this.#take("RBracket").loc.end.offset } };
  }

  #string(token: Token): string {
    return JSON.parse(this.#textOf(token));
  }

  #textOf(token: Token): string {
    return this.#text.slice(token.loc.start.offset, token.loc.end.offset);
  }

  #at(type: Token["type"]): boolean {
    return this.#tokens[this.#next]?.type === type;
  }

  #take(type: Token["type"]): Token {
    if (!this.#at(type)) throw this.#unexpected(type);
    return this.#tokens[this.#next++]!;
  }

  #expect(type: Token["type"], wanted: string): void {
    if (!this.#at(type)) throw this.#unexpected(wanted);
    this.#next++;
  }

  #unexpected(wanted: string): SyntaxStop {
    const token = this.#tokens[this.#next];
    if (!token) return this.#fault(`unexpected end of input: expected ${wanted}`);
    if (this.#tokens[this.#next - 1]?.type === "Comma" && (token.type === "RBrace" || token.type === "RBracket")) {
      return this.#fault(`a comma before ${quote(this.#textOf(token))} is not allowed`);
    }
    return this.#fault(`expected ${wanted}, got ${quote(this.#textOf(token))}`);
  }

  #fault(message: string): SyntaxStop {
    const token = this.#tokens[this.#next];
    return new SyntaxStop(token ? rangeOf(token) : { start: this.#text.length, end: this.#text.length }, message);
  }
}

function significantTokens(text: string): Token[] {
  const tokens = allTokens(text);
  const isComment = ({ type }: Token): boolean => type === "LineComment" || type === "BlockComment";
  for (const token of tokens.filter(isComment)) {
    const { start, end } = rangeOf(token);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
    const control = text.slice(start, end).search(/[\0-\x08\x0b\x0c\x0e-\x1f]/);
    if (control >= 0) throw controlFault(start + control, COMMENT_CONTROL);
  }
  return tokens.filter((token) => !isComment(token));
}

const STRING_CONTROL = "strings can't contain control characters; write line breaks and tabs as \\n and \\t";
const COMMENT_CONTROL = "comments can't contain control characters";

function controlFault(start: number, text: string): SyntaxStop {
  return new SyntaxStop({ start, end: start + 1 }, text);
}

function allTokens(text: string): Token[] {
  try {
    return tokenize(text, { mode: "jsonc" });
  } catch (error) {
    const offset = (error as { offset?: unknown }).offset;
    if (typeof offset !== "number") throw error;
    const start = Math.max(0, Math.min(offset, text.length));
    if (text.charCodeAt(start) < 0x20 && endsInString(text.slice(0, start))) throw controlFault(start, STRING_CONTROL);
    throw new SyntaxStop({ start, end: start + 1 }, lexicalFault(text, start));
  }
}

function endsInString(text: string): boolean {
  try {
    return tokenize(`${text}"`, { mode: "jsonc" }).at(-1)?.type === "String";
  } catch {
    return false;
  }
}

function rangeOf(token: Token): TextRange {
  return { start: token.loc.start.offset, end: token.loc.end.offset };
}
