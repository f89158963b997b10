import { KwireError } from "../../../core/error/index.ts";

const MAX_LENGTH = 1 << 16;
const FLAGS = /^(?:required|requisite|sufficient|optional)$/i;
const ESCAPES: Readonly<Record<string, string>> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" };

/** The tokens of Java's StreamTokenizer. One slash starts a comment too, and a string ends with its line. */
const TOKEN = new RegExp(
  [
    String.raw`(?<skipped>[\0- ]+|/\*[^]*?(?:\*/|$)|/[^\n\r]*)`,
    String.raw`(?<quote>["'])(?<quoted>(?:\\[^]|(?!\k<quote>)[^\\\n\r])*)(?<closed>\k<quote>)?`,
    String.raw`(?<word>[A-Za-z_$\xa0-\uffff][\w$.\xa0-\uffff-]*)`,
    String.raw`-?(?:\d+\.?\d*|\.\d*)|[^]`,
  ].join("|"),
  "g",
);

/** In a JAAS file, `*` is a letter too. */
const FILE_TOKEN = new RegExp(TOKEN.source.replaceAll("\\xa0-", "*\\xa0-"), "g");

interface JaasToken {
  offset: number;
  /** The token as it is written. */
  source: string;
  /** The content of a word or a string. Numbers and symbols have none. */
  text: string | undefined;
  isClosedString: boolean;
}

/** The login module of `sasl.jaas.config`. */
export interface LoginModule {
  name: string | undefined;
  options: ReadonlyMap<string, string>;
}

/**
 * Reads `MODULE FLAG name=value …;`. Errors never quote the text, which has a password.
 * @throws KwireError `file`
 * @source JaasConfig
 */
export function parseJaas(config: string): LoginModule {
  const fail = (expected: string): KwireError => new KwireError(`expected ${expected}`, { code: "file" });
  if (config.length > MAX_LENGTH) throw fail("at most 64 KiB");
  const tokens = tokensOf(config);
  const [module, flag] = tokens;
  if (!FLAGS.test(flag?.text ?? "")) throw fail("a login module, then required, requisite, sufficient or optional");
  const options = new Map<string, string>();
  let next = 2;
  for (; next < tokens.length && tokens[next]!.source !== ";"; next += 3) {
    const [name, equals, value] = tokens.slice(next, next + 3);
    if (equals?.source !== "=" || value?.text === undefined)
      throw fail(`name="value" as option ${(next + 1) / 3}, with the value in quotes`);
    if (name!.text !== undefined) options.set(name!.text, value.text);
  }
  if (next < tokens.length - 1) throw fail("one login module, and nothing after its semicolon");
  // kcat needs no semicolon. But after a value without quotes, a slash may have hidden the rest of the value.
  const isEnded = next < tokens.length || tokens.at(-1)!.isClosedString;
  if (!isEnded)
    throw fail(
      "values in quotes, and a semicolon at the end. To continue a line, end it with a backslash, and no space after that",
    );
  return { name: module!.text, options };
}

function tokensOf(config: string, pattern: RegExp = TOKEN): JaasToken[] {
  return [...config.matchAll(pattern)].flatMap(({ 0: source, index: offset, groups }) => {
    const { skipped, quoted, closed, word } = groups!;
    if (skipped !== undefined) return [];
    return [
      { offset, source, text: quoted === undefined ? word : unescaped(quoted), isClosedString: closed !== undefined },
    ];
  });
}

function unescaped(text: string): string {
  return text.replace(/\\(?:([0-3][0-7]{0,2}|[4-7][0-7]?)|(.))/gs, (_, octal, other) =>
    octal ? String.fromCharCode(Number.parseInt(octal, 8)) : (ESCAPES[other] ?? other),
  );
}

/** Whether an entry ends with the semicolon that Java needs. */
export function hasSemicolon(config: string): boolean {
  return tokensOf(config).at(-1)?.source === ";";
}

/**
 * Returns the content of `KafkaClient { … };` in a JAAS file, in the form of `sasl.jaas.config`.
 * @throws KwireError `file`
 */
export function findClientEntry(text: string, path: string): { value: string; line: number } {
  const tokens = text.length > MAX_LENGTH ? [] : tokensOf(text, FILE_TOKEN);
  const start = tokens.findIndex((token, index) => token.text === "KafkaClient" && tokens[index + 1]?.source === "{");
  const end = tokens.findIndex(({ source }, index) => index > start && source === "}");
  if (start < 0 || end < 0 || tokens[end + 1]?.source !== ";")
    throw new KwireError("expected an entry KafkaClient { … }; in at most 64 KiB", { code: "file", location: path });
  const words = tokens.slice(start + 2, end).map(({ source, text, isClosedString }) => {
    if (source === text) return source.includes("*") ? `"${source}"` : source;
    return text === undefined || isClosedString ? source : source + source[0];
  });
  return { value: words.join(" "), line: text.slice(0, tokens[start]!.offset).split("\n").length };
}

/**
 * Checks a whole JAAS file with the JDK's grammar, which is stricter than that of `sasl.jaas.config`.
 * @throws KwireError `file`
 * @source sun.security.provider.ConfigFile
 */
export function checkJaasFile(bytes: Uint8Array, path: string): void {
  const content = Buffer.from(bytes).toString();
  const rest = tokensOf(content, FILE_TOKEN).reverse();
  const fail = (expected: string, offset: number, hint?: string): KwireError => {
    const location = `${path}, line ${content.slice(0, offset).split("\n").length}`;
    return new KwireError(`Java refuses this JAAS file: expected ${expected}`, { code: "file", location, hint });
  };
  const take = (expected: string, fits: (token: JaasToken) => boolean): JaasToken => {
    const token = rest.pop();
    if (token && fits(token)) return token;
    const hint = token?.source === "#" ? "Start a comment with //, not with #." : undefined;
    throw fail(expected, token?.offset ?? content.trimEnd().length, hint);
  };
  const takeSymbol = (symbol: string): JaasToken => take(`"${symbol}"`, ({ source }) => source === symbol);
  const isText = ({ source, text }: JaasToken): boolean => text !== undefined && !source.startsWith("'");
  const names = new Set<string | undefined>();
  // A byte order mark becomes part of the first name, which does no harm if that entry is another one.
  if (/^(?:\ufeff(?!\w)|\ufeffKafkaClient|\ufffd)/.test(content))
    throw fail("UTF-8 without a byte order mark (BOM)", 0);
  while (rest.length > 0) {
    names.add(take("the name of a new entry", ({ text }) => text !== undefined && !names.has(text)).text);
    takeSymbol("{");
    while (rest.at(-1)?.source !== "}") {
      take('a login module or "}"', isText);
      take("required, requisite, sufficient or optional", (token) => isText(token) && FLAGS.test(token.text!));
      while (rest.at(-1)?.source !== ";") {
        take("an option or a semicolon", isText);
        takeSymbol("=");
        take("a value in double quotes", isText);
      }
      takeSymbol(";");
    }
    takeSymbol("}");
    takeSymbol(";");
  }
}
