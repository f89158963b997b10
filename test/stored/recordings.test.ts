import { expect, test } from "vitest";
import { kwire } from "../cli/run.ts";
import { locateStored, parseNdjson, readStored } from "./stored-files.ts";

test.each(["ec49830/tap", "978eea9/cluster"])("%s.pcapng has the exchanges that its commit read", async (name) => {
  const run = await kwire(["capture", locateStored(`recordings/${name}.pcapng`), "--ndjson", "--records"]);
  expect(run).toMatchObject({ code: 0, stderr: expect.stringContaining("+ 0 not read") });
  expect(parseNdjson(run.stdout)).toMatchObject(parseNdjson(readStored(`recordings/${name}.ndjson`)));
});

test("a recording of diagnose --write is still diagnosed as a cluster", async () => {
  const { findings, statuses } = JSON.parse(readStored("recordings/978eea9/cluster.diagnosis.json"));
  const run = await kwire(["diagnose", locateStored("recordings/978eea9/cluster.pcapng"), "--json"]);
  expect(run.code).toBe(0);
  const results = statuses.map(({ part, result }: Record<string, string>) => ({ part, result }));
  expect(JSON.parse(run.stdout)).toMatchObject({ findings, statuses: results });
});
