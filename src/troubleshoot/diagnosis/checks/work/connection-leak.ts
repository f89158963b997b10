import { amount, capital, duration } from "../../../../core/text/index.ts";
import type { Family, Ledger } from "../../../ledger/index.ts";
import type { Check, Description } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

/** For each broker. A process with many threads opens as many, but all at its start. */
const MIN_OPEN = 10;
/** A pool may grow to this size. */
const POOL_SIZE = 50;
const MIN_SECONDS = 10;

/** An application keeps opening connections, and doesn't close them. */
export const connectionLeak: Check<Family> = {
  id: "connection-leak",
  find: ({ connections }) => [...connections.families.values()].filter(leaks),
  describe: ([family], ledger) => ({ ...factsOf(family), isNote: !goesOn(family, ledger) }),
};

/** Many instances that start one after the other look the same for a while. But they stop, and the first ones stay in use. */
function goesOn({ client, isSeveral, opened, mostOpen, brokers }: Family, { end }: Ledger): boolean {
  const recently = end - opened.seconds / 4;
  const isFirstInUse = isSeveral && client.lastWork >= recently;
  return mostOpen >= POOL_SIZE * brokers.size && opened.last >= recently && !isFirstInUse;
}

function factsOf({ client, isSeveral, opened, mostOpen }: Family): Description {
  return {
    subjects: [client.name],
    during: [opened.first, opened.last],
    summary: `${capital(theClient(client))} keeps opening connections without closing them`,
    details: [
      `${who(client)}${isSeveral ? " and clients with similar IDs" : ""} opened ${amount(opened.count)} connections in ${duration(opened.seconds)}, and had ${amount(mostOpen)} open at once.`,
      "If that goes on, the application or the broker will run out of file descriptors or memory.",
    ],
    fix: "Create one client when the application starts, and reuse it. Close each client that you no longer need.",
    evidence: opened.evidence,
    picture: countPicture("Opened connections", client.name, opened),
  };
}

function leaks({ opened, mostOpen, brokers }: Family): boolean {
  const { count, first, seconds, series } = opened;
  const openedBy = (share: number): number => series.valueBy(first + share * seconds);
  const isSteady = [1, 2, 3, 4].every((quarter) => openedBy(quarter / 4) - openedBy((quarter - 1) / 4) >= count / 10);
  return mostOpen >= Math.max(MIN_OPEN * brokers.size, 0.75 * count) && seconds >= MIN_SECONDS && isSteady;
}
