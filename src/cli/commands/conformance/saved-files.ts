// The files of `--save`.
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { VECTOR_START } from "../../../conformance/vectors/index.ts";
import {
  checkOutput,
  explainWriteErrors,
  type OutputKind,
  recognizeByStart,
  writeOutput,
} from "../../io/output-file.ts";

const JOB = ".job.json";
/** kwire can't recognize these files by their content, so it looks for the job next to them. */
const UNMARKED_ENDINGS = [".log", ".events.jsonl", ".pcapng"];

/** By the ending of a file's name. */
const KINDS: Readonly<Record<string, OutputKind>> = {
  [JOB]: recognizeByStart("a job", /^\{\s*"contract":/),
  ".exchanges.txt": recognizeByStart("exchanges", /^\d{4}-\d\d-\d\dT[\d:.]+Z /),
  ".case": recognizeByStart("a case", /^kwire-case /),
  ".md": recognizeByStart("a bug report", /^# .*\s+`+text\s/),
  "failed.jsonl": recognizeByStart("vectors", VECTOR_START),
  ...Object.fromEntries(UNMARKED_ENDINGS.map((ending) => [ending, recognizeByJob(ending)])),
};
const NEW_FILE: OutputKind = { findObjection: () => "the file exists" };

/**
 * Writes a file, and returns its path.
 * @param keepsFiles gives the file a number if another one has its name
 */
export function saveFile(folder: string, keepsFiles: boolean, name: string, content: Uint8Array | string): string {
  const locate = (suffix: string): string => join(folder, name.replace(/\.[^/]*$/, `${suffix}$&`).replaceAll("/", "."));
  let path = locate("");
  return explainWriteErrors(path, () => {
    mkdirSync(folder, { recursive: true });
    for (let number = 2; keepsFiles && existsSync(path); number++) {
      if (readFileSync(path).equals(Buffer.from(content))) return path;
      path = locate(`.${number}`);
    }
    // The job comes first. Once it exists, these would count as kwire's.
    if (!keepsFiles && path.endsWith(JOB))
      for (const ending of UNMARKED_ENDINGS) checkOutput(path.slice(0, -JOB.length) + ending, KINDS[ending]!);
    const [, kind = NEW_FILE] = Object.entries(KINDS).find(([ending]) => path.endsWith(ending)) ?? [];
    writeOutput(path, kind, content);
    return path;
  });
}

function recognizeByJob(ending: string): OutputKind {
  const hasJob = (path: string): boolean => existsSync(path.slice(0, -ending.length) + JOB);
  return { findObjection: (path) => (hasJob(path) ? undefined : "the file exists, and kwire didn't save it") };
}
