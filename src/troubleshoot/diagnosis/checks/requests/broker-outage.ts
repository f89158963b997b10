import { capital, counted, duration } from "../../../../core/text/index.ts";
import type { Broker } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { clock, theBroker } from "../../words.ts";

/** A cluster notices a dead broker within 9 s by default, and clients then stop trying. */
const MIN_SECONDS = 10;

/** Clients couldn't use a broker for a while, and then it came back. */
export const brokerOutage: Check<Broker> = {
  id: "broker-outage",
  find: ({ brokers }) =>
    [...brokers.all.values()].filter(({ outage }) => (outage?.attempts.seconds ?? 0) >= MIN_SECONDS),
  describe([{ address, outage }], ledger) {
    const { attempts, end, exchange } = outage!;
    return {
      isNote: true,
      subjects: [address],
      during: [attempts.first, end],
      summary: `${capital(theBroker(address, ledger))} was unavailable for ${duration(end - attempts.first)}`,
      details: [
        `From ${clock(attempts.first)} on, the broker refused or closed ${counted(attempts.count, "connection")}. It responded again at ${clock(end)}.`,
        ledger.producers.all.size > 0 &&
          "A capture can't show records that a producer gave up in that time without ever sending them. Read the producers' logs.",
      ],
      fix: "If the outage wasn't a planned restart, read the broker's log for that time. If the log shows nothing, check the proxies in front of the broker.",
      evidence: [...attempts.evidence.slice(0, 1), exchange],
      picture: countPicture("Failed connections", address, attempts),
    };
  },
};
