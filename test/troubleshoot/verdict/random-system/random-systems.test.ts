import { expect, test } from "vitest";
import { sampleSize } from "../../../long.ts";
import { SEED } from "../../../random.ts";
import { playSystem } from "./system.ts";

const RUNS = sampleSize({ slow: 1000, long: 5000 });

test(`in ${RUNS} random systems, no harm passes, no clean run fails, and a full test of a clean run passes`, {
  timeout: 600_000,
}, async () => {
  const outcomes = new Set<string>();
  for (let seed = SEED; seed < SEED + RUNS; seed++) {
    const { design, harms, hasFault, report } = await playSystem(seed);
    const { verdict, reasons, rows } = report;
    const label = JSON.stringify({ seed, ...design, harms, reasons });
    // A full test names each topic, and checks the database.
    const visible = harms.filter(({ kind, invisible }) => !invisible || (design.isFull && kind !== "reordered"));
    if (visible.length > 0) expect(verdict, label).not.toMatch(/passed|untested/);
    if (verdict !== "failed")
      expect(
        rows.map((row) => row.verdict),
        label,
      ).not.toContain("failed");
    if (verdict === "passed")
      expect(
        rows.map((row) => row.verdict),
        label,
      ).not.toContain("unknown");
    if (!hasFault) continue;
    if (harms.length === 0) expect(verdict, label).not.toBe("failed");
    if (harms.length === 0 && design.isFull) {
      // With a shared key, a repeated output can look like another input's.
      if (design.sharesKeys && verdict === "unknown") expect(reasons[0], label).toContain("its own key");
      else expect(verdict, label).toBe("passed");
      if (verdict === "passed")
        for (const trait of [design.kind, design.producer, design.fault, `shared ${design.sharesKeys}`])
          outcomes.add(trait);
    }
    for (const { kind } of visible) outcomes.add(`${kind} ${verdict}`);
  }
  expect([...outcomes]).toEqual(
    expect.arrayContaining([
      ...["group", "share", "assign", "producer", "transactional", "deployment", "shared true"],
      ...["lost failed", "lost unknown", "duplicated failed", "reordered failed", "uncommitted unknown"],
    ]),
  );
});
