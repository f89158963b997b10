import { amountText, chooseAmount, type SettingChange, USUAL, type Usual } from "./amounts.ts";
import type { ClientSettingName } from "./client-settings.ts";
import type { FrameworkUse } from "./frameworks.ts";
import type { Library } from "./libraries.ts";
import { amountIn } from "./line-amounts.ts";
import { SERVER_SETTINGS, type ServerSettingName } from "./server-settings.ts";
import type { Setting } from "./setting.ts";
import { assignment, findSetting, limitsOf } from "./setting-text.ts";

/** A line to copy into a configuration. If no value is known to be right, `code` is only the setting's name. */
export interface SettingLine {
  code: string;
  remarks: string[];
}

/** What a step knows about the amount that it changes. */
export interface Occasion extends Partial<SettingChange> {
  /** The reader's error. A new amount goes beyond the one in it. */
  line?: string | undefined;
  /** Whether to leave the setting out, unless the line has an amount above its default. */
  ifExceeded?: boolean | undefined;
}

/**
 * Writes a client setting with a value that works, and then the settings that it needs. Empty if the library lacks it.
 * @throws Error if the setting is an amount, and the occasion has no direction
 */
export function clientLines(
  client: FrameworkUse & { library: Library },
  name: ClientSettingName,
  occasion: Occasion,
): SettingLine[] {
  const own = findSetting(client, name);
  if (!own || !isNeeded(own, name, occasion)) return [];
  const { library } = client;
  const usual = (USUAL as Partial<Record<ClientSettingName, Usual>>)[name];
  const value = valueFor(own, name, usual, occasion);
  const lines = [lineOf(library, own, value)];
  if (own.alongWith && value) lines.push(lineOf(library, { name: own.alongWith }, value));
  if (own.inConsumer) {
    const { code, remarks } = lineOf(library, own.inConsumer, valueFor(own.inConsumer, name, usual, occasion));
    lines.push({ code, remarks: ["in a consumer", ...remarks] });
  }
  for (const other of own.requires ?? []) {
    const line = lineOf(library, other, other.value);
    lines.push(other.isMaximum ? { ...line, remarks: ["or less"] } : line);
  }
  return lines;
}

/** Like {@link clientLines}, for a setting of the cluster or of Connect. */
export function serverLines(name: ServerSettingName, occasion: Occasion): SettingLine[] {
  const own = { ...SERVER_SETTINGS[name], name };
  return isNeeded(own, name, occasion) ? [lineOf("Java", own, serverValue(name, occasion))] : [];
}

/** Returns a value that works for a setting of the cluster or of Connect. Undefined if none is known to be right. */
export function serverValue(name: ServerSettingName, occasion: Occasion): string | undefined {
  const own = SERVER_SETTINGS[name];
  return valueFor({ ...own, name }, name, own.usual, occasion);
}

function isNeeded(setting: Setting, name: string, { ifExceeded, line = "" }: Occasion): boolean {
  return !ifExceeded || (amountIn(line, setting, name, "raise") ?? 0) > setting.default!;
}

function valueFor(setting: Setting, name: string, usual: Usual = {}, occasion: Occasion): string | undefined {
  if (!setting.unit) return setting.value;
  const { direction, isUndo, line = "" } = occasion;
  if (!direction) throw new Error(`a step with ${name} needs a direction: "raise" or "lower"`);
  const amount = chooseAmount(setting, usual, { direction, isUndo }, amountIn(line, setting, name, direction));
  return amount === undefined ? undefined : amountText(setting, amount);
}

function lineOf(library: Library, setting: Setting, value: string | undefined): SettingLine {
  const { name, place, condition } = setting;
  const remark = place ?? condition;
  const remarks = remark ? [remark] : limitsOf(setting);
  if (value !== undefined) return { code: assignment(library, { name, value }), remarks };
  return { code: name, remarks: setting.unit ? [...rangeOf(setting), ...limitsOf(setting)] : ["remove this option"] };
}

/** Says what the reader has to know to choose an amount. */
function rangeOf(setting: Setting): string[] {
  const { default: byDefault, highest } = setting;
  if (byDefault === undefined) return [];
  if (!Number.isFinite(byDefault)) return ["no limit by default"];
  // The name of the limit says more than its default.
  const limit = highest === undefined || setting.atMost ? [] : [`the usual limit is ${amountText(setting, highest)}`];
  return [`the default is ${amountText(setting, byDefault)}`, ...limit];
}
