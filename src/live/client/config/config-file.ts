import { existsSync } from "node:fs";
import { KwireError } from "../../../core/error/index.ts";
import { decodeLatin1, decodeLeniently, isWideText, readSmallFile } from "../small-files.ts";
import { linesOf, type Property, parseJavaProperties, parseKcatProperties } from "./properties.ts";
import { type Resolved, resolveVariables } from "./providers.ts";

/** Keys that kcat refuses. */
const JAVA_KEY = /^(?:ssl\.truststore\.|ssl\.keystore\.(?:type|key|certificate)|config\.providers)/;
/** Keys that Java ignores. */
const KCAT_KEY =
  /^(?:metadata\.broker\.list|sasl\.(?:mechanisms|username|password|oauthbearer\.(?:config|extensions|method))|ssl\.(?:ca|certificate|crl)\.\w+|ssl\.key\.(?:location|pem)|enable\.ssl\.certificate\.verification)$/;
const JAAS = "sasl.jaas.config";

/** Java's client.properties, or a file of kcat and librdkafka. Errors name a line and never quote it: it may have a password. */
export class ConfigFile {
  /** Whether kcat would refuse the file. */
  readonly isOnlyForJava: boolean;
  readonly #path: string;
  readonly #properties: ReadonlyMap<string, Property>;

  /** @throws KwireError `file` */
  constructor(path: string) {
    const bytes = readSmallFile(path);
    const lines = linesOf(decodeLeniently(bytes), path);
    const binary = lines.findIndex((line) => line.includes("\0"));
    if (binary >= 0)
      throw new KwireError("expected key=value, got binary data", {
        code: "file",
        location: `${path}, line ${binary + 1}`,
      });
    let properties = parseJavaProperties(lines);
    const keys = properties.map(({ key }) => key);
    this.isOnlyForJava = keys.some((key) => JAVA_KEY.test(key));
    if (this.isOnlyForJava || keys.includes(JAAS)) {
      // Kafka's tools read ISO-8859-1, so UTF-8 would give another user name and password than theirs.
      if (!isWideText(bytes)) properties = parseJavaProperties(linesOf(decodeLatin1(bytes), path));
    } else if (!hasContinuedLine(lines)) {
      const forKcat = parseKcatProperties(lines);
      if (forKcat.some(({ key }) => KCAT_KEY.test(key))) properties = forKcat;
    }
    this.#path = path;
    this.#properties = new Map(properties.map((property) => [property.key, property]));
  }

  /** Of a key and its alias, returns the one that comes later in the file. */
  later(key: string, alias: string): string {
    const lineOf = (name: string): number => this.#properties.get(name)?.line ?? 0;
    return lineOf(alias) > lineOf(key) ? alias : key;
  }

  /** Returns a value, trimmed as both clients do. */
  get(key: string): string | undefined {
    const resolved = this.resolve(key);
    if (resolved?.failures[0]) throw this.error(key, resolved.failures[0].reason);
    return resolved?.text;
  }

  /** Like `get`, but variables without a value stay in the text. */
  resolve(key: string): Resolved | undefined {
    const property = this.#properties.get(key);
    if (!property) return undefined;
    if (property.problem) throw this.error(key, property.problem);
    const get = (other: string): string | undefined => this.#properties.get(other)?.value;
    const { text, failures } = this.at(key, () => resolveVariables(property.value, get));
    return { text: trimmed(text), failures };
  }

  /** Reads the file that a key names, if the key has a value. */
  readFile<Result>(key: string, read: (path: string) => Result): Result | undefined {
    const value = this.get(key);
    if (!value) return undefined;
    const asUtf8 = Buffer.from(value, "latin1").toString();
    const isMisread = !/[^\0-\xff]/.test(value) && !existsSync(value) && existsSync(asUtf8);
    const path = isMisread ? asUtf8 : value;
    // A key in the place of its path, or a line that runs into the next one, would end up in the error.
    if (!existsSync(path) && /=|-----/.test(path)) throw this.error(key, "expected the path of a file");
    return this.at(key, () => read(path));
  }

  /** Adds the line of a key to the errors of a function. */
  at<Result>(key: string, read: () => Result): Result {
    try {
      return read();
    } catch (error) {
      const isNew = error instanceof KwireError && !error.location?.startsWith(`${this.#path}, line `);
      throw isNew ? this.error(key, error.message, error.hint) : error;
    }
  }

  /** Returns an error for the line of a key. */
  error(key: string, reason: string, hint?: string): KwireError {
    const location = `${this.#path}, line ${this.#properties.get(key)!.line}`;
    return new KwireError(`${key}: ${reason}`, { code: "file", location, hint });
  }
}

/** Whether a backslash is followed by a line that kcat would refuse. */
function hasContinuedLine(lines: readonly string[]): boolean {
  return lines.some((line, index) => line.endsWith("\\") && /^\s*[^\s#=][^=]*$/.test(lines[index + 1] ?? ""));
}

/** Unlike `trim`, it keeps spaces that aren't ASCII. */
function trimmed(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text[start]! <= " ") start++;
  while (start < end && text[end - 1]! <= " ") end--;
  return text.slice(start, end);
}
