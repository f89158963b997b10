import { describe, expect, test } from "vitest";
import type { Step, Talk } from "../../../site/src/guides/guide.ts";
import { guideHtml } from "../../../site/src/guides/html.ts";
import { guides } from "../../../site/src/guides/index.ts";
import { catalog } from "../../../site/src/guides/message.ts";
import { toHex } from "../../../src/core/wire/index.ts";
import { openDoc, readShare } from "../../../src/inspect/edit/index.ts";
import type { RegionLeaf } from "../../../src/inspect/render/index.ts";
import { partsOf, saidOf } from "./said.ts";

const talks = guides.flatMap((guide) =>
  guide.parts.flatMap((part) => (part.kind === "talk" ? [[`${guide.slug}#${part.id}`, part] as const] : [])),
);

/** Each step with its fields. */
function explained({ message, steps }: Talk): { step: Step; fields: readonly RegionLeaf[] }[] {
  let at = 0;
  return steps.map((step) => {
    const start = at;
    at += step[0];
    return { step, fields: message.traced.leaves.slice(start, at) };
  });
}

describe.each(talks)("%s", (_, talk) => {
  const { leaves, parents } = talk.message.traced;

  test("explains every field", () => {
    const sum = talk.steps.reduce((count, [fields]) => count + fields, 0);
    expect(sum, leaves.map(({ path }, i) => `${i}: ${path}`).join("\n")).toBe(leaves.length);
  });

  test("states values that the bytes say", () => {
    const wrong = explained(talk).flatMap(({ step: [, title, value], fields }) => {
      const said = fields.flatMap(({ node }) => saidOf(node, parents.get(node)));
      if (value === "" || said.includes(value)) return [];
      const missing = partsOf(value).filter((part) => !said.includes(part));
      return missing.map((part) => `${title}: ${part}; the bytes say ${[...new Set(said)].join(" | ")}`);
    });
    expect(wrong).toEqual([]);
  });
});

test.each(guides.map((guide) => [guide.slug, guide] as const))(
  "every Kafka message of %s opens in the workbench",
  (_, guide) => {
    const shown = guide.parts.flatMap((part) => ("message" in part ? [part.message.first ?? part.message] : []));
    const bytes = shown.filter(({ subject }) => subject).map(({ traced }) => toHex(traced.bytes));
    const links = [...guideHtml(guide).matchAll(/href="\.\.\/\.\.\/workbench\/#([^"]+)"/g)];
    const opened = links.map(([, fragment]) => openDoc(catalog, readShare(fragment!)!.doc));
    expect(opened.map(({ doc }) => toHex(doc.bytes))).toEqual(bytes);
  },
);
