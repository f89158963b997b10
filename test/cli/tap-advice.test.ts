import { expect, test } from "vitest";
import { adviseTap } from "../../src/cli/commands/diagnose/tap-advice.ts";
import type { DiagnosisReport } from "../../src/troubleshoot/diagnosis/index.ts";

const CONNECTION = "--to a:1 --user alice --config-section x --tls --tls-ca ca.pem --sasl PLAIN --tokens t --profile p";

function advise(parts: string[] | undefined, severities: string[], words = CONNECTION.split(" ")) {
  const report = { statuses: parts?.map((part) => ({ part })), findings: severities.map((severity) => ({ severity })) };
  return adviseTap(report as DiagnosisReport, words);
}

test("without a problem in the cluster, diagnose advises the tap, with the flags that the tap has", () => {
  expect(advise(["Settings", "Brokers"], ["note"])).toEqual([
    {
      text: expect.stringMatching(/^kwire can't see the clients' own errors/),
      command: "kwire tap --to a:1 --config-section x --tls --tls-ca ca.pem --profile p",
    },
  ]);
  expect(advise(["Brokers"], [], ["--config", "my file"])[0]!.command).toBe("kwire tap --config 'my file'");
});

test.each([
  ["a problem", ["Brokers"], ["note", "problem"]],
  ["no broker", ["Settings"], []],
  ["a capture", undefined, []],
])("with %s, it doesn't", (_, parts, severities) => {
  expect(advise(parts, severities)).toEqual([]);
});
