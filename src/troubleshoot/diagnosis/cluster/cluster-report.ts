import { duration, named } from "../../../core/text/index.ts";
import type { Ledger } from "../../ledger/index.ts";
import type { Described } from "../check.ts";
import { CLUSTER_CHECKS } from "../checks/cluster/all.ts";
import { standstillsIn } from "../checks/cluster/standstills.ts";
import type { ShownFinding, Status } from "../finding.ts";
import { chosenFindings, type DiagnosisReport, nameResult, problemsIn, type ReportChoice } from "../findings-of.ts";
import { findUndecidedGroups, type Gap, gapsIn } from "./gaps.ts";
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
  /** Whether the application may connect in another way than the probe did. */
  isDoubtful?: boolean | undefined;
  notChecked: readonly string[];
  /** Whether the user stopped the probe. */
  isInterrupted: boolean;
}

/** Runs the checks on what a cluster has told a probe. Without `connection`, the facts are from a recording. */
export function clusterReportOf(ledger: Ledger, connection?: ConnectionFacts, choice?: ReportChoice): DiagnosisReport {
  const { probe } = ledger;
  const hasCluster = probe.brokers.advertised.size > 0;
  const found = [...(connection?.found ?? []), ...CLUSTER_CHECKS.flatMap((check) => [...check.run(ledger)])];
  const notChecked: string[] = [];
  const { findings, unfiltered } = chosenFindings(found, ledger, choice, notChecked);
  const withProblem = new Set(
    unfiltered.filter(({ severity }) => severity === "problem").flatMap(({ related }) => related),
  );
  const undecided = findUndecidedGroups(ledger);
  const gaps = hasCluster ? [...gapsIn(ledger, withProblem, undecided)] : explainMissingCluster(ledger);
  const isIncomplete = !hasCluster || connection?.isInterrupted === true || gaps.some(({ isMajor }) => isMajor);
  const flows = lagFlowsOf(ledger);
  const hasBacklog =
    flows.some(({ trend }) => trend === "rising") ||
    standstillsIn(ledger).some(({ group, hasReaderStopped }) => group.isNamed && hasReaderStopped);
  const isUndecided = isIncomplete || hasBacklog || undecided.length > 0 || connection?.isDoubtful === true;
  const headline = headlineOf(ledger, findings, isUndecided, connection);
  const { topic, group } = choice?.filter ?? {};
  return {
    headline,
    findings,
    notChecked: [
      ...(connection?.isInterrupted ? ["The rest: you stopped kwire early."] : []),
      ...notChecked,
      ...(connection?.notChecked ?? []),
      ...gaps.map(({ text }) => text),
    ],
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
    isIncomplete,
  };
}

/** Without an exchange, the connection's own result has the reason. */
function explainMissingCluster(ledger: Ledger): Gap[] {
  const { exchanges, queries } = ledger.probe;
  const query = queries.find("Metadata") ? "Metadata" : "Metadata broker";
  const reason = explainFailure(query, undefined, ledger, "Describe on the topic") ?? "Metadata lists no brokers";
  return exchanges > 0 ? [{ text: `Brokers, topics and groups: ${reason}.`, isMajor: true }] : [];
}

function headlineOf(
  { probe }: Ledger,
  findings: readonly ShownFinding[],
  isUndecided: boolean,
  connection?: ConnectionFacts,
): string {
  const { clusterId, advertised } = probe.brokers;
  const result = nameResult(findings, isUndecided);
  if (advertised.size === 0 && problemsIn(findings) > 0) return `${result} on the way from this host to the cluster`;
  if (advertised.size === 0) return connection?.observation ?? "Nothing was checked in the cluster";
  const cluster = clusterId ? named("cluster", clusterId) : "the cluster";
  const look = probe.watchedSeconds > 0 ? `watched for ${duration(probe.watchedSeconds)}` : "asked once";
  return `${result} in ${cluster}, ${look} ${connection ? "from this host" : "in a recording"}`;
}
