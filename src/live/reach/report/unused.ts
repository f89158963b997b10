import { listed, quoted } from "../../../core/text/index.ts";
import type { Described } from "../../../traffic/diagnosis/index.ts";
import type { DialOutcome } from "../obstacle.ts";
import type { DialSetup } from "../setup.ts";

/** Returns the first sentence of a report, if kwire left out settings. */
export function describeUnused({ file }: DialSetup): string | undefined {
  const names = file?.unused.map(({ name }) => quoted(name)) ?? [];
  return names.length > 0
    ? `kwire didn't use ${listed(names)}, which could change the address, TLS or the login`
    : undefined;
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
  const fix = `First test the unused settings: give them as flags, or choose their profile or section. If they change nothing, the following advice applies. ${finding.fix}`;
  return { ...finding, isNote: true, fix };
}
