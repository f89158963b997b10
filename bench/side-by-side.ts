import { loadPeer } from "./peers/install.ts";

/** What is measured: all candidates of a table do the same with the same bytes. */
export interface Candidate {
  name: string;
  run: () => unknown;
}

const ROUNDS = 12;
const ROUND_MS = 15;

/**
 * Measures candidates in turns, so that what else the machine does meets all of them alike, and prints the best turn of
 * each in MB/s with its ratio to the first.
 * @param bytes how many go through one run
 */
export function sideBySide(title: string, bytes: number, candidates: readonly Candidate[]): void {
  const best = candidates.map(() => 0);
  for (let round = 0; round < ROUNDS; round++)
    for (const [i, { run }] of candidates.entries()) best[i] = Math.max(best[i]!, speed(run, bytes));
  console.log(`\n${title}`);
  for (const [i, { name }] of candidates.entries())
    console.log(
      `  ${name.padEnd(36)}${best[i]!.toFixed(0).padStart(7)} MB/s${(best[i]! / best[0]!).toFixed(2).padStart(8)}`,
    );
}

function speed(run: () => unknown, bytes: number): number {
  const start = performance.now();
  let elapsed = 0;
  let runs = 0;
  for (; elapsed < ROUND_MS; elapsed = performance.now() - start) {
    // The clock must not be most of what is measured.
    for (let i = 0; i <= 20_000 / bytes; i++, runs++) run();
  }
  return (bytes * runs) / elapsed / 1e3;
}

/** Makes a candidate of a package to compare with. Returns none if it doesn't load on this machine. */
export function peer(name: string, of: (load: typeof loadPeer) => () => unknown): Candidate[] {
  try {
    return [{ name, run: of(loadPeer) }];
  } catch (error) {
    console.log(`${name} is left out: ${(error as Error).message.split("\n")[0]}`);
    return [];
  }
}
