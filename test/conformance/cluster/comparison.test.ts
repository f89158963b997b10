// To record Kafka again: npm run script -- record/compare-cluster --record

import { expect, test } from "vitest";
import { OFFERED_VERSIONS } from "../../../src/conformance/cluster/bodies.ts";
import { findDifference } from "./comparison/compare.ts";
import { listFieldTrials } from "./comparison/field-trials.ts";
import { isKnownDifference } from "./comparison/known-differences.ts";
import { listRandomTrials } from "./comparison/random-trials.ts";
import { readRecording } from "./comparison/recording.ts";

const recording = readRecording();
const trials = [...listFieldTrials(), ...listRandomTrials()];

test("the recording has each trial", () => {
  expect([...recording.keys()]).toEqual(trials.map(({ id }) => id));
  expect(trials.map(({ id }) => id.split("/")[0])).toEqual(expect.arrayContaining(Object.keys(OFFERED_VERSIONS)));
});

test.for(trials)("the scripted cluster responds like Kafka: $id", async (trial) => {
  expect(await findDifference(trial, recording.get(trial.id)!)).toEqual(
    isKnownDifference(trial.id) ? expect.any(String) : undefined,
  );
});
