// To rewrite the texts: npm test -- test/troubleshoot/diagnosis/golden.test.ts --update
// Then check each changed number against `kwire capture FILE --ndjson`.

import { expect, test } from "vitest";
import { listFolder } from "../../../src/live/folders/index.ts";
import { openSource } from "../../../src/traffic/analysis/index.ts";
import { diagnoseFiles, type PictureLine, type ShownFinding } from "../../../src/troubleshoot/diagnosis/index.ts";

const FOLDER = "test/troubleshoot/diagnosis";
const CAPTURES = ["data", "advice"].flatMap((folder) =>
  listFolder(`${FOLDER}/${folder}`)
    .filter((file) => file.endsWith(".gz"))
    .map((file) => ({ path: `${FOLDER}/${folder}/${file}`, golden: `${file.split(".")[0]}.txt` })),
);

function lineText({ label, fields, points }: PictureLine, start: number): string {
  const texts = points.map(
    ([time, value, exchange]) => `${(time - start).toFixed(1)}s ${Math.round(value)} #${exchange}`,
  );
  return `    ${label} [${fields.join(", ")}]: ${texts.join(", ")}`.trimEnd();
}

function findingLines(finding: ShownFinding, start: number): string[] {
  const { lines, title, ...picture } = finding.picture;
  return [
    "",
    `${finding.severity} ${finding.id}: ${finding.summary}`,
    finding.details.map((detail) => `  ${detail}`),
    `  Fix: ${finding.fix}`,
    finding.commands.map((command) => `    ${command}`),
    `  Subjects: ${finding.subjects.join(", ")}`,
    `  Evidence: [${finding.evidence.join(", ")}] [${finding.fields.join(", ")}]`,
    `  Page: ${finding.page}`,
    `  Picture: ${title} ${JSON.stringify(picture)}`,
    lines.map((line) => lineText(line, start)),
  ].flat();
}

test.each(CAPTURES)("$golden is the whole diagnosis of its capture", async ({ path, golden }) => {
  const { headline, findings, notChecked, start } = await diagnoseFiles([await openSource(path)], {});
  const lines = [
    headline,
    findings.flatMap((finding) => findingLines(finding, start)),
    "",
    notChecked.map((text) => `Not checked: ${text}`),
  ];
  await expect(`${lines.flat().join("\n").trimEnd()}\n`).toMatchFileSnapshot(`golden/${golden}`);
});

test("each golden text has a capture", () => {
  const names = CAPTURES.map(({ golden }) => golden);
  expect(listFolder(`${FOLDER}/golden`).filter((name) => !names.includes(name))).toEqual([]);
});
