import { highest, sumOf } from "../../../../core/collections/index.ts";
import { capital, duration, times } from "../../../../core/text/index.ts";
import { adjust, findSetting } from "../../../advice/index.ts";
import type { Family, Point } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { theBroker, theClients } from "../../words.ts";

type IdleClose = Family["idleCloses"][number];

/** A broker looks for idle connections only now and then. */
const TOLERANCE = 0.2;
/** A broker that stops closes all its connections within this time. */
const SHUTDOWN_SECONDS = 3;

/** A broker closes connections after the same idle time. That does no harm, but clients log it as an error. */
export const idleClose: Check<{ family: Family; closes: IdleClose[] }> = {
  id: "idle-close",
  *find({ connections }) {
    for (const family of connections.families.values()) {
      const alike = (one: IdleClose): IdleClose[] =>
        family.idleCloses.filter(
          (other) =>
            Math.abs(other.idleSeconds - one.idleSeconds) <= TOLERANCE * one.idleSeconds && other.broker === one.broker,
        );
      const closes =
        highest(family.idleCloses.map(alike), ({ length }) => length)?.sort((a, b) => a.time - b.time) ?? [];
      if (closes.length > 1 && closes.at(-1)!.time - closes[0]!.time > SHUTDOWN_SECONDS) yield { family, closes };
    }
  },
  keyOf: ({ closes }) => closes[0]!.broker,
  describe(all, ledger) {
    const [{ family, closes }] = all;
    const { client } = family;
    const clients = all.map((own) => own.family.client);
    const { broker, idleSeconds } = highest(closes, (close) => -close.idleSeconds)!;
    const canClose = findSetting(client, "connections.max.idle.ms") || !client.library;
    const points = closes.map(({ time, idleSeconds, exchange }): Point => [time, 1000 * idleSeconds, exchange]);
    return {
      isNote: true,
      subjects: [...clients.map(({ name }) => name), broker],
      affects: [],
      during: [closes[0]!.time, closes.at(-1)!.time],
      summary: `${capital(theBroker(broker, ledger))} closes the connections of ${theClients(clients)} after ${duration(idleSeconds)} without a request`,
      details: [
        `The broker, or a proxy in front of it, closed an idle connection ${times(sumOf(all, (own) => own.closes.length))}. No request was waiting, so nothing is lost. The client may log the disconnect as an error.`,
      ],
      fix: `You don't need to do anything.${canClose ? ` To avoid these log messages, ${adjust("lower", client, "connections.max.idle.ms")} in the client to less than that idle time.` : ""}`,
      evidence: closes.map(({ exchange }) => exchange),
      picture: {
        title: "Idle time before the broker closed",
        unit: "ms",
        lines: [{ label: client.name, points, fields: [] }],
      },
    };
  },
};
