// `npm run bench -- uses-on-brokers [BROKERS=kfake-2026,librdkafka,noida-db]`: compares the table of uses with the real
// libraries, on other implementations of a broker. You need Java 25, Maven, Python and Go.
// For other brokers, add `--start COMMAND`. The shell runs it with NAME, PORT and an empty folder DIR in its environment.
//
// Use an idle machine, because a slow library counts as stopped.
import { parseArgs } from "node:util";
import { USE_CHECKS } from "../src/conformance/broker/uses/uses.ts";
import type { RealOutcome } from "../test/e2e/clients/uses/real-clients.ts";
import { FAKES, startFake } from "./fakes/start.ts";
import { CellTally } from "./uses/cell-tally.ts";
import { imitate } from "./uses/imitate.ts";
import { startNoidaDb } from "./uses/noida-db.ts";
import { playReal } from "./uses/play-real.ts";
import { startWithCommand } from "./uses/start-with-command.ts";

const { values, positionals } = parseArgs({ options: { start: { type: "string" } }, allowPositionals: true });
const [names = "kfake-2026,librdkafka,noida-db"] = positionals;

async function startBroker(name: string): Promise<{ port: number } & Disposable> {
  if (values.start) return startWithCommand(values.start, { NAME: name });
  if (name === "noida-db") return startNoidaDb();
  const install = FAKES[name];
  if (!install)
    throw new Error(`expected --start, or one of ${Object.keys(FAKES).join(", ")}, noida-db, got "${name}"`);
  return startFake(await install());
}

/** Each run gets a new broker, so that a crash only affects the client that caused it. */
async function runOnNewBroker<Result>(name: string, run: (to: string) => Promise<Result>): Promise<Result> {
  using broker = await startBroker(name);
  return await run(`127.0.0.1:${broker.port}`);
}

const tally = new CellTally();
for (const name of names.split(",")) {
  const cells = await runOnNewBroker(name, (to) => imitate(USE_CHECKS, to));
  const outcomes: RealOutcome[] = [];
  for (const checks of Map.groupBy(USE_CHECKS, ({ profile }) => profile).values())
    outcomes.push(...(await runOnNewBroker(name, (to) => playReal(checks, to))));
  tally.add(name, cells, outcomes);
}
console.log(`${tally}`);
