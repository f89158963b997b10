import { expect, test } from "vitest";
import { listSeries } from "../../../src/conformance/broker/checks/all.ts";
import { requestFrame } from "../../../src/conformance/broker/model/request-frame.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { STATE } from "./series-state.ts";

const catalog = defaultCatalog();
const apiKeys = catalog.liveApis.map(({ apiKey, versions }) => ({
  apiKey,
  minVersion: versions.lowest,
  maxVersion: versions.highest,
}));
const ALL_SERIES = listSeries({ errorCode: 0, apiKeys });

test("every request can be written in each version of its check", async () => {
  await loadCodecs();
  const failures: string[] = [];
  for (const { id, steps } of ALL_SERIES)
    for (const { name, api, body, versions: [first, last = Infinity] = [0] } of steps.filter(
      ({ outcome }) => !outcome,
    )) {
      const values = body(STATE);
      for (const version of [...catalog.api(api).versions].filter((one) => one >= first && one <= last))
        try {
          requestFrame(api, version, { correlationId: 1 }, values);
        } catch (error) {
          failures.push(`${id}/${name} v${version}: ${error}`);
        }
    }
  expect(failures).toEqual([]);
});
