// kwire starts a real Kafka, stops it with both signals, and reads its data back.

import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { prepareKafka, SHORT_SESSION } from "../../../bench/durability/fresh-kafka.ts";
import { NEWEST_RELEASE } from "../../../scripts/catalog/releases.ts";
import { DURABILITY_CHECKS } from "../../../src/conformance/broker/durability/checks.ts";
import { RESTARTED_USES } from "../../../src/conformance/broker/uses/uses.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";

longTest(
  "keep-records, continue-offsets, keep-topics, keep-commits, keep-sequences, keep-producer-ids, keep-topics-deleted, keep-log-start, keep-transaction-results, keep-open-transactions, keep-fencing, concurrent-changes, read-whole-log: Kafka passes all durability checks, with four restarts",
  async ({ task }) => {
    const namedRules = task.name.split(":")[0]!.split(", ");
    expect(new Set(namedRules)).toEqual(new Set(DURABILITY_CHECKS.map(({ rule }) => rule.ruleId)));

    using kafka = await prepareKafka(NEWEST_RELEASE.jars, SHORT_SESSION);
    const flags = ["--allow-changes", "--only", "durability", "--json"];
    const { code, stdout, stderr } = await kwire(["test", "broker", kafka.address, ...flags, "--", ...kafka.command]);

    expect(stdout, stderr).not.toBe("");
    const { checks, restarts } = JSON.parse(stdout);
    expect(checks).toEqual([...DURABILITY_CHECKS, ...RESTARTED_USES].map(({ id }) => ({ id, result: "pass" })));
    expect({ code, restarts }).toEqual({ code: 0, restarts: 4 });

    // These restarts leave a real log directory, in which `kwire log` must tell a loss from what the broker did itself.
    const sound = await kwire(["log", kafka.logDirectory]);
    expect(sound).toMatchObject({ code: 0, stderr: expect.not.stringContaining("recovery-point") });
    const offsets = readdirSync(kafka.logDirectory).filter((name) => name.startsWith("__consumer_offsets-"));
    for (const folder of offsets.map((name) => join(kafka.logDirectory, name)))
      for (const name of readdirSync(folder)) rmSync(join(folder, name));
    const emptied = await kwire(["log", kafka.logDirectory]);
    expect(emptied).toMatchObject({ code: 1, stderr: expect.stringContaining("checkpoint, got no segments") });
  },
  900_000,
);
