// The views of the crossing. To add one, add a row to VIEWS.
import { readFileSync } from "node:fs";
import { recognize } from "../../../site/src/workbench/recognition.ts";
import { toExpected } from "../../../site/src/workbench/subjects.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import {
  blankSecrets,
  excuseHiddenRecords,
  openDoc,
  readShare,
  shareFragment,
} from "../../../src/inspect/edit/index.ts";
import { renderTree } from "../../../src/inspect/render/index.ts";
import { kwire, type Run } from "../run.ts";
import type { Input } from "./inputs.ts";

/** One way to look at an input. */
export interface View {
  of: readonly Input["kind"][];
  /**
   * The arguments of kwire. FILE is the input, and COPY is a new capture, which is then crossed too. NUMBER is each of
   * the input's `treeNumbers`. API and VERSION are those of a frame.
   */
  line: string;
  /** Takes the place of the command. */
  run?: (input: Input) => Promise<Run>;
  /** Whether it may print the values of records. */
  showsValues?: boolean;
  /** What its output must match. */
  expected?: (input: Input) => RegExp;
}

const CAPTURES = ["capture", "copy"] as const;
const FRAMES = ["request", "response"] as const;

export const VIEWS: readonly View[] = [
  { of: CAPTURES, line: "capture FILE" },
  { of: CAPTURES, line: "capture FILE --describe" },
  { of: CAPTURES, line: "capture FILE --errors" },
  { of: CAPTURES, line: "capture FILE --ndjson" },
  { of: CAPTURES, line: "capture FILE --summary" },
  { of: CAPTURES, line: "capture FILE --summary --json" },
  { of: CAPTURES, line: "capture FILE --upgrade-to 4.4" },
  { of: CAPTURES, line: "capture FILE --tree NUMBER" },
  { of: CAPTURES, line: "capture FILE --tree NUMBER --records", showsValues: true },
  { of: CAPTURES, line: "capture FILE --records", showsValues: true },
  { of: CAPTURES, line: "diagnose FILE" },
  { of: ["capture"], line: "capture FILE --write COPY" },
  { of: ["segment"], line: "log FILE --deep" },
  { of: ["segment"], line: "log FILE --ndjson --records", showsValues: true },
  { of: ["segment"], line: "log FILE --tree NUMBER", showsValues: true },
  { of: ["segment", "request"], line: "decode FILE", showsValues: true },
  { of: ["response"], line: "decode API VERSION FILE --response", showsValues: true },
  { of: ["segment", ...FRAMES], line: "explain FILE", showsValues: true, expected: titleOf },
  { of: FRAMES, line: "explain FILE --as API", showsValues: true, expected: titleOf },
  { of: ["segment", ...FRAMES], line: "a share link", run: openLink },
];

/** Returns the arguments of each run of a view. */
export function listArguments({ line }: View, input: Input, copyPath: string): string[][] {
  const { path, subject, treeNumbers } = input;
  const words: Record<string, string> = { FILE: path, COPY: copyPath };
  if (subject?.kind === "frame") Object.assign(words, { API: subject.api, VERSION: String(subject.version) });
  const numbers = line.includes("NUMBER") ? treeNumbers : [""];
  const fill = (word: string, number: string): string => word.replace(/[A-Z]+/, (name) => words[name] ?? number);
  return numbers.map((number) => line.split(" ").map((word) => fill(word, number)));
}

/** Runs a view once. */
export function runView(view: View, input: Input, args: readonly string[]): Promise<Run> {
  return view.run ? view.run(input) : kwire(args);
}

/** The first line of `explain` names the input, and has no fault after a colon. */
function titleOf({ subject }: Input): RegExp {
  const name =
    subject!.kind === "frame"
      ? `${subject!.api} ${subject!.direction}`
      : "(\\d+ record batches|Record batch|Message set)";
  return new RegExp(`^${name}[^:\\n]*\\n`);
}

/** Shares a message, and opens the link as the workbench does: in the editor, and in the recognizer. */
async function openLink({ subject, path }: Input): Promise<Run> {
  const catalog = defaultCatalog();
  const shared = blankSecrets(catalog, openDoc(catalog, { subject: subject!, bytes: readFileSync(path), locks: [] }));
  const { doc } = readShare(shareFragment({ doc: shared.doc, select: undefined }))!;
  const { root, error, findings } = excuseHiddenRecords(openDoc(catalog, doc));
  const { faults } = recognize(doc.bytes, toExpected(doc.subject)).opinions[0]!;
  return {
    stdout: renderTree(root, { catalog }) + Buffer.from(doc.bytes).toString("latin1"),
    stderr: faults.map((fault) => `error: ${fault}\n`).join(""),
    code: error || findings.length > 0 ? 1 : 0,
  };
}
