import { defaultCatalog } from "../../../core/catalog/index.ts";
import { isReading } from "../model/state-parts.ts";
import type { CheckResult } from "../results/judge.ts";

/** Whether a check sends a version that Kafka 4 has removed, or reads what such a version has written. */
export function needsRemovedVersion(check: CheckResult): boolean {
  return isRemoved(check) || (isReading(check.api ?? "") && isRemoved(check.failure?.earlierSteps.at(-1) ?? {}));
}

function isRemoved({ api = "", version }: { api?: string; version?: number | undefined }): boolean {
  const versions = defaultCatalog().findApi(api)?.versions;
  return version !== undefined && versions !== undefined && version >= 0 && version < versions.lowest;
}
