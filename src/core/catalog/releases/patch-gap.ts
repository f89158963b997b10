// The catalogue has the newest patch of each release. This is what an earlier patch lacked by mistake.

/**
 * The first versions of an API, which one patch release lacks.
 * @source `JoinGroupRequest.json` in Kafka 4.0.0 and 4.0.1, KAFKA-19444
 */
export const PATCH_GAP = {
  release: "4.0.0",
  restoredIn: "4.0.1",
  api: "JoinGroup",
  apiKey: 11,
  versions: [0, 1],
} as const;

/** Whether a release, as a user wrote it, is the one with the gap. */
export function hasPatchGap(release: string | undefined): boolean {
  return release?.trim().replace(/^v/, "") === PATCH_GAP.release;
}

/** Whether a version of a request or response is in the gap. */
export function isInPatchGap(messageName: string, version: number): boolean {
  const { api, versions } = PATCH_GAP;
  return messageName.replace(/(?:Request|Response)$/, "") === api && versions.some((lacking) => lacking === version);
}

/** Returns a sentence with the versions, the release that lacks them, and the one that has them again. */
export function describePatchGap(verb: "lacks" | "also lacks" = "lacks"): string {
  const { release, restoredIn, api, versions } = PATCH_GAP;
  return `Kafka ${release} ${verb} ${api} v${versions.join(" and v")}, which ${restoredIn} has again.`;
}
