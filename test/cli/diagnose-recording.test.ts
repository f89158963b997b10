import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startExample } from "../live/client/brokers.ts";
import { kwire } from "./run.ts";

const NOTE = "This file is a copy whose keys and values were overwritten.";

test.each([
  [[], true],
  [["--records"], false],
])("a search in the recording of diagnose %j knows whether its keys are real", async (flags, hasStandIns) => {
  using broker = await startExample();
  using folder = mkdtempDisposableSync(join(tmpdir(), "kwire-recording-"));
  const file = join(folder.path, "cluster.pcapng");
  await kwire(["diagnose", "--to", broker.to, "--for", "0", "--write", file, ...flags]);

  const search = await kwire(["capture", file, "--key", "order-1", "--json"]);
  expect([search.stderr.includes(NOTE), JSON.parse(search.stdout).isComplete]).toEqual([hasStandIns, !hasStandIns]);
  const { stdout } = await kwire(["diagnose", file]);
  expect(stdout).toContain("Brokers");
  expect(stdout).not.toContain(NOTE);
});
