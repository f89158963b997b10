// Plays the uses with the real libraries.
import { setTimeout as sleep } from "node:timers/promises";
import type { Links } from "../../../../src/conformance/broker/connections/links.ts";
import { ClientPreparation } from "../../../../src/conformance/broker/imitation/client-preparation.ts";
import { UseProblem } from "../../../../src/conformance/broker/imitation/problem.ts";
import { createStage } from "../../../../src/conformance/broker/imitation/stage.ts";
import type { UseCheck } from "../../../../src/conformance/broker/uses/uses.ts";
import { LibraryRun } from "./library-run.ts";
import type { RealClient } from "./prepare-client.ts";
import { REAL_USES } from "./real-uses.ts";

export { prepareRealClient, type RealClient } from "./prepare-client.ts";

const ROUND_MS = 300;

/** How a real library ended a use. */
export interface RealOutcome {
  isFinished: boolean;
  /** Set if the library returned a wrong result. Otherwise, a library that didn't finish has thrown or hung. */
  isWrong?: true;
  /** Set if it didn't finish, and kwire couldn't prepare its topic or its records. */
  isUnprepared?: true;
  /** Its last errors, if it didn't finish. */
  errors?: string;
}

interface RealUseOptions {
  /** Where kwire prepares the topic and the records. */
  links: Links;
  /** How long the library may take, once its topic is ready. */
  limitMs: number;
  /** The clock for `limitMs`. */
  now?: () => number;
  bootstrap: string;
  /** The name of its topic, group and transactional ID. */
  name: string;
  /** Only Java's program takes these. */
  adminSettings?: readonly string[] | undefined;
  /** Two members keep reading until this is true. */
  mayEnd?: () => boolean;
}

/** Plays a use, until the library has finished it, its program has ended, or its time is up. */
export async function playRealUse(
  client: RealClient,
  { profile, use }: UseCheck,
  { links, limitMs, now = Date.now, bootstrap, name, adminSettings = [], mayEnd = () => true }: RealUseOptions,
): Promise<RealOutcome> {
  using run = new LibraryRun(client, bootstrap);
  const failure: RealOutcome = { isFinished: false };
  const pulse = {
    get responsiveMs() {
      return now();
    },
  };
  const stage = createStage(links, { deadline: Infinity, lastingMs: limitMs / 4, pulse, signal: undefined });
  const preparation = new ClientPreparation(stage, profile);
  // The broker may have done the work although it reports a failure, so the library still gets its chance.
  const noteProblem = (problem: unknown): void => {
    if (!(problem instanceof UseProblem)) throw problem;
    failure.isUnprepared = true;
    run.noteErrors(problem.message);
  };
  const append = (index: number, values: string[], agesMs?: readonly number[]): Promise<void> =>
    preparation.append(name, index, values, stage.clock, agesMs).catch(noteProblem);
  const topic = use.partitionCount > 0 ? await preparation.createTopic(name, use.partitionCount, () => {}) : {};
  if (topic.failure) noteProblem(topic.failure);
  const isFinished = await REAL_USES[use.name]!({
    run,
    useName: use.name,
    name,
    adminSettings,
    defaultCompression: profile.compression,
    append,
    mayEnd,
  });
  for (const end = now() + limitMs; ; await sleep(ROUND_MS)) {
    const isLastRound = run.hasEnded || now() >= end;
    if (await isFinished()) return { isFinished: true };
    if (isLastRound) break;
  }
  if (run.list("wrong").length > 0) failure.isWrong = true;
  const isAdapter = run.list("library").length > 0;
  if (isAdapter && use.role === "consumer") run.noteErrors(`It has read ${run.list("record").length} records.`);
  if (!run.hasEnded) run.noteErrors(" Its time is up.");
  return { ...failure, errors: run.errors };
}
