// The traffic that src/troubleshoot/ledger/writes/README.md follows. The page must show what kwire says about it.
import { expect, test } from "vitest";
import { readText } from "../../source-file.ts";
import { batch, Script } from "../diagnosis/script.ts";
import { search } from "../story/find-stories.ts";

const PAGE = readText("src/troubleshoot/ledger/writes/README.md");
const BOTH = { keys: ["b", "c"], content: 0, timestamp: 2 };

/** Plays the first steps of the page. */
function traffic(steps: number): Script {
  const script = new Script();
  const first = script.connect("shop").produce(0, { keys: ["a"], content: 0, offset: 100 });
  first.produce(1, { ...BOTH, latency: null }).close(31);
  if (steps < 2) return script;
  const second = script.connect("shop", { at: 32 }).produce(32, { ...BOTH, offset: 103 });
  if (steps < 3) return script;
  const records = Buffer.concat([101, 103].map((offset) => batch({ ...BOTH, offset })));
  script.connect("billing", { at: 33 }).fetch(33, { offset: 101, end: 105, records });
  if (steps < 4) return script;
  second.close(40, "broker");
  script.connect("shop", { at: 41, broker: 2 }).produce(41, { keys: ["d"], content: 0, timestamp: 3, offset: 103 });
  return script;
}

test.each([
  [1, ["unanswered-requests"], "Sent. The capture doesn't show whether it was written."],
  [2, ["duplicates"], "Written at offset 103. Another try may have written it too."],
  [3, ["duplicates"], "Written twice, at offsets 101 and 103."],
  [4, ["duplicates", "lost-writes"], "Written at offsets 101 and 103, but that offset later went to another record."],
])("after step %i, the findings are %j, and the story says: %s", async (steps, ids, summary) => {
  const { findings } = await traffic(steps).report();
  const { stories } = await search(traffic(steps).bytes(), { key: ["b"] });
  expect(findings.map(({ id }) => id)).toEqual(ids);
  expect(stories.map(({ verdict }) => verdict.slice(0, summary.length))).toEqual([summary]);
  const harms = findings.filter(({ id }) => id !== "unanswered-requests").map((own) => own.summary);
  for (const text of [summary, ...harms]) expect(PAGE).toContain(`> ${text}`);
});
