import { named, quoted } from "../../../core/text/index.ts";
import { CONNECTION_KEY, type ConfigFile, type SettingFlaw, validateConfig } from "../../../live/client/index.ts";
import { type Described, describedAs, NO_PICTURE, type Status } from "../../diagnosis/index.ts";
import type { DialSetup } from "../setup.ts";
import type { ObstacleAccount } from "./account.ts";
import { toUnprovenNote } from "./unused.ts";

const MAX_FINDINGS = 20;
const MAX_NAMES = 40;
const YAML_PLACE = "Put each line at the top level of the YAML, without indent, and remove the key's old line.";
const COMPOSE_PLACE = "Put each line under the service's `environment`, and remove the variable's old line.";
const ELSEWHERE = "kwire sees only the file. The application's code or environment can replace its settings.";
const BARE_HASH = {
  reason: "has a `#` in a value without quotes",
  effect: "Node's dotenv ends the value at the `#`, but a shell keeps all of it. kwire used the whole value.",
  fix: "Put the value in single quotes.",
};
const BARE_PATH = {
  reason: "has a path without `file:` or `classpath:`",
  effect:
    "Spring may look for it on the class path or in a web application's root folder. kwire looked on the disk first.",
  fix: "Put `file:` or `classpath:` before the path.",
};
const SERVERS_IN_MAP = {
  reason: "is overwritten by recent releases of Spring Boot, such as 3.5",
  effect: "The client gets no value from it.",
  fix: "Use `spring.kafka.bootstrap-servers`.",
};
const PLAINTEXT_TASKS = {
  reason: "isn't set, so some of Connect's tasks get neither the worker's TLS nor its login",
  effect: "Sink tasks read the `consumer.` keys, and source tasks read the `producer.` keys.",
  fix: "Repeat the worker's security settings with this prefix, unless each connector has its own.",
};

/**
 * Reports what the file's own client would refuse or ignore. It needs no broker.
 * @param hasWorked whether kwire has connected with the file's TLS and login
 */
export function judgeSettings(file: ConfigFile | undefined, hasWorked: boolean): Described[] {
  if (!file || file.format === "unknown") return [];
  const mayBeReplaced = file.unused.some(({ explains }) => explains !== "none");
  const refused = file.clients.flatMap((settings) => {
    const { client, flaws } = validateConfig(settings);
    return flaws.map(({ dependsOnVersion, ...flaw }) => {
      if (dependsOnVersion)
        return describeFlaw("invalid-setting", { ...flaw, isNote: true }, settings, "Older clients accept it.");
      const doubt = flaw.isNote ? " The file doesn't show which client you use." : "";
      const finding = describeFlaw("invalid-setting", flaw, settings, `With this setting, ${client} fails.${doubt}`);
      return mayBeReplaced && CONNECTION_KEY.test(flaw.key) ? toUnprovenNote(finding) : finding;
    });
  });
  return dropRepeats([...refused, ...describeUnbound(file, hasWorked), ...describeDoubts(file)]).slice(0, MAX_FINDINGS);
}

/** Several clients can share a setting. */
export function dropRepeats(found: readonly Described[]): Described[] {
  return [...new Map(found.map((finding) => [finding.summary, finding])).values()];
}

/** Makes a finding of a flaw, with the file's names. */
export function describeFlaw(
  id: ObstacleAccount["id"],
  flaw: SettingFlaw,
  file: ConfigFile,
  effect: string,
): Described {
  const { key, reason, ...advice } = flaw;
  const details = [effect, file.has(key) && `It is set in ${quoted(file.locate(key))}.`, ELSEWHERE];
  const summary = `${quoted(key)} ${reason}`;
  return spellFinding(
    describedAs({ id }, { ...advice, summary, details, subjects: [], evidence: [], picture: NO_PICTURE }),
    file,
  );
}

/** Whether the application may connect in another way than kwire does with its file. */
export function isDoubtful(file: ConfigFile): boolean {
  return file.unused.length > 0 || describeDoubts(file).length > 0;
}

/** Makes a note of each setting whose effect depends on something that the file doesn't show. */
function describeDoubts(file: ConfigFile): Described[] {
  return file.clients.flatMap((client) => {
    const note = (key: string, { effect, ...advice }: typeof BARE_HASH): Described =>
      describeFlaw("invalid-setting", { ...advice, key, isNote: true }, client, effect);
    const notes = [...(client.application?.sections[0]?.settings ?? [])].flatMap(
      ([key, { hasBareHash, isBarePath }]) =>
        hasBareHash || isBarePath ? note(key, hasBareHash ? BARE_HASH : BARE_PATH) : [],
    );
    if (/^spring.kafka.(?:(?:consumer|producer|admin).)?properties/i.test(client.spell("bootstrap.servers")))
      notes.push(note("bootstrap.servers", SERVERS_IN_MAP));
    if (client.has("key.converter") && !client.prefix && /SSL|SASL/i.test(client.peek("security.protocol") ?? ""))
      for (const key of ["consumer.security.protocol", "producer.security.protocol"])
        if (!client.has(key)) notes.push(note(key, PLAINTEXT_TASKS));
    return notes;
  });
}

