import { readBaselineSuite } from "../../../conformance/shared/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { decodeLeniently, readSmallFile } from "../../../live/client/index.ts";
import { type ConformanceFlags, chooseSubject, wrongUsage } from "./flags.ts";

/** Returns the suite to run, and how the commands in its report begin. */
export function chooseSuite(flags: ConformanceFlags, latest: number): { suite: number; testDefaultSuite?: number } {
  // The default of `kwire conformance` stays 1, so that a new release doesn't fail a run that passed.
  if (!flags.testWords) return { suite: parseSuite(flags.suite ?? "1", latest) };
  const suite =
    flags.suite === undefined ? (findBaselineSuite(flags, latest) ?? latest) : parseSuite(flags.suite, latest);
  return { suite, testDefaultSuite: latest };
}

function parseSuite(text: string, latest: number): number {
  if (text === "latest") return latest;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= latest) return Number(text);
  throw wrongUsage(`--suite: expected ${latest > 1 ? `1 to ${latest}` : "1"} or latest, got ${JSON.stringify(text)}`);
}

function findBaselineSuite(flags: ConformanceFlags, latest: number): number | undefined {
  if (flags.baseline === undefined) return undefined;
  let suite: number | undefined;
  try {
    suite = readBaselineSuite(decodeLeniently(readSmallFile(flags.baseline)), chooseSubject(flags));
  } catch (error) {
    // The run reports a file that it can't read, or creates it.
    if (!(error instanceof KwireError)) throw error;
  }
  if (suite! > latest) throw wrongUsage(`${flags.baseline} was written with suite ${suite}, which needs a newer kwire`);
  return suite;
}
