// Plays a use unchanged, to learn what Kafka sends and what can be changed.
import { randomUUID } from "node:crypto";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { UseCheck } from "../../../src/conformance/broker/uses/uses.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { DecodedFrame } from "../../../src/core/protocol/index.ts";
import { OddValueEdit } from "../../../test/e2e/clients/uses/odd-value-edit.ts";
import type { RealClient } from "../../../test/e2e/clients/uses/real-clients.ts";
import { hideOtherRuns, isNumeric, listResponseFields } from "../../../test/e2e/clients/uses/response-fields.ts";
import type { UseRunner } from "./use-runner.ts";

/** What one library gets in one use. Each entry is a path and an oddity: `Metadata.brokers.rack null`. */
export interface Survey {
  /** The odd values that Kafka sends. */
  sent: string[];
  /** The odd values that its responses could hold. */
  possible: string[];
}

/**
 * Plays the use twice, because some responses depend on timing.
 * @param highestMetadata limits the versions of Metadata that Kafka advertises
 */
export async function surveyUse(
  runner: UseRunner,
  client: RealClient,
  check: UseCheck,
  highestMetadata = Infinity,
): Promise<Survey> {
  const sent = new Set<string>();
  const isPossible = new Map<string, boolean>();
  for (let run = 0; run < 2; run++) {
    const name = randomUUID();
    const responses: DecodedFrame[] = [];
    const { isFinished, errors } = await runner.play(client, check, name, (response) => {
      for (const api of (response.body as Body).apiKeys ?? [])
        if (api.apiKey === defaultCatalog().api("Metadata").apiKey)
          api.maxVersion = Math.min(api.maxVersion, highestMetadata);
      hideOtherRuns(response, name);
      responses.push(response);
    });
    if (!isFinished) throw new Error(`${check.id}: expected it to finish on an unchanged Kafka, got ${errors}`);
    for (const response of responses)
      for (const { path, value, oddity } of listResponseFields(response)) {
        if (oddity) sent.add(`${path} ${oddity}`);
        for (const change of isNumeric(value) ? [`${path} negative`] : [`${path} null`, `${path} empty`])
          if (!isPossible.has(change)) isPossible.set(change, canApply(change, response, name));
      }
  }
  return { sent: [...sent], possible: [...isPossible.keys()].filter((change) => isPossible.get(change)) };
}

function canApply(change: string, response: DecodedFrame, name: string): boolean {
  const oddValue = new OddValueEdit(change, name);
  oddValue.edit({ ...response, body: structuredClone(response.body) });
  return oddValue.isApplied;
}
