import {
  type ClientSettingName,
  type CommandTarget,
  clientLines,
  command,
  type FrameworkUse,
  findSetting,
  type GroupProtocol,
  type Library,
  onBroker,
  protocolsOf,
  type SettingLine,
  serverLines,
  serverValue,
} from "../advice/index.ts";
import { type AdviceTarget, checkStep } from "./checks.ts";
import { isRuledOut } from "./conditions.ts";
import type { Harmless, Situation, SituationStep } from "./situation.ts";

/** The known facts about the client that has a situation. */
export interface AdviceReader extends FrameworkUse {
  /** Without it, settings have Java's names. */
  library?: Library | undefined;
  /** The group protocols that the client may be using. By default, all that its library has. */
  protocols?: readonly GroupProtocol[] | undefined;
  /** Its error. New sizes and times go beyond those in it. */
  line?: string | undefined;
  /** Whether its text has the real error below a wrapper. The wrapper's usual causes then don't apply. */
  hasRoot?: boolean | undefined;
}

/** A situation in the words of one library. Code is in backticks. */
export interface Advice {
  happened: string;
  /** It starts with whether the situation is harmless. */
  impact: string;
  causes: string[];
  steps: AdviceStep[];
}

/** One thing to do, in the words of one library. */
export interface AdviceStep {
  text: string;
  /** Settings with their values, and commands for a POSIX shell. */
  code: string[];
  /** Marks the step that asks the cluster. */
  isCheck?: boolean;
}

type WithSteps = Partial<Pick<Situation, "check" | "steps" | "protocols" | "errors">>;

/** How the texts of one situation are written for one reader. */
interface Wording {
  protocols: readonly GroupProtocol[];
  write(text: string): string;
  /** Whether the reader's library has all settings in a text, and nothing contradicts the text's condition. */
  applies(text: string): boolean;
}

/** How a text says whether a situation is harmless. */
export const HARMLESS_LABELS: Readonly<Record<Harmless, string>> = {
  yes: "Harmless",
  often: "Often harmless",
  no: "Not harmless",
};

const SETTING = /\{([a-z.]{1,60})\}/g;
const LINK = /\[([^[\]]{1,100})\]\([\w/#-]{1,100}\)/g;

/**
 * Writes a situation for its reader. It leaves out causes and steps that don't apply to that reader.
 * @param target the broker, topic and group for the commands
 */
export function advise(situation: Situation, reader: AdviceReader, target: AdviceTarget = {}): Advice {
  const { write } = wordingFor(situation, reader);
  return {
    happened: write(situation.happened),
    impact: write(situation.impact),
    causes: situation.wraps && reader.hasRoot ? [] : likelyCauses(situation, reader),
    steps: adviceSteps(situation, reader, target),
  };
}

/** Returns the check of a situation or an area, and then its other steps. */
export function stepsOf({ check, steps = [] }: WithSteps, target: AdviceTarget = {}): readonly SituationStep[] {
  return check ? [checkStep(check, target), ...steps] : steps;
}

/** Writes the steps of a situation or an area for their reader. */
export function adviceSteps(source: WithSteps, reader: AdviceReader, target: AdviceTarget): AdviceStep[] {
  const { library, framework, line, hasRoot } = reader;
  const own = { ...reader, library: library ?? "Java" };
  const { protocols, write, applies } = wordingFor(source, reader);
  const isForReader = ({ text, only, unless, findsRoot }: SituationStep): boolean =>
    applies(text) &&
    !unless?.some((words) => line?.includes(words)) &&
    !(findsRoot && hasRoot) &&
    (!only || !library || only.some((program) => program === library || program === framework));
  return stepsOf(source, target).flatMap((step, i) => {
    if (!isForReader(step)) return [];
    const lines = [...settingLinesOf(step, own, protocols), ...serverLinesOf(step, line)];
    if (lines.length === 0 && (step.setting || step.serverSettings)) return [];
    const settings = lines.map(({ code, remarks }) => (remarks.length > 0 ? `${code}  (${remarks.join(", ")})` : code));
    const code = [...settings, ...commandsOf(step, target, line)];
    return { text: write(step.text), code, ...(i === 0 && source.check && { isCheck: true }) };
  });
}

/** Writes the causes of a situation for its reader. It leaves out those that don't apply. */
export function likelyCauses(
  situation: Pick<Situation, "causes" | "protocols" | "errors">,
  reader: AdviceReader,
): string[] {
  const { write, applies } = wordingFor(situation, reader);
  return situation.causes.filter(applies).map(write);
}

/** Returns the names of the settings in a situation's text. */
export function settingsIn(text: string): ClientSettingName[] {
  return Array.from(text.matchAll(SETTING), ([, name]) => name as ClientSettingName);
}

/** Gives the settings in a situation's text the names that they have in a library, or else Java's. */
export function withSettings(text: string, library: Library): string {
  return withNames(text, (name) => findSetting({ library }, name)?.name);
}

/**
 * Writes the commands of a step. Values that the step has win over those of the target.
 * @param line the reader's error
 */
export function commandsOf(step: SituationStep, target: CommandTarget = {}, line?: string): string[] {
  return (step.commands ?? []).map(({ name, ...own }) => {
    const value = own.setting && serverValue(own.setting, { ...step, line });
    return command(name, { ...target, value, ...own });
  });
}

/** Writes the settings that a step has for brokers or for Connect. */
export function serverLinesOf(step: SituationStep, line?: string): SettingLine[] {
  return (step.serverSettings ?? []).flatMap((name) => serverLines(name, { ...step, line }));
}

function wordingFor(situation: Pick<Situation, "protocols" | "errors">, reader: AdviceReader): Wording {
  const own = { ...reader, library: reader.library ?? "Java" };
  const protocols = situation.protocols ?? protocolsFor(reader);
  const nameOf = (name: ClientSettingName): string | undefined =>
    onBroker(name, protocols[0]) ?? findSetting(own, name)?.name;
  return {
    protocols,
    write: (text) => withNames(text, nameOf).replace(LINK, "$1"),
    applies: (text) =>
      settingsIn(text).every(nameOf) && !isRuledOut(text, reader.library, reader.line ?? "", situation.errors ?? []),
  };
}

function withNames(text: string, nameOf: (name: ClientSettingName) => string | undefined): string {
  return text.replace(SETTING, (_, name: ClientSettingName) => `\`${nameOf(name) ?? name}\``);
}

/** The line wins if it shows a protocol that the library isn't known to have. */
function protocolsFor({ library = "Java", framework, protocols }: AdviceReader): readonly GroupProtocol[] {
  const supported = protocolsOf(framework ?? library);
  const both = protocols?.filter((protocol) => supported.includes(protocol)) ?? supported;
  return both.length > 0 ? both : protocols!;
}

/** Writes a step's client setting, and the broker's for each group protocol in which that takes its place. */
function settingLinesOf(
  step: SituationStep,
  reader: AdviceReader & { library: Library },
  protocols: readonly GroupProtocol[],
): SettingLine[] {
  const { setting } = step;
  if (!setting) return [];
  const occasion = { ...step, line: reader.line };
  const ofBrokers = protocols.flatMap((protocol) => {
    const name = onBroker(setting, protocol);
    const where = `on the broker, for the ${protocol} protocol`;
    return name ? serverLines(name, occasion).map(({ code, remarks }) => ({ code, remarks: [where, ...remarks] })) : [];
  });
  const isOnClient = protocols.some((protocol) => !onBroker(setting, protocol));
  return [...(isOnClient ? clientLines(reader, setting, occasion) : []), ...ofBrokers];
}
