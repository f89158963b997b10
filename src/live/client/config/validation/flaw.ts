import type { ConfigFile } from "../config-file.ts";
import { describeStrayCharacters } from "../stray-characters.ts";

/** A setting that a client can't work with. Its texts quote no value but numbers, because any may hold a secret. */
export interface SettingFlaw {
  key: string;
  /** The rest of a sentence that starts with the key. */
  reason: string;
  fix: string;
  settings?: string[];
  /** Whether the client may work all the same. */
  isNote?: boolean;
  /** Whether only some releases of the client refuse it. That makes it a note. */
  dependsOnVersion?: boolean;
}

/** Returns a setting as a number. NaN if it is unknown, so that every comparison is false. */
export function readNumber(file: ConfigFile, key: string, fallback: number = Number.NaN): number {
  return file.has(key) ? Number(file.peek(key) || Number.NaN) : fallback;
}

/** Makes a flaw that one line corrects. */
export function requireValue(key: string, value: string | number, reason: string): SettingFlaw {
  return { key, reason, fix: "Change the setting.", settings: [`${key}=${value}`] };
}

/** Makes a flaw for each of these keys that the file has. */
export function forbidKeys(file: ConfigFile, keys: string[], condition: string): SettingFlaw[] {
  return keys
    .filter((key) => file.has(key))
    .map((key) => ({ key, reason: `can't be set ${condition}`, fix: `Remove \`${key}\`.` }));
}

/** Makes a flaw if the file has a key, but not another that it needs. */
export function requireKey(file: ConfigFile, key: string, needed: string): SettingFlaw[] {
  return file.has(key) && !file.has(needed) ? [{ key, reason: `needs \`${needed}\``, fix: `Add \`${needed}\`.` }] : [];
}

/** Compares each value with the range or the words that a client takes. */
export function* checkValues(
  file: ConfigFile,
  table: ReadonlyMap<string, string | undefined>,
  parseNumber: (text: string) => number,
): Generator<SettingFlaw> {
  for (const [key, allowed] of table) {
    const value = file.peek(key);
    if (!allowed || value === undefined || value.includes("${")) continue;
    const [min, max] = allowed.split("..");
    const words = allowed.replace("~", "").split("|");
    const isValid =
      max === undefined
        ? words.includes(allowed.startsWith("~") ? value.toLowerCase() : value)
        : parseNumber(value) >= Number(min || -Infinity) && parseNumber(value) <= Number(max || Infinity);
    const expected =
      max === undefined ? `one of ${words.join(", ")}` : `an integer${min && ` from ${min}`}${max && ` up to ${max}`}`;
    const fix = /["'#]/.test(value)
      ? "Remove the quotes or the comment, which count as part of the value."
      : (describeStrayCharacters(value) ?? "Correct the value.");
    if (!isValid) yield { key, reason: `must be ${expected}`, fix };
  }
}

/** Both clients leave these settings to the broker in the new group protocol. */
export function checkNewGroupProtocol(file: ConfigFile): SettingFlaw[] {
  const keys = ["session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy"];
  return forbidKeys(
    file,
    keys.filter((key) => file.peek(key)),
    "with the group protocol `consumer`",
  );
}

/** Both clients have these rules for an idempotent producer. */
export function* checkIdempotence(file: ConfigFile, isJava: boolean): Generator<SettingFlaw> {
  const value = file.peek("enable.idempotence") ?? "";
  const isTransactional = file.has("transactional.id");
  if (/^(?:false|f|0)$/i.test(value)) {
    if (isTransactional) yield requireValue("enable.idempotence", "true", "must be true with `transactional.id`");
    return;
  }
  const isRequired = isTransactional || /^(?:true|t|1)$/i.test(value);
  const conflicts: SettingFlaw[] = [];
  const purpose = "for an idempotent or transactional producer";
  const pick = (key: string, alias: string): string => (isJava ? key : file.later(key, alias));
  const [acks, retries] = [pick("acks", "request.required.acks"), pick("retries", "message.send.max.retries")];
  if (readNumber(file, acks) >= 0) conflicts.push(requireValue(acks, "all", `must be \`all\` ${purpose}`));
  if (readNumber(file, retries) === 0) conflicts.push(requireValue(retries, 2147483647, `can't be 0 ${purpose}`));
  if (isRequired) yield* conflicts;
  const inFlight = pick("max.in.flight.requests.per.connection", "max.in.flight");
  if (!(readNumber(file, inFlight) > 5)) return;
  if (isRequired) yield requireValue(inFlight, 5, `must be at most 5 ${purpose}`);
  else if (isJava)
    yield {
      ...requireValue(inFlight, 5, "must be at most 5 since Kafka 4.0, unless idempotence is off"),
      dependsOnVersion: true,
    };
}
