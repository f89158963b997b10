import { expect, test } from "vitest";
import { diffs } from "../../site/src/lib/diff-page.ts";

/** The fields that replace each other, from Kafka's schemas. */
const REPLACED = `
AlterPartition TopicName TopicId
Fetch Topic TopicId
OffsetCommit Name TopicId
OffsetFetch Name TopicId
Produce Name TopicId
TxnOffsetCommit Name TopicId
`;

const JOINED = /<li class="changed"><div><b class="name">([^<]+)<\/b> .*?<b class="name">(?:<a [^>]+>)?([^<]+)/g;

/** `Topics[0].Name length` gives `Name`. */
const toFieldName = (name: string): string => /(\w+)(?:\[\d+\])?(?: .*)?$/.exec(name)![1]!;

test("a comparison of any two versions only joins a field with its new name or its counterpart", () => {
  const joined = new Set<string>();
  for (const { name, make } of diffs)
    for (const { bytes, changes } of make().messages)
      for (const [, older, newer] of bytes.matchAll(JOINED)) {
        const [from, to] = [toFieldName(older!), toFieldName(newer!)];
        const isRenamed = changes.some(
          ({ path, text }) => path.split(".").at(-1) === to && text === `was called ${from}`,
        );
        if (from !== to && !isRenamed) joined.add(`${name} ${from} ${to}`);
      }
  expect([...joined].sort().join("\n")).toBe(REPLACED.trim());
});
