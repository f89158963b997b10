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
    for (const { name, kinds, isCode, version, direction } of listReadings(text.trim())) {
      const key = simplify(name);
      const found = [...byName(key), ...(isCode ? byClientName(key) : [])];
      const allowed = [...new Set(found)].filter(
        ({ kind, lookAlikes = [] }) =>
          (kinds?.includes(kind) ?? true) && !lookAlikes.some((other) => text.includes(other)),
      );
      if (allowed.length > 0) return choose(allowed, name).map((known) => ({ known, version, direction }));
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

/** Chooses among things whose names only differ in letter case and separators. */
function choose<Known extends KnownName>(found: Known[], name: string): Known[] {
  const messages = found.filter(({ kind }) => MESSAGE_KINDS.includes(kind));
  // A number is an error code as much as an API key.
  if (messages.length > 0) return /^\d+$/.test(name) ? found : messages;
  const ofKind = found.filter(({ kind, names }) => name === `${kind} ${names[0]}`);
  if (ofKind.length > 0) return ofKind;
  // `CLIENT_ID` is a constant, and `client_id` a field.
  const isField = /[a-z]/.test(name) && found.some(({ kind }) => kind === "field");
  const fitting = isField ? found.filter((known) => !isConstant(known, name)) : found;
  // `session.timeout.ms` is the setting, and `SessionTimeoutMs` the field.
  const exact = fitting.filter((known) => listSpellings(known).some((own) => own.toLowerCase() === name.toLowerCase()));
  if (exact.length > 0) return exact;
  // `OffsetOutOfRange` is the error, and `offset-out-of-range` a rule.
  const errors = fitting.filter(({ kind }) => kind === "error");
  return errors.length > 0 && /[a-z][A-Z]/.test(name) ? errors : fitting;
}

function isConstant({ kind, names }: KnownName, name: string): boolean {
  return kind === "value" && names.some((known) => !/[a-z]/.test(known) && simplify(known) === simplify(name));
}
