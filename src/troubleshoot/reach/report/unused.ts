import { listed, quoted } from "../../../core/text/index.ts";
import type { Described } from "../../diagnosis/index.ts";
import type { DialOutcome } from "../obstacle.ts";
import type { DialSetup } from "../setup.ts";

const ROLE_KEY = /^((?:(?:main|restore|global)\.)?consumer|producer|admin)\.(?!override\.)/;
const PROFILE_KEY = /^%([\w-]+)/;

/** Returns a line on the settings that kwire left out, with the flags that test them. */
export function describeUnused({ file }: DialSetup): string[] {
  const names = file?.unused.map(({ name }) => name) ?? [];
  if (names.length === 0) return [];
  const flags = names.flatMap((name) => {
    const role = file?.application ? undefined : ROLE_KEY.exec(name)?.[1];
    const profile = PROFILE_KEY.exec(name)?.[1];
    return role ? `--config-section ${role}` : profile ? `--profile ${profile}` : [];
  });
  const advice =
    flags.length > 0 ? ` To test more, add ${[...new Set(flags)].slice(0, 5).map(quoted).join(" or ")}.` : "";
  return [`kwire didn't use ${listed(names.map(quoted))}, which could change the address, TLS or the login.${advice}`];
}

/** Whether a failed try might have worked with the unused settings. An advertised address is the cluster's matter. */
export function dependsOnUnused({ nodeId, end }: DialOutcome, { file, hasFileAddresses }: DialSetup): boolean {
  if (!file || nodeId !== undefined || end.kind !== "failed") return false;
  const isAtAddress = end.step === "name" || end.step === "tcp";
  return file.unused.some(({ explains }) =>
    isAtAddress ? explains === "all" && hasFileAddresses : explains !== "none",
  );
}

/** Turns a problem of the tested settings into a note, because the application may not have it. */
export function toUnprovenNote(finding: Described): Described {
  const doubt = "Your application may not have this problem, because kwire didn't use some of its settings.";
  return { ...finding, isNote: true, details: [...finding.details, doubt] };
}
