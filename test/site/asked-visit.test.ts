import { expect, test } from "vitest";
import { visitOfText } from "../../site/src/workbench/asked-visit.ts";
import { type Subject, shareFragment } from "../../src/inspect/edit/index.ts";

const FRAME = { kind: "frame", api: "Metadata", version: 12, direction: "request", sizePrefix: true } as const;

const visitOf = (subject: Subject): unknown =>
  visitOfText(`#${shareFragment({ doc: { subject, bytes: Uint8Array.of(0), locks: [] }, select: undefined })}`);

test.each<[string, Subject]>([
  ["v99", { ...FRAME, version: 99 }],
  ["NewThing", { ...FRAME, api: "NewThing" }],
  ["v9", { ...FRAME, headerVersion: 9 }],
  ["NewRecord", { kind: "message", name: "NewRecord", version: 0, stored: true }],
])("a link with the unknown %s is refused", (name, subject) => {
  expect(visitOf(subject)).toMatchObject({ kind: "refusal", sentences: [expect.stringContaining(name)] });
});

test.each<Subject>([FRAME, { kind: "records" }])(
  "a link with a known $kind opens, even if it's truncated",
  (subject) => {
    expect(visitOf(subject)).toMatchObject({ kind: "message" });
  },
);
