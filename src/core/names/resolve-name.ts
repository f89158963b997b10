import { groupsByKey } from "../collections/index.ts";
import { listReadings, MESSAGE_KINDS, type NameReading, simplify } from "./readings.ts";

/** Something that has a name. */
export interface KnownName {
  /** `API`, `message`, `error`, `field`, `value` or another word. You can put it before the name: `error 6`. */
  kind: string;
  /** Its own name first. */
  names: readonly string[];
  /** What client libraries call it. These only count in a text that looks like code. */
  clientNames?: readonly string[] | undefined;
  /** Names in client libraries that look like its name, but mean something else. */
  lookAlikes?: readonly string[] | undefined;
}

/** A meaning of a text, with what the text says besides the name. */
export type NameMatch<Known> = { known: Known } & Pick<NameReading, "version" | "direction">;

/** Returns all that a text can mean equally well. It never corrects a typo. */
export type NameResolver<Known> = (text: string) => NameMatch<Known>[];

/** Prepares the function that decides what a name means. */
export function createNameResolver<Known extends KnownName>(knownNames: readonly Known[]): NameResolver<Known> {
  const byName = indexBy(knownNames, listSpellings);
  const byClientName = indexBy(knownNames, ({ clientNames = [] }) => clientNames);
  return (text) => {
    for (const reading of listReadings(text.trim())) {
      const { name, isCode, version, direction } = reading;
      const key = simplify(name);
      const found = new Set([...byName(key), ...(isCode ? byClientName(key) : [])]);
      const fitting = [...found].filter((known) => fits(known, reading, text));
      if (fitting.length > 0) return choose(fitting, name).map((known) => ({ known, version, direction }));
    }
    return [];
  };
}

function indexBy<Known>(
  all: readonly Known[],
  listNames: (known: Known) => readonly string[],
): (key: string) => Known[] {
  const pairs = all.flatMap((known) => listNames(known).map((name) => ({ known, key: simplify(name) })));
  const groups = groupsByKey(pairs, ({ key }) => key);
  return (key) => groups.get(key)?.map(({ known }) => known) ?? [];
}

function listSpellings({ kind, names }: KnownName): string[] {
  return names.filter(Boolean).flatMap((name) => [name, `${kind} ${name}`]);
}

function fits({ kind, names, lookAlikes = [] }: KnownName, { kinds, number }: NameReading, text: string): boolean {
  if (kinds && !kinds.includes(kind)) return false;
  if (number !== undefined && !names.includes(number)) return false;
  return !lookAlikes.some((lookAlike) => text.includes(lookAlike));
}

/** Chooses among things whose names only differ in letter case and separators. */
function choose<Known extends KnownName>(found: Known[], name: string): Known[] {
  const messages = found.filter(({ kind }) => MESSAGE_KINDS.includes(kind));
  // A number is an error code as much as an API key.
  if (messages.length > 0) return /^\d+$/.test(name) ? found : messages;
  const ofKind = found.filter(({ kind, names }) => name === `${kind} ${names[0]}`);
  if (ofKind.length > 0) return ofKind;
  // `session.timeout.ms` is the setting, and `SessionTimeoutMs` the field.
  const exact = found.filter((known) => listSpellings(known).some((spelling) => isSameWord(spelling, name)));
  // `CLIENT_ID` is a constant, and `client_id` a field.
  const constants = exact.filter(({ kind, names }) => kind === "value" && names.includes(name.toUpperCase()));
  if (constants.length > 0 && /[a-z]/.test(name) && found.some((known) => isFieldNamed(known, name)))
    return found.filter((known) => !constants.includes(known));
  if (exact.length > 0) return exact;
  // `OffsetOutOfRange` is the error, and `offset-out-of-range` a rule.
  const errors = found.filter(({ kind }) => kind === "error");
  return errors.length > 0 && /[a-z][A-Z]/.test(name) ? errors : found;
}

function isSameWord(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/** Whether a field has a name by itself, and not only after its message. */
function isFieldNamed({ kind, names }: KnownName, name: string): boolean {
  return kind === "field" && names.some((path) => !path.includes(".") && simplify(path) === simplify(name));
}
