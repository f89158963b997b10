import { defaultCatalog } from "../../core/catalog/index.ts";
import { loadCodecs } from "../../core/compression/index.ts";
import type { KwireError } from "../../core/error/index.ts";
import {
  type CaptureOptions,
  type CommandFilter,
  CoveredFiles,
  faultOf,
  inFile,
  openSource,
  type Source,
} from "../../traffic/analysis/index.ts";
import { type CaptureFile, type ExchangeRow, followerIdOf, TopicNames } from "../../traffic/dissect/index.ts";
import { type ClusterDirectory, Ledger } from "../ledger/index.ts";
import type { Diagnosis, DiagnosisReport } from "./findings-of.ts";
import { clusterPartOf, lentReadingsOf } from "./from-cluster.ts";
import { matchedIdsIn } from "./not-checked.ts";
import { profilesOf } from "./profiles/profiles.ts";
import { reportOf, toDiagnosis } from "./report.ts";
import type { Gap } from "./result.ts";
import { FindingSelection } from "./selection.ts";

interface FileOptions extends CaptureOptions {
  filter?: CommandFilter | undefined;
  /** Gets the names of topic IDs. */
  names?: TopicNames;
  /** Gets every exchange, whatever the filter is. */
  onExchange?: ((row: ExchangeRow) => void) | undefined;
  /** What the cluster has said. Pass its `names` too. */
  directory?: ClusterDirectory | undefined;
  /** What the caller couldn't do. */
  gaps?: readonly Gap[];
  /** Is called after each piece of a file. */
  onProgress?: ((progress: Progress) => void) | undefined;
}

/** How far a diagnosis is. */
export interface Progress {
  /** The length of the traffic that has been read. */
  seconds: number;
  /** Runs the checks on that traffic. */
  report(): DiagnosisReport;
}

/**
 * Says what is wrong in the Kafka traffic of captures, who causes it, and how to fix it. A damaged file is read as far as
 * it goes, and `notChecked` says where it ends. A filter selects findings: all traffic is still read.
 * @throws KwireError if no file is a capture
 */
export async function diagnose(sources: Source | readonly Source[], options: CaptureOptions = {}): Promise<Diagnosis> {
  return toDiagnosis(await diagnoseFiles(await Promise.all([sources].flat().map(openSource)), options));
}

/** Like {@link diagnose}, with pictures. */
export async function diagnoseFiles(
  files: readonly CaptureFile[],
  {
    catalog = defaultCatalog(),
    filter = {},
    onExchange,
    onProgress,
    directory,
    gaps = [],
    names = new TopicNames(),
    ...options
  }: FileOptions,
): Promise<DiagnosisReport> {
  const ledger = new Ledger(catalog, names);
  ledger.directory = directory;
  ledger.activities.wanted = filter.clientId ?? [];
  const selection = new FindingSelection(filter, catalog, names);
  const errors: KwireError[] = [];
  const traffic = new CoveredFiles(files, {
    ...options,
    catalog,
    names,
    bytes: filter.offset && "borrowed",
    findsNames: true,
    // Followers fetch internal topics that no client ever names. The search would read the whole capture twice.
    needsNames: (exchange) => followerIdOf(exchange) < 0,
    onError: (error, { name }) => errors.push(inFile(error, name)),
    onEvent(event) {
      ledger.add(event);
      if (event.kind !== "exchange") return;
      selection.add(event.exchange);
      onExchange?.(event.exchange);
    },
  });
  await loadCodecs();
  const report = (): DiagnosisReport => {
    const notRead = [
      ...errors.map(({ message }) => faultOf("file", `${message}.`)),
      ...traffic.blindspots({ matchedIds: matchedIdsIn(ledger), address: filter.address }),
    ];
    if (directory) for (const { group } of lentReadingsOf(ledger)) selection.addGroup(group!);
    const cluster = directory && clusterPartOf(ledger, directory);
    const own = reportOf(ledger, notRead, { choice: selection, gaps: [...gaps, ...(cluster?.gaps ?? [])] });
    // Only the reader of the file knows what it has decrypted.
    if (own.lead && traffic.dissection.counts.foreign.has("TLS overhead")) own.lead.isSecured = true;
    return cluster ? { ...own, fromCluster: cluster.fromCluster } : own;
  };
  for await (const _ of traffic.read()) onProgress?.({ seconds: ledger.end - ledger.start, report });
  if (errors.length > 0 && !traffic.hasPackets) throw errors[0];
  const last = report();
  return { ...last, ...profilesOf(ledger, last.findings, filter) };
}
