import { existsSync } from "node:fs";
import { KwireError } from "../../../core/error/index.ts";
import type { ApplicationSettings } from "./application/application.ts";
import { spellKey, spellLine } from "./application/spelling.ts";
import { isClientKey } from "./client-keys.ts";
import type { Property } from "./properties.ts";
import { type Resolved, resolveVariables } from "./providers.ts";
import { type Readings, readingsOf } from "./readings.ts";
import { describeStrayCharacters } from "./stray-characters.ts";
import { findUnusedClientKeys, type UnusedSetting } from "./unused.ts";

const BACKSLASH_HINT = "In Java's files, a backslash starts an escape or continues the line. Write it as \\\\.";

/** An error that names the line of a setting. */
class SettingError extends KwireError {}

/** A client's settings under Kafka's keys. Errors name a line and never quote it: it may have a password. */
export class ConfigFile {
  /** Whether kcat would refuse the file. */
  readonly isOnlyForJava: boolean;
  /** Whether it is read as a file of kcat or librdkafka. */
  readonly isForKcat: boolean;
  /** Only an application's own file has it. */
  readonly application: ApplicationSettings | undefined;
  /** Set if the file is neither a client's nor an application's. */
  readonly format: Readings["format"];
  readonly path: string;
  readonly #properties: ReadonlyMap<string, Property>;
  readonly #readings: Readings;
  #unused: UnusedSetting[] | undefined;

  /** @throws KwireError `file` */
  constructor(path: string, readings: Readings = readingsOf(path)) {
    this.isOnlyForJava = readings.isOnlyForJava;
    this.isForKcat = readings.isForKcat === true;
    this.application = readings.application;
    this.format = readings.format;
    this.path = path;
    this.#properties = new Map(readings.likely.map((property) => [property.key, property]));
    this.#readings = readings;
  }

