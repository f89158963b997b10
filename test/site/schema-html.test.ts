import { expect, test } from "vitest";
import { schemaHtml } from "../../site/src/lib/schema-html.ts";
import { Catalog } from "../../src/core/catalog/index.ts";
import { messageSpecimen } from "../../src/core/protocol/index.ts";
import { loadSchema } from "../../src/core/schema/index.ts";

const TEXT = `{
  // "name": "<Comment>"
  "type": "data", "name": "Sample", "validVersions": "0-1", "flexibleVersions": "0+",
  "fields": [
    { "name": "Old", "type": "string", "versions": "0", "default": "<script>",
      "about": "Has \\"name\\": \\"<img>\\" // inside." },
    { "name": "New", "type": "int8", "versions": "1+", "tag": 0, "taggedVersions": "1+" }
  ]
}`;

function renderLines(version: number): string[] {
  const specimen = messageSpecimen(new Catalog([loadSchema(TEXT, "Sample.json")]), "Sample", version);
  return schemaHtml(specimen).replaceAll("&quot;", '"').split("\n</span>");
}

test("values are coloured by their key, and all text stays text", () => {
  const lines = renderLines(0);
  expect(lines[1]).toBe('<span class="i1">  // "name": "&lt;Comment&gt;"');
  expect(lines.slice(4, 7)).toEqual([
    '<span class="i2 has">    { "name": <b>"Old"</b>, "type": <var>"string"</var>, "versions": <samp>"0"</samp>, "default": <i>"&lt;script&gt;"</i>,',
    '<span class="i3 has">      "about": "Has \\"name\\": \\"&lt;img&gt;\\" // inside." },',
    '<span class="i2 past">    { "name": <s>"New"</s>, "type": <var>"int8"</var>, "versions": <samp>"1+"</samp>, "tag": <em>0</em>, "taggedVersions": <em>"1+"</em> }',
  ]);
});

test("the marks follow the version", () => {
  expect(renderLines(1).flatMap((line) => / (has|past)">/.exec(line)?.[1] ?? [])).toEqual(["past", "past", "has"]);
});
