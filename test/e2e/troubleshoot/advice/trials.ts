import {
  amountText,
  chooseAmount,
  type SettingDirection,
  USUAL,
  type Usual,
} from "../../../../src/troubleshoot/advice/amounts.ts";
import { CLIENT_SETTINGS, type ClientSettingName } from "../../../../src/troubleshoot/advice/client-settings.ts";
import type { Role } from "../../../../src/troubleshoot/advice/frameworks.ts";
import type { Library } from "../../../../src/troubleshoot/advice/libraries.ts";
import type { Setting } from "../../../../src/troubleshoot/advice/setting.ts";
import { type Listener, SCENES, type Values } from "./scenes.ts";

/** Settings to make a client with. */
export interface Trial {
  title: string;
  role: Role;
  listener: Listener;
  values: Values;
  isValid: boolean;
}

/** Returns each setting of a library as it is advised, and then without each thing that it is said to need. */
export function trialsOf(library: Library): Trial[] {
  return (Object.keys(CLIENT_SETTINGS) as ClientSettingName[]).flatMap((name) => {
    const setting = CLIENT_SETTINGS[name].libraries[library];
    if (!setting) return [];
    const { role, listener = "plain", before } = SCENES[name];
    const trial = (remark: string, isValid: boolean, changes: readonly Setting[]): Trial => ({
      title: `${name}: ${remark}`,
      role,
      listener,
      values: changed(before?.[library] ?? {}, changes),
      isValid,
    });
    const { requires = [], inConsumer, alongWith, atMost, atLeast, below, above } = setting;
    const advised = withValues(name, setting);
    const own = advised[0]!;
    const trials = advised.map((one) =>
      trial("as advised", true, [one, ...requires, ...(alongWith ? [{ ...one, name: alongWith }] : [])]),
    );
    for (const missing of requires.filter(({ isSwitch }) => !isSwitch))
      trials.push(trial(`without ${missing.name}`, false, [own, ...requires.filter((other) => other !== missing)]));
    for (const one of inConsumer ? withValues(name, inConsumer) : [])
      trials.push({ ...trial("in a consumer", true, [one]), role: "consumer" });
    const bound = below ?? above;
    if (bound) trials.push(trial(`equal to ${bound}`, false, [own, { ...own, name: bound }]));
    const limit = atMost ?? atLeast;
    if (!limit) return trials;
    trials.push(trial(`equal to ${limit}`, true, [own, { ...own, name: limit }]));
    trials.push(trial(`beyond ${limit}`, false, [own, { name: limit, value: shifted(own, atMost ? -500 : 500) }]));
    return trials;
  });
}

/** Returns an amount with its value for each direction. If steps only name it, that is the usual one. */
function withValues(name: ClientSettingName, setting: Setting): Setting[] {
  const usual = (USUAL as Partial<Record<string, Usual>>)[name];
  if (!usual) return [setting];
  return (Object.keys(usual) as SettingDirection[]).map((direction) => {
    const amount = chooseAmount(setting, usual, { direction }) ?? usual[direction]!;
    return { ...setting, value: amountText(setting, amount) };
  });
}

function shifted({ value, unit }: Setting, ms: number): string {
  return unit === "duration" ? `${value} + ${ms} * time.Millisecond` : String(Number(value) + ms);
}

function changed(before: Values, changes: readonly Setting[]): Values {
  const values = { ...before };
  for (const { name, value } of changes) {
    if (value === undefined) delete values[name];
    else values[name] = value;
  }
  return values;
}
