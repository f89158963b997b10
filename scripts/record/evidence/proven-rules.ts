/** Finds the rules that the tests in `test/e2e/kafka/` prove on real Kafka. @module */

import { globSync, readFileSync } from "node:fs";
import { type ListedCheck, listChecks } from "../../../src/conformance/broker/index.ts";
import type { StoredResponse } from "../../../src/conformance/broker/model/expectations.ts";
import { listBrokenRequests } from "../../../test/core/rules/broken-requests.ts";
import { REFUSALS } from "../../../test/e2e/kafka/formats/refusals.ts";
import { NEWEST_RELEASE } from "../../catalog/releases.ts";
import { ROOT } from "../../lib/repository.mjs";
import { listAllRules } from "./cited-names.ts";

/** The start of a title such as `test("first-rule, second-rule: what happens"`, also after `test.each(...)`. */
const RULES_IN_TITLE = /(?:\btest|\blongTest|\))\(\s*"([a-z\d, -]+): /g;

/** Returns the broker checks with a recorded response of the newest Kafka. One that is absent there has none. */
export function listRecordedChecks(): ListedCheck[] {
  const recordings: StoredResponse[] = JSON.parse(
    readFileSync(`${ROOT}src/conformance/broker/model/recorded.json`, "utf8"),
  );
  const recordedIds = new Set(recordings.flatMap(({ id, versions }) => (versions[NEWEST_RELEASE.name] ? id : [])));
  return listChecks().filter(({ id }) => recordedIds.has(id));
}

/** Returns the IDs of the rules that a broker check or a test names, sorted. */
export function listProvenRules(): string[] {
  const namedIds = new Set([
    ...listRecordedChecks().map(({ rule }) => rule.ruleId),
    ...listBrokenRequests("orders").map(([ruleId]) => ruleId),
    ...Object.keys(REFUSALS),
    ...listIdsInTitles(),
  ]);
  return listAllRules()
    .flatMap(({ id }) => (namedIds.has(id) ? id : []))
    .sort();
}

function listIdsInTitles(): string[] {
  return globSync("test/e2e/kafka/**/*.ts", { cwd: ROOT })
    .flatMap((path) => [...readFileSync(ROOT + path, "utf8").matchAll(RULES_IN_TITLE)])
    .flatMap(([, ids]) => ids!.split(", "));
}
