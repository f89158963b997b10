import { counted } from "../../../core/error/index.ts";
import type { IncidentCheck } from "../finding.ts";
import type { Broker } from "../model/brokers.ts";
import { countPicture } from "../picture.ts";
import { duration, listed } from "../words.ts";

/** A broker that was working refused the last attempts to connect. That is normal while it restarts. */
export const brokerUnreachable: IncidentCheck<{ broker: Broker; end: number }> = {
  id: "broker-unreachable",
  find: ({ brokers, end }) =>
    [...brokers.all.values()]
      .filter(({ lastResponse, refusals }) => lastResponse > 0 && refusals.last > lastResponse)
      .map((broker) => ({ broker, end })),
  describe: ({ broker: { address, refusals, refusedHosts }, end }) => ({
    isNote: true,
    subjects: [address],
    summary: `Broker ${address} stopped accepting connections, and may still be down`,
    details: [
      `${counted(refusals.count, "attempt")} from ${listed([...refusedHosts])} failed, the last one ${duration(Math.max(end - refusals.last, 0))} before the capture ends.`,
    ],
    fix: "If it wasn't just restarting, read its log and start it again.",
    evidence: [],
    page: "troubleshoot/",
    picture: countPicture("Failed attempts to connect", address, refusals),
  }),
};