  /** The keys of all settings. */
  get keys(): string[] {
    return [...this.#properties.keys()];
  }

  /** The prefix of the tested client's keys, such as `spring.kafka.consumer`. */
  get prefix(): string {
    return this.application?.sections[0]?.prefix ?? this.#readings.prefix ?? "";
  }

  /** Whether the file says if it uses TLS. Otherwise, kwire only assumes the protocol. */
  get statesProtocol(): boolean {
    return this.has("security.protocol") && !this.format && this.application?.sections[0]?.protocolSource !== "login";
  }

  /** Everything that could change the connection, and that kwire didn't use. */
  get unused(): UnusedSetting[] {
    if (this.#unused) return this.#unused;
    const ofClients = this.clients.flatMap((client) => findUnusedClientKeys([...client.#properties.values()]));
    const all = [...(this.application?.unused ?? this.#readings.unused ?? []), ...ofClients];
    this.#unused = [...new Map(all.map((setting) => [setting.name, setting])).values()];
    return this.#unused;
  }

  /** The settings of each client that connects in this way, such as Spring's consumer and producer. */
  get clients(): ConfigFile[] {
    const { application } = this;
    if (!application) return [this];
    const entries = this.#readings.likely.filter(({ isEntry }) => isEntry);
    return application.sections.map((section) => {
      const likely = [...entries, ...section.settings.values()];
      return new ConfigFile(this.path, {
        ...this.#readings,
        likely,
        application: { ...application, sections: [section] },
      });
    });
  }

  /** The key that directly follows a byte order mark in a file of properties. */
  get keyAfterBom(): string | undefined {
    if (!this.#readings.hasBom || this.format || (this.application?.syntax ?? "properties") !== "properties")
      return undefined;
    return [...this.#properties.values()].find(({ line, path = this.path }) => line === 1 && path === this.path)?.key;
  }

  has(key: string): boolean {
    return this.#properties.has(key);
  }

  /** Like `get`, but undefined for a value that kwire can't resolve. */
  peek(key: string): string | undefined {
    const resolved = this.#properties.get(key)?.problem ? undefined : this.resolve(key);
    return resolved?.failures.length ? undefined : resolved?.text;
  }

  /** Returns this file's name for a client's key. Any other text stays as it is. */
  spell(key: string): string {
    const name = this.#properties.get(key)?.name;
    if (name || !isClientKey(key)) return name ?? key;
    return this.application ? spellKey(this.application, key) : this.#addPrefix(key);
  }

  /** Writes a line `key=value` for this file. */
  spellLine(line: string): string {
    return this.application ? spellLine(this.application, line) : this.#addPrefix(line);
  }

  #addPrefix(text: string): string {
    return this.prefix ? `${this.prefix}.${text}` : text;
  }

  /** Returns the path and the line of a key that the file has. */
  locate(key: string): string {
    const { path = this.path, line } = this.#properties.get(key)!;
    return `${path}, line ${line}`;
  }

  /** Runs a function that can tell a wrong value. If it fails, it gets the values as the other tool reads them. */
  inEitherReading<Result>(read: (file: ConfigFile) => Result): Result {
    const { isOnlyForJava, likely, other } = this.#readings;
    try {
      return read(this);
    } catch (error) {
      if (!other) throw error;
      try {
        // A setting that the other tool doesn't see stays, so a broken store is never just left out.
        return read(new ConfigFile(this.path, { isOnlyForJava, likely: [...likely, ...other] }));
      } catch {
        throw error;
      }
    }
  }

  /** Returns the settings whose keys have a prefix, without it. Variables keep their providers. */
  section(prefix: string): ConfigFile {
    const { isOnlyForJava, likely, other } = this.#readings;
    const own = (properties: readonly Property[]): Property[] =>
      properties
        .filter(({ key }) => key.startsWith(prefix) || key.startsWith("config.providers"))
        .map((property) => ({ ...property, key: property.key.replace(prefix, "") }));
    return new ConfigFile(this.path, { isOnlyForJava, likely: own(likely), other: other && own(other) });
  }

  /** Returns the options inside the value of a key as Java's settings. Their errors name the line of that key. */
  nested(key: string, options: ReadonlyMap<string, string>): ConfigFile {
    const line = this.#properties.get(key)?.line ?? 0;
    const likely = Array.from(options, ([key, value]) => ({ key, value, line }));
    return new ConfigFile(this.path, { isOnlyForJava: true, likely });
  }

  /** Whether a value is written on one line. A continued line or a variable can bring a password into any other. */
  isQuotable(key: string): boolean {
    const property = this.#properties.get(key);
    if (!property) return true;
    const isContinued = property.isComposed || (property.written?.length ?? 1) > 1;
    const hasVariable = this.get(key) !== trimmed(property.value);
    return !isContinued && !hasVariable;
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
    // Such a password would only fail at the broker, without a hint.
    if (text.includes("\ufffd")) throw this.error(key, "expected UTF-8, got invalid bytes. Save the file as UTF-8");
    const { written = [] } = property;
    const quotable = failures.map(({ variable, reason }) => {
      const mayBeSplit = written.length > 1 && !written.some((line) => line.includes(variable));
      return { variable, reason: mayBeSplit ? "a variable in the continued lines has no value" : reason };
    });
    return { text: trimmed(text), failures: [...(property.failures ?? []), ...quotable] };
  }

  /** Reads the file that a key names, if the key has a value. */
  readFile<Result>(key: string, read: (path: string) => Result): Result | undefined {
    const value = this.get(key);
    if (!value) return undefined;
    const asUtf8 = Buffer.from(value, "latin1").toString();
    const isMisread = !/[^\0-\xff]/.test(value) && !existsSync(value) && existsSync(asUtf8);
    const path = isMisread ? asUtf8 : value;
    try {
      return read(path);
    } catch (error) {
      if (!lacksLine(error)) throw error;
      // A private key can be in the place of its path.
      const isPlainPath = this.isQuotable(key) && !/=|-----/.test(path);
      const hints = [error.hint, this.#hasBackslashNear(key) ? BACKSLASH_HINT : undefined];
      throw this.error(key, isPlainPath ? error.message : error.reason, hints.filter(Boolean).join(" ") || undefined);
    }
  }

  /** Adds the line of a key to the errors of a function. */
  at<Result>(key: string, read: () => Result): Result {
    try {
      return read();
    } catch (error) {
      throw lacksLine(error) ? this.error(key, error.message, error.hint) : error;
    }
  }

  /** Whether Java drops a backslash from the path of a store, or from its passwords. */
  #hasBackslashNear(location: string): boolean {
    const keys = [location, location.replace(/location$/, "password")];
    if (location === "ssl.keystore.location") keys.push("ssl.key.password");
    const lines = keys.flatMap((key) => this.#properties.get(key)?.written ?? []);
    return lines.some((line) => line.replaceAll("\\\\", "").includes("\\"));
  }

  /** Returns an error for the line of a key. */
  error(key: string, reason: string, hint?: string): KwireError {
    const location = this.locate(key);
    const stray = describeStrayCharacters(this.#properties.get(key)!.value);
    return new SettingError(`${this.spell(key)}: ${reason}`, { code: "file", location, hint: hint ?? stray });
  }
}

function lacksLine(error: unknown): error is KwireError {
  return error instanceof KwireError && !(error instanceof SettingError);
}

/** Unlike `trim`, it keeps spaces that aren't ASCII. */
function trimmed(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text[start]! <= " ") start++;
  while (start < end && text[end - 1]! <= " ") end--;
  return text.slice(start, end);
}
