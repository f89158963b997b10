import { setTimeout as sleep } from "node:timers/promises";
import type { TapWatch } from "./tap-watch.ts";

const POLL_MS = 250;
const MAX_POLLS = 120;

/**
 * Returns whether a connection of a client goes on after its program was killed or stopped. Call it at the signal.
 * @param exited resolves when all its processes are gone. On a busy machine, even SIGKILL can take seconds.
 */
export async function outlivesKill(
  { ledger, writes }: TapWatch,
  clientId: string,
  exited: Promise<unknown>,
): Promise<boolean> {
  let open = [...ledger.connections.open].filter(([, { client }]) => client.name === (clientId || client.host));
  let seemedAlive: typeof open = [];
  await exited;
  const exitedAt = Date.now() / 1000;
  for (let poll = 0; poll < MAX_POLLS && open.length > 0; poll++) {
    await sleep(POLL_MS, undefined, { ref: false });
    open = open.filter(([id]) => writes.hasClientAt(id));
    // While a rule holds a request back, the tap may not have read as far as the end of that connection.
    const alive = open.filter(
      ([, { waiting, busyUntil, lastRequest }]) =>
        (waiting === 0 && busyUntil < Date.now() / 1000) || (lastRequest > exitedAt && busyUntil > lastRequest),
    );
    if (alive.some((entry) => seemedAlive.includes(entry))) return true;
    seemedAlive = alive;
  }
  return false;
}
