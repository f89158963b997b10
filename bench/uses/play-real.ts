// Plays the uses with the real libraries.
import { CLIENT_PROFILES } from "../../src/conformance/broker/imitation/profiles.ts";
import type { UseCheck } from "../../src/conformance/broker/uses/uses.ts";
import {
  playRealUse,
  prepareRealClient,
  type RealClient,
  type RealOutcome,
} from "../../test/e2e/clients/uses/real-clients.ts";
import { connect } from "./imitate.ts";

/** A real library that hasn't finished by then has stopped. */
const REAL_LIMIT_MS = 40_000;

const clients = new Map<string, RealClient>();
for (const { id } of CLIENT_PROFILES) clients.set(id, await prepareRealClient(id));
let runCount = 0;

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
