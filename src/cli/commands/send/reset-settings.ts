import { KwireError } from "../../../core/error/index.ts";
import { counted } from "../../../core/text/index.ts";
import type { Reset } from "../../../live/client/index.ts";
import { shellWord } from "../../io/shell-word.ts";
import { UNBROKEN } from "../../io/style.ts";

/**
 * Refuses an AlterConfigs request that would reset settings.
 * @throws KwireError `usage` with the flag that keeps each
 */
export function rejectResets(resets: readonly Reset[]): void {
  if (resets.length === 0) return;
  const lines = [
    ...resets.map(formatFlag),
    resets.some(({ value }) => value === null) && "Replace VALUE with the value that the broker hides.",
    "To change or reset a single setting, use IncrementalAlterConfigs.",
  ];
  const reason = `not sent: AlterConfigs would reset ${counted(resets.length, "setting")} that it doesn't list. To prevent that, add:`;
  throw new KwireError(reason, { code: "usage", hint: lines.filter(Boolean).join("\n  ") });
}

/** VALUE has no quotes, so a flag that is copied as it is can't overwrite a password. */
function formatFlag({ path, name, value }: Reset): string {
  const json = `{"name":${JSON.stringify(name)},"value":${value === null ? "VALUE" : JSON.stringify(value)}}`;
  return `${UNBROKEN}--set ${shellWord(`${path}=${json}`)}`;
}
