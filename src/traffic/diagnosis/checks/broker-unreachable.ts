import { counted } from "../../../core/error/index.ts";
import type { Check } from "../finding.ts";
import type { Broker } from "../model/brokers.ts";
import { countPicture } from "../picture.ts";
import { listed } from "../words.ts";

/** A broker that was working doesn't accept connections anymore. That is normal while it restarts. */
export const brokerUnreachable: Check<Broker> = {
  id: "broker-unreachable",
  find: ({ brokers }) =>
    [...brokers.all.values()].filter(({ lastResponse, refusals }) => lastResponse > 0 && refusals.last > lastResponse),
  describe: ({ address, refusals, refusedHosts }) => ({
    isNote: true,
    subjects: [address],
    summary: `Broker ${address} has stopped accepting connections`,
    details: [`${counted(refusals.count, "attempt")} from ${listed([...refusedHosts])} failed.`],
    fix: "If it isn't just restarting, read its log and start it again.",
    evidence: [],
    page: "troubleshoot/",
    picture: countPicture("Failed attempts to connect", address, refusals),
  }),
};
