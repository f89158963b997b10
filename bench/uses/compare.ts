// Plays the uses twice, with kwire's imitations and with the real libraries, and compares the results.
import { Cluster } from "../../src/conformance/broker/connections/cluster.ts";
import { Links } from "../../src/conformance/broker/connections/links.ts";
import { CLIENT_PROFILES } from "../../src/conformance/broker/imitation/profiles.ts";
import { FIRST_SUITES } from "../../src/conformance/broker/model/suites.ts";
import type { NamedOutcome } from "../../src/conformance/broker/results/judge.ts";
import { playUses } from "../../src/conformance/broker/uses/play-uses.ts";
import type { UseCheck } from "../../src/conformance/broker/uses/uses.ts";
import { targetOf } from "../../src/live/client/index.ts";
import {
  playRealUse,
  prepareRealClient,
  type RealClient,
  type RealOutcome,
} from "../../test/e2e/clients/uses/real-clients.ts";

/** A real library that hasn't finished by then has stopped. */
const REAL_LIMIT_MS = 40_000;

const clients = new Map<string, RealClient>();
for (const { id } of CLIENT_PROFILES) clients.set(id, await prepareRealClient(id));
let runCount = 0;

async function connect(to: string): Promise<{ links: Links; cluster: Cluster } & Disposable> {
  const links = new Links(targetOf({ to, write: true }), FIRST_SUITES.independentUses);
  await links.start();
  const cluster = new Cluster(links, undefined);
  return { links, cluster, [Symbol.dispose]: () => links.close() };
}

/** Returns the cells of kwire's table. */
export async function imitate(checks: readonly UseCheck[], to: string): Promise<NamedOutcome[]> {
  using connection = await connect(to);
  const prefix = `imitated-${process.pid}-${++runCount}`;
  return (await playUses(connection, checks, { prefix, allTraces: [] })).results;
}

/** Runs the real libraries side by side. kwire prepares their topics at `to`, and they connect to `bootstrap`. */
export async function playReal(checks: readonly UseCheck[], to: string, bootstrap = to): Promise<RealOutcome[]> {
  using connection = await connect(to);
  return await Promise.all(
    checks.map((check) =>
      playRealUse(clients.get(check.profile.id)!, check, {
        links: connection.links,
        limitMs: REAL_LIMIT_MS,
        bootstrap,
        name: `real-${process.pid}-${++runCount}`,
      }),
    ),
  );
}

/** Counts the cells that are right, wrong and unclear. */
export class CellTally {
  readonly #counts = { right: 0, wrong: 0, unclear: 0 };

  /** Prints each cell that isn't right, with kwire's reason and the library's last errors. */
  add(title: string, cells: readonly NamedOutcome[], outcomes: readonly RealOutcome[]): void {
    const finishedCount = outcomes.filter(({ isFinished }) => isFinished).length;
    console.log(`${title}: the libraries finish ${finishedCount} of ${outcomes.length}`);
    for (const [index, { id, result, reason = "" }] of cells.entries()) {
      const { isFinished, errors } = outcomes[index]!;
      const isRight = result === (isFinished ? "pass" : "fail");
      const kind = result === "note" ? "unclear" : isRight ? "right" : "wrong";
      this.#counts[kind]++;
      if (isRight) continue;
      console.log(`  ${kind}: ${id}, which ${isFinished ? "finishes" : "stops"}. ${reason}`);
      if (errors) console.log(`    ${JSON.stringify(errors)}`);
    }
  }

  toString(): string {
    const { right, wrong, unclear } = this.#counts;
    return `${right} cells are right, ${wrong} wrong and ${unclear} unclear.`;
  }
}
