import { readFileSync } from "node:fs";
import {
  fingerprintOfPhrase,
  wordsOfPhrase,
  writeFingerprints,
} from "../../../src/troubleshoot/error-texts/fingerprint.ts";
import type { Program } from "../../../src/troubleshoot/situations/index.ts";
import { pathsIn } from "../../catalog/client-sources.ts";
import { SOURCES } from "./sources.ts";
import { HOLE, templateAt } from "./templates.ts";

/** A warning or an error in a program's source. Calls with the same fingerprints are one statement. */
export interface Statement {
  /** The fingerprints of its phrases. */
  key: string;
  /** The words that identify it. */
  phrases: string[];
  /** The newest release first. */
  calls: Call[];
}

/** A place in a source that logs or throws. */
export interface Call {
  folder: string;
  path: string;
  line: number;
  template: string;
  /** The class of the exception, if the call makes one. */
  thrown: string | undefined;
}

const MIN_WORDS = 3;
/** A statement gets another phrase until it has this many words. */
const ENOUGH_WORDS = 7;
const MAX_PHRASE_WORDS = 10;

/** Downloads a program's releases, and lists their statements. Those with fewer than three words can't be identified. */
export function listStatements(program: Program): Statement[] {
  const byKey = new Map<string, Statement>();
  for (const call of callsOf(program)) {
    const phrases = phrasesOf(call.template);
    if (phrases.flat().length < MIN_WORDS) continue;
    const key = writeFingerprints(phrases.map(fingerprintOfPhrase));
    byKey.getOrInsert(key, { key, phrases: phrases.map((words) => words.join(" ")), calls: [] }).calls.push(call);
  }
  return [...byKey.values()];
}

/** Returns the longest runs of fixed words in a message, the longest first. A word that touches a value isn't fixed. */
export function phrasesOf(template: string): string[][] {
  const runs = template
    .replace(/\w*…\w*/g, HOLE)
    .split(HOLE)
    .map((run) => wordsOfPhrase(run).slice(0, MAX_PHRASE_WORDS))
    .filter((words) => words.length >= 2)
    .sort((a, b) => b.length - a.length);
  const phrases: string[][] = [];
  for (const run of runs) if (phrases.flat().length < ENOUGH_WORDS) phrases.push(run);
  return phrases;
}

function* callsOf(program: Program): Generator<Call> {
  const { folders, isSource, logs, throws, throwsIn = /./ } = SOURCES[program]!;
  for (const folder of folders())
    for (const path of pathsIn(folder, isSource)) {
      const source = readFileSync(`${folder}/${path}`, "utf8");
      const matches = [...source.matchAll(logs), ...(throwsIn.test(path) ? source.matchAll(throws) : [])];
      for (const { 0: opening, index } of matches.sort((a, b) => a.index - b.index)) {
        const line = source.slice(0, index).split("\n").length;
        const thrown = /\b[A-Z]\w*(?:Exception|Error)\b/.exec(opening)?.[0];
        yield { folder, path, line, thrown, template: templateAt(source, index + opening.length) };
      }
    }
}
