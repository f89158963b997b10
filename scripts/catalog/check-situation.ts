import { USUAL } from "../../src/causes/advice/amounts.ts";
import { SERVER_SETTINGS } from "../../src/causes/advice/server-settings.ts";
import type { Situation, SituationStep } from "../../src/causes/situations/situation.ts";
import { checkKeys } from "../../src/core/error/index.ts";

const KEYS: readonly (keyof Situation)[] = [
  "id",
  "title",
  "aliases",
  "happened",
  "harmless",
  "impact",
  "causes",
  "steps",
  "follows",
  "wraps",
  "atBootstrap",
  "atAdvertised",
  "protocols",
  "errors",
  "messages",
];
const STEP_KEYS: readonly (keyof SituationStep)[] = [
  "text",
  "setting",
  "serverSettings",
  "commands",
  "only",
  "direction",
  "isUndo",
  "ifExceeded",
];

/**
 * Returns a situation from `catalog/situations/` as it is.
 * @throws Error if it has an unknown key, or if a step doesn't say which way it changes an amount
 */
export function checked(situation: Situation): Situation {
  checkKeys(situation, KEYS, situation.id);
  for (const [i, step] of situation.steps.entries()) {
    const place = `${situation.id}.steps[${i}]`;
    checkKeys(step, STEP_KEYS, place);
    if (step.direction === undefined && !changesAmount(step)) continue;
    if (step.direction !== "raise" && step.direction !== "lower")
      throw new Error(`${place}: expected "direction": "raise" or "lower", because the step changes an amount`);
    if (!step.text.toLowerCase().includes(step.direction))
      throw new Error(`${place}: expected the word "${step.direction}" in its text, got "${step.text}"`);
  }
  return situation;
}

function changesAmount({ setting, serverSettings = [], commands = [] }: SituationStep): boolean {
  const ofServers = [...serverSettings, ...commands.flatMap((command) => command.setting ?? [])];
  return (setting !== undefined && setting in USUAL) || ofServers.some((name) => SERVER_SETTINGS[name]?.unit);
}
