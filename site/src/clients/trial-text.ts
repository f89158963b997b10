import type { SettingTrial } from "./results.ts";

/** Says what each setting did. One only avoided a failure if each run with it passed, and each run without it failed. */
export function describeTrials(trials: readonly SettingTrial[]): string {
  return trials.map(describeTrial).join(" ") || "No setting of the client was tried.";
}

function describeTrial({ setting, runCount, passesWith, failuresWithout }: SettingTrial): string {
  if (passesWith === 0) return `With \`${setting}\`, the check passed none of ${runCount} runs.`;
  if (passesWith === runCount && failuresWithout === runCount)
    return `\`${setting}\` avoided it on the simulated cluster. The check passed all ${runCount} runs with it, and failed all ${runCount} without it.`;
  return `\`${setting}\` had no clear effect. The check passed ${passesWith} of ${runCount} runs with it, and failed ${failuresWithout} without it.`;
}
