import { filesBelow, readText } from "../../source-file.ts";

/**
 * Returns the fix and the commands of each finding in all recorded incidents. It reads them from the texts that
 * `golden.test.ts` compares with today's diagnoses, because diagnosing each capture again takes half a minute.
 */
export function readGoldenFixes(): { fix: string; commands: string[] }[] {
  return filesBelow("test/troubleshoot/diagnosis/golden", /\.txt$/).flatMap((file) =>
    Array.from(readText(file).matchAll(/^ {2}Fix: (.*?)\n {2}Subjects: /gms), ([, text]) => {
      const [fix, ...commands] = text!.split("\n    ");
      return { fix: fix!, commands };
    }),
  );
}