function describeUnbound(file: ConfigFile, hasWorked: boolean): Described[] {
  const { misplaced = [], withoutServers = [] } = file.application ?? {};
  const flaws: SettingFlaw[] = misplaced.slice(0, MAX_FINDINGS).map(({ name, key, expected }) => ({
    key: name,
    reason: "isn't a name that Spring Boot binds",
    fix: `Use ${quoted(expected)}, unless your own code reads this key.`,
    isNote: file.has(key) || !CONNECTION_KEY.test(key) || (hasWorked && key !== "bootstrap.servers"),
  }));
  const { keyAfterBom } = file;
  if (keyAfterBom && CONNECTION_KEY.test(keyAfterBom))
    flaws.push({
      key: keyAfterBom,
      reason: "follows a byte order mark (BOM), which Java reads as part of the key",
      fix: "Save the file as UTF-8 without a BOM.",
      // Other readers may skip the mark, and PLAINTEXT is the default.
      isNote: Boolean(file.application) || file.isForKcat || file.peek(keyAfterBom) === "PLAINTEXT",
    });
  if (file.application?.lacksJaasSwitch && !file.has("sasl.jaas.config"))
    flaws.push({
      key: "spring.kafka.jaas",
      reason: "is ignored without `spring.kafka.jaas.enabled`",
      fix: "Set `spring.kafka.jaas.enabled` to `true`.",
      isNote: hasWorked || !/^SASL/i.test(file.peek("security.protocol") ?? ""),
    });
  if (!misplaced.some(({ key }) => key === "bootstrap.servers"))
    for (const key of withoutServers)
      flaws.push({
        key,
        reason: "has no bootstrap servers, and the default is `localhost:9092`",
        fix: "Set `spring.kafka.bootstrap-servers`.",
        isNote: true,
      });
  return flaws.map((flaw) => describeFlaw("invalid-setting", flaw, file, "The client gets no value from it."));
}

/** Puts a file's own names into a finding. It speaks of "your settings" only if kwire understood all of them. */
export function spellFinding(finding: Described, file: ConfigFile | undefined): Described {
  if (!file || isReadAsWritten(file)) return finding;
  const isUnderstood = file.application?.sections[0]?.isSpring && file.unused.length === 0;
  const spell = (text: string): string => {
    // A text that sends the user to the broker's log names the broker's settings.
    const spelled = text.includes("broker's log")
      ? text
      : text.replace(/`([a-z.]+)`/g, (_, key) => quoted(file.spell(key)));
    if (isUnderstood) return spelled;
    return spelled.replace(/([Yy])our settings/g, (_, y) => `${y === "Y" ? "The" : "the"} tested settings`);
  };
  const { summary, details, fix, settings } = finding;
  const place = /^services\..*\.environment/.test(file.application?.sections[0]?.prefix ?? "")
    ? COMPOSE_PLACE
    : YAML_PLACE;
  return {
    ...finding,
    summary: spell(summary),
    details: details.map((detail) => detail && spell(detail)),
    fix: settings?.length && file.application?.syntax === "yaml" ? `${spell(fix)} ${place}` : spell(fix),
    ...(settings && { settings: settings.map((line) => file.spellLine(line)) }),
  };
}

/** Whether it is a client's own file, and kwire has used all of it. */
function isReadAsWritten(file: ConfigFile): boolean {
  return !file.application && !file.format && !file.prefix && file.unused.length === 0;
}

/** Says which keys kwire used, unless that is obvious. */
export function describeReading(
  { file, hasFileAddresses }: DialSetup,
  found: readonly Described[],
  hasWorked: boolean,
): Status | undefined {
  if (!file || isReadAsWritten(file)) return undefined;
  const profiles = file.application?.profiles ?? [];
  const unused = file.unused.map(({ name }) => quoted(name));
  const isUnknown = file.format === "unknown";
  const used = new Set(file.keys.filter((key) => CONNECTION_KEY.test(key)).map((key) => quoted(file.spell(key))));
  for (const name of unused) used.delete(name);
  if (unused.length > MAX_NAMES) unused.push(`and ${unused.splice(MAX_NAMES).length} more`);
  const servers = quoted(file.spell("bootstrap.servers"));
  const isReplaced = !hasFileAddresses && used.delete(servers);
  const parts = [
    isUnknown && "kwire doesn't understand the format of this file",
    profiles.length > 0 && named("profile", profiles),
    `used ${[...used].join(", ") || "no key"}`,
    isReplaced && `--to replaces ${servers}`,
    unused.length > 0 && `didn't use ${unused.join(", ")}`,
  ];
  const result = found.some(({ isNote }) => !isNote)
    ? "failed"
    : !hasWorked || !hasFileAddresses || isUnknown || isDoubtful(file)
      ? "unknown"
      : "ok";
  return { part: "Settings", result, text: parts.filter(Boolean).join("; ") };
}
