import { duration, named } from "../../../core/text/index.ts";
import type { Ledger } from "../../ledger/index.ts";
import type { Described } from "../check.ts";
import { CLUSTER_CHECKS } from "../checks/cluster/all.ts";
import { MIN_STILL_SECONDS, standstillsIn } from "../checks/cluster/standstills.ts";
import type { ShownFinding, Status } from "../finding.ts";
import { chosenFindings, type DiagnosisReport, problemsIn, type ReportChoice } from "../findings-of.ts";
import { type DiagnosisResult, decideResult, type Gap, listNotChecked, minorGap, nameResult } from "../result.ts";
import { findUndecidedGroups, gapsIn } from "./gaps.ts";
import { listGroupTables } from "./group-tables.ts";
import { lagFlowsOf, lagsPictureOf } from "./lag-flows.ts";
import { explainFailure } from "./reasons.ts";
import { accessStatus, brokerStatus, connectionStatus } from "./statuses.ts";

/** What only the probe itself knows, and its recording lacks. */
export interface ConnectionFacts {
  found: readonly Described[];
  status: Status;
  settingsStatus?: Status | undefined;
  /** What the probe saw, if it reached no cluster and no finding counts as a problem. */
  observation?: string | undefined;
  /** `unproven` if the application may connect in another way than the probe did. */
  allows: Gap["allows"];
  notChecked: readonly string[];
  /** Whether the user stopped the probe. */
  isInterrupted: boolean;
}

/** Runs the checks on what a cluster has told a probe. Without `connection`, the facts are from a recording. */
export function clusterReportOf(
  ledger: Ledger,
  connection?: ConnectionFacts,
  choice?: ReportChoice,
  fileGaps: readonly Gap[] = [],
): DiagnosisReport {
  const { probe } = ledger;
  const hasCluster = probe.brokers.advertised.size > 0;
  const found = [...(connection?.found ?? []), ...CLUSTER_CHECKS.flatMap((check) => [...check.run(ledger)])];
  const { findings, unfiltered, gaps: choiceGaps } = chosenFindings(found, ledger, choice);
  const withProblem = new Set(
    unfiltered.filter(({ severity }) => severity === "problem").flatMap(({ related }) => related),
  );
  const undecided = findUndecidedGroups(ledger);
  const flows = lagFlowsOf(ledger);
  // Clusters are full of old groups. It takes a longer watch to see that their lag doesn't rise.
  const isShortWatch = probe.watchedSeconds < MIN_STILL_SECONDS;
  const hasBacklog =
    flows.some(({ trend }) => trend === "rising") ||
    standstillsIn(ledger).some(({ group, hasReaderStopped }) => (group.isNamed || isShortWatch) && hasReaderStopped);
  const gaps: Gap[] = [
    ...fileGaps,
    ...choiceGaps,
    ...(connection ? listConnectionGaps(connection) : []),
    ...(hasCluster ? gapsIn(ledger, withProblem, undecided) : [explainMissingCluster(ledger)]),
  ];
  if (hasBacklog || undecided.length > 0) gaps.push({ allows: "unproven" });
  const result = decideResult([...findings, ...gaps]);
  const { topic, group } = choice?.filter ?? {};
  return {
    result,
    headline: headlineOf(ledger, result, findings, connection),
    findings,
    notChecked: listNotChecked(gaps),
    statuses: [
      ...(connection ? [connectionStatus(connection.status, ledger)] : []),
      ...(hasCluster ? [brokerStatus(ledger, connection?.isInterrupted === true), accessStatus(ledger)] : []),
      ...(connection?.settingsStatus ? [connection.settingsStatus] : []),
    ],
    flows: flows.filter((flow) => (topic?.includes(flow.topic) ?? true) && (group?.includes(flow.group ?? "") ?? true)),
    groupTables: listGroupTables(ledger, group),
    lagPicture: lagsPictureOf(ledger),
    start: ledger.start,
    end: ledger.end,
  };
}

function* listConnectionGaps({ isInterrupted, notChecked, allows }: ConnectionFacts): Generator<Gap> {
  if (isInterrupted) yield { text: "The rest: you stopped kwire early.", allows: "incomplete" };
  yield* notChecked.map(minorGap);
  yield { allows };
}

/** Without an exchange, the connection's own result has the reason. */
function explainMissingCluster(ledger: Ledger): Gap {
  const { exchanges, queries } = ledger.probe;
  const query = queries.find("Metadata") ? "Metadata" : "Metadata broker";
  const reason = explainFailure(query, undefined, ledger, "Describe on the topic") ?? "Metadata lists no brokers";
  return { text: exchanges > 0 ? `Brokers, topics and groups: ${reason}.` : undefined, allows: "incomplete" };
}

function headlineOf(
  { probe }: Ledger,
  result: DiagnosisResult,
  findings: readonly ShownFinding[],
  connection?: ConnectionFacts,
): string {
  const { clusterId, advertised } = probe.brokers;
  const answer = nameResult(result, problemsIn(findings));
  if (advertised.size === 0 && result === "problems") return `${answer} on the way from this host to the cluster`;
  if (advertised.size === 0) return connection?.observation ?? "Nothing was checked in the cluster";
  const cluster = clusterId ? named("cluster", clusterId) : "the cluster";
  const look = probe.watchedSeconds > 0 ? `watched for ${duration(probe.watchedSeconds)}` : "asked once";
  return `${answer} in ${cluster}, ${look} ${connection ? "from this host" : "in a recording"}`;
}
